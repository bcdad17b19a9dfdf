package dev.orrery.scenarios.cli.tools;

import dev.orrery.scenarios.assess.Assessment;
import dev.orrery.scenarios.assess.AssessmentPlan;
import dev.orrery.scenarios.assess.AssessmentReport;
import dev.orrery.scenarios.assess.Assessor;
import dev.orrery.scenarios.assess.FailureMode;
import dev.orrery.scenarios.assess.Finding;
import dev.orrery.scenarios.cli.ExitCode;
import dev.orrery.scenarios.cli.Interruption;
import dev.orrery.scenarios.cli.Subcommand;
import dev.orrery.scenarios.cli.options.JobsOption;
import dev.orrery.scenarios.cli.options.OpenOption;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.source.ScenarioSource;
import dev.orrery.scenarios.source.ScenarioText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery assess CLUSTER}: shows what clients of a cluster notice if something goes wrong, and what helps. */
@Command(
        name = "assess",
        description = {
            "Tests a cluster against common failure modes, and suggests fixes.",
            "",
            "Runs the scenario's cluster through a series of failure modes: crashes, pauses and partitions, the"
                    + " loss of a majority, a zone or the lock service, a slow or full disk, clock skew, a rolling"
                    + " restart, and higher load. The scenario's own faults are ignored. Settings that reduce the"
                    + " impact are listed with their costs. Each result says whether the model was validated against"
                    + " the real product."
        },
        exitCodeList = {
            " 0:no check or threshold failed in any failure mode",
            " 1:a check or a threshold failed",
            " 2:the command line or the scenario is invalid, or a file cannot be written",
            " 3:inconclusive: no run failed, but some had no verdict, or the result depends on a setting that is not simulated",
            "130:interrupted"
        },
        footer = {
            "%nExamples:%n",
            "  orrery assess my-cluster.yaml",
            "  orrery assess my-cluster.yaml --set system.nodes=3 --seeds 30 --open",
            "",
            "An example cluster (`orrery list profiles` shows other products and networks):%n",
            "  name: my-cluster",
            "  system: {like: etcd-3.5, nodes: 5}",
            "  profile: aws-three-zones",
            "  workload: {name: register, rate: 500/s}"
        })
final class AssessCommand extends Subcommand {

    @Parameters(
            paramLabel = "CLUSTER",
            description =
                    "A scenario with the cluster and its normal load: a file, or the name of a bundled" + " scenario.")
    private String cluster = "";

    @Mixin
    private OverrideOption override = new OverrideOption();

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            description = "The number of runs per failure mode, or a range of seeds. Default: 12, or 3 with --real.")
    private @Nullable SeedRange chosenSeeds;

    @Option(
            names = "--real",
            description = "Run the installed Redis with Sentinel, or etcd, instead of the model. Requires Linux."
                    + " Mitigations are not tried.")
    private boolean real;

    @Mixin
    private JobsOption jobs = new JobsOption();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The output directory for the HTML report. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("runs");

    @Option(names = "--json", description = "Print the assessment as JSON instead of text.")
    private boolean json;

    @Mixin
    private OpenOption open = new OpenOption();

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws FolderException {
        if (cluster.equals(ScenarioSource.STANDARD_INPUT)) {
            throw new UsageException(
                    "assess cannot read standard input, because its runs could not be reproduced; specify a file");
        }
        ScenarioText file = ScenarioText.read(cluster);
        Overrides overrides = override.values(file.text());
        ScenarioArgument argument = file.parse(null, overrides);
        AssessmentPlan plan = AssessmentPlan.of(file, overrides, argument, override.sources(), real);
        Draft.check(directory(argument), OutputKind.SUMMARY, AssessmentReport.FILE, RunFolder.REPORT);
        CommandOutput output = outputOptions.of(json);
        try (Interruption interruption = Interruption.watch()) {
            output.printDetail(AssessmentSummary.heading(
                    argument.subject(), real ? "real servers" : plan.product().name(), seeds(), output.symbols()));
            Assessment assessment = new Assessor(seeds(), jobs.count(), (what, runs) -> {
                        try (ProgressDisplay display = output.progress()) {
                            runs.accept(interruption.cancelling(display.ofSteps(what, 0)));
                        }
                    })
                    .assess(plan.product(), plan.timing(), plan.modes(), plan.remedies());
            report(argument, assessment, output);
            return assessment.isInterrupted() ? ExitCode.INTERRUPTED : ExitCode.of(assessment.verdict());
        }
    }

    private SeedRange seeds() {
        return chosenSeeds == null ? SeedRange.parse(real ? "3" : "12") : chosenSeeds;
    }

    private Path directory(ScenarioArgument argument) {
        return out.resolve(argument.folder())
                .resolve(real ? "assess-real" : "assess")
                .resolve(seeds().toString());
    }

    private void report(ScenarioArgument argument, Assessment assessment, CommandOutput output) throws FolderException {
        List<String> words = new ArrayList<>(List.of("assess", cluster));
        // A saved copy does not name the cluster's product, so assessing the copy would give other results.
        argument.options().stream().map(Overrides::shown).forEach(words::add);
        words.addAll(real ? List.of("--real") : List.of());
        words.addAll(List.of("--seeds", seeds().toString()));
        List<String> notes = new ArrayList<>(override.configuration().notes());
        notes.addAll(override.configuration().allWarnings());
        Map<FailureMode, String> commands = new HashMap<>();
        for (Finding breach : assessment.breaches()) {
            commands.put(breach.mode(), reproduction(breach));
        }
        Function<Finding, String> reproduction = breach -> Objects.requireNonNull(commands.get(breach.mode()));
        AssessmentReport report = new AssessmentReport(
                assessment, argument.subject().scenario(), Reproduction.anywhere(words), reproduction, notes);
        // The results come first, in case the files cannot be written.
        if (json) {
            output.printDocument(report.json());
        } else {
            AssessmentSummary summary = new AssessmentSummary(assessment, reproduction, output.symbols());
            if (!output.quiet()) {
                output.printWrapped(summary.lines(output.verbose()));
            }
            output.printWrapped(List.of(summary.verdict()));
        }
        // The first warnings are far above the verdict by now.
        override.warn(override.configuration().allWarnings());
        Path page = directory(argument).resolve(RunFolder.REPORT);
        if (assessment.isInterrupted() && Files.exists(page)) {
            output.report("this assessment was interrupted, so " + directory(argument)
                    + " still contains the earlier assessment");
            return;
        }
        report.write(directory(argument));
        if (!json) {
            output.printField("report", page.toString());
        }
        open.show(page);
    }

    private String reproduction(Finding breach) throws FolderException {
        Subject subject = Objects.requireNonNull(breach.mode().subject());
        return new ScenarioArgument(cluster, ScenarioArgument.options(subject.overrides()), subject)
                .reproductions(out, List.of())
                .apply(breach.failures().get(0).seed())
                .typed();
    }
}
