package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.assess.Assessment;
import dev.orrery.scenarios.assess.Assessment.Finding;
import dev.orrery.scenarios.assess.Assessment.Help;
import dev.orrery.scenarios.assess.Breach;
import dev.orrery.scenarios.assess.Remedy;
import dev.orrery.scenarios.assess.Situation;
import dev.orrery.scenarios.cli.options.Converters;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.cli.options.ScenarioArgument;
import dev.orrery.scenarios.cli.options.ScenarioSource;
import dev.orrery.scenarios.cli.options.ScenarioText;
import dev.orrery.scenarios.cli.options.VersionProvider;
import dev.orrery.scenarios.cli.output.AssessmentSummary;
import dev.orrery.scenarios.cli.output.Browser;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ComparisonSummary;
import dev.orrery.scenarios.cli.output.Numbers;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.Reproduction;
import dev.orrery.scenarios.compare.Comparison;
import dev.orrery.scenarios.compare.ComparisonState;
import dev.orrery.scenarios.compare.PairedRuns;
import dev.orrery.scenarios.compare.Variant;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.folder.RunFolder.NewFile;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.time.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code orrery assess CLUSTER}: shows what clients of a cluster notice if something goes wrong, and what helps. */
@Command(
        name = "assess",
        description = {
            "Tests a cluster against common failure modes, and suggests fixes.",
            "",
            "Runs the scenario's cluster through a series of failure modes: the loss of the leader or a zone, a slow"
                    + " or full disk, clock skew, a rolling restart, and higher load. The scenario's own faults are"
                    + " ignored. Where clients are affected, settings that may reduce the impact are tried."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:no check or threshold failed in any failure mode",
            " 1:a check or a threshold failed",
            " 2:the command line or the scenario is invalid, or a file cannot be written",
            " 3:inconclusive: no run failed, but some had no verdict",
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
            "  workload: {name: register, clients: 20, rate: 500/s}"
        })
final class AssessCommand implements Callable<Integer> {
    private static final String FILE = "assessment.json";

    @Spec
    private CommandSpec spec = CommandSpec.create();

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
            defaultValue = "12",
            converter = Converters.ToSeedRange.class,
            description = "The number of runs per failure mode, or a range of seeds. Default: ${DEFAULT-VALUE}.")
    private SeedRange seeds = SeedRange.parse("12");

    @Option(names = "--jobs", paramLabel = "N", description = "The number of threads. Default: one per core.")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "runs",
            description = "The output directory for the HTML report. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("runs");

    @Option(names = "--json", description = "Print the assessment as JSON instead of text.")
    private boolean json;

    @Option(names = "--open", description = "Open the HTML report in your browser.")
    private boolean open;

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    public Integer call() throws FolderException {
        if (jobs < 1) {
            throw new ParameterException(spec.commandLine(), "--jobs must be at least 1, not " + jobs);
        }
        if (cluster.equals(ScenarioSource.STANDARD_INPUT)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "assess cannot read standard input, because its runs could not be reproduced; specify a file");
        }
        ScenarioText file = ScenarioText.read(spec.commandLine(), cluster);
        Overrides overrides = override.values(spec.commandLine(), file.text());
        ScenarioArgument argument = file.parse(spec.commandLine(), null, overrides);
        if (argument == null) {
            return ExitCode.USAGE;
        }
        String product = Profile.product(file.text(), overrides);
        Variant usual = Situation.usual(argument.subject())
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        "'" + cluster
                                + "' has settings that apply after the assessment ends, or that depend on"
                                + " its own faults; remove them"));
        requireWritable(directory(argument));
        CommandOutput output = outputOptions.of(spec.commandLine(), json);
        Map<Variant, Situation> situations = new LinkedHashMap<>();
        List<Variant> variants = new ArrayList<>(List.of(usual));
        for (Situation situation : Situation.all()) {
            situation.of(argument.subject()).forEach(variant -> {
                situations.put(variant, situation);
                variants.add(variant);
            });
        }
        if (output.isDetailed()) {
            List<Variant> named = new ArrayList<>(variants);
            named.set(0, new Variant(cluster, argument.subject()));
            output.print(List.of(ComparisonSummary.heading(named, seeds, output.symbols())));
        }
        try (Interruption interruption = Interruption.watch()) {
            Comparison comparison = run(variants, "seeds", output, interruption);
            if (interruption.isRequested()) {
                return ExitCode.INTERRUPTED;
            }
            List<Finding> findings = Assessment.of(comparison);
            List<Help> helps = new ArrayList<>();
            for (Finding finding : findings.subList(1, findings.size())) {
                if (finding.isNoticed(findings.get(0))) {
                    Situation situation = Objects.requireNonNull(situations.get(finding.variant()));
                    helps.addAll(helps(finding, Remedy.in(situation, product), output, interruption));
                }
            }
            if (interruption.isRequested()) {
                return ExitCode.INTERRUPTED;
            }
            List<Breach> breaches =
                    comparison.failures().stream().map(Breach::of).toList();
            report(
                    argument,
                    product,
                    new Assessment(findings, breaches, helps, seeds.count()),
                    comparison.verdict(),
                    output);
            override.warnOfUnusedFiles(spec.commandLine());
            return ExitCode.of(comparison.verdict());
        }
    }

    private Path directory(ScenarioArgument argument) {
        return out.resolve(argument.folder()).resolve("assess").resolve(seeds.toString());
    }

    /** Checks the output directory before the runs, which can take minutes. */
    private static void requireWritable(Path directory) throws FolderException {
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
            NewFile.begin(directory.resolve(FILE)).close();
        } catch (IOException failed) {
            throw FolderException.of("write to the directory", directory, failed);
        }
    }

    private Comparison run(List<Variant> variants, String what, CommandOutput output, Interruption interruption) {
        ProgressDisplay display = output.progress();
        try {
            return PairedRuns.compare(
                    new ComparisonState(variants, seeds),
                    jobs,
                    Long.MAX_VALUE,
                    interruption.cancelling(display.ofSteps(what, 0)),
                    () -> {});
        } finally {
            display.end();
        }
    }

    /** Returns the changes that make a situation better. */
    private List<Help> helps(Finding finding, List<Remedy> remedies, CommandOutput output, Interruption interruption) {
        Subject subject = finding.variant().subject();
        List<Variant> variants = new ArrayList<>(List.of(finding.variant()));
        Map<String, Remedy> byName = new LinkedHashMap<>();
        for (Remedy remedy : remedies) {
            byName.put(remedy.words(), remedy);
            Situation.changed(remedy.words(), subject, remedy.values())
                    .filter(variant -> !variant.subject().scenario().equals(subject.scenario()))
                    .ifPresent(variants::add);
        }
        if (variants.size() < 2 || interruption.isRequested()) {
            return List.of();
        }
        Comparison comparison = run(
                variants, "seeds, trying mitigations for: " + finding.variant().name(), output, interruption);
        if (comparison.done() < comparison.minSeeds() && !interruption.isRequested()) {
            output.report(Numbers.count(comparison.done(), "seed") + " cannot show which mitigations work for '"
                    + finding.variant().name() + "': use --seeds " + comparison.minSeeds());
        }
        List<String> better = comparison.results().stream()
                .filter(result ->
                        result.words().equals("better") || Assessment.endsFailures(comparison, result.variant()))
                .map(result -> result.variant().name())
                .toList();
        List<Finding> findings = comparison.done() == 0 ? List.of(finding) : Assessment.of(comparison);
        return findings.stream()
                .filter(with -> better.contains(with.variant().name()))
                .map(with -> new Help(
                        Objects.requireNonNull(byName.get(with.variant().name())), finding, with))
                .filter(Help::isNoticed)
                .toList();
    }

    private void report(
            ScenarioArgument argument, String product, Assessment assessment, Verdict verdict, CommandOutput output)
            throws FolderException {
        AssessmentSummary summary = new AssessmentSummary(assessment, this::reproduction, output.symbols());
        String name = argument.subject().scenario().name();
        List<String> words = new ArrayList<>(List.of("assess", cluster));
        words.addAll(argument.options());
        words.addAll(List.of("--seeds", seeds.toString()));
        String reproduce = Reproduction.anywhere(words);
        String document = summary.json(name, reproduce);
        Path folder = directory(argument);
        Path page = folder.resolve(RunFolder.REPORT);
        NewFile.write(folder.resolve(FILE), document);
        NewFile.write(
                page,
                summary.page(
                        name,
                        argument.subject().scenario().description(),
                        verdict,
                        reproduce,
                        settings(argument, product)));
        if (json) {
            output.printDocument(document);
        } else {
            if (!output.quiet()) {
                output.print(summary.lines());
            }
            output.print(List.of(summary.verdict(verdict)));
            output.printField("report", page.toString());
        }
        if (open && !Browser.open(page)) {
            output.report("orrery: no browser found");
        }
    }

    private String reproduction(Breach breach) {
        List<String> options = new ArrayList<>();
        breach.failure()
                .variant()
                .subject()
                .overrides()
                .arguments()
                .forEach(value -> options.addAll(List.of(Overrides.OPTION, value)));
        return new Reproduction(cluster, breach.failure().seed(), options).typed();
    }

    private List<String> settings(ScenarioArgument argument, String product) {
        Scenario scenario = argument.subject().scenario();
        return List.of(
                "The system is " + scenario.system().provider().name()
                        + (product.isEmpty() ? "" : " like " + product) + ", with "
                        + scenario.system().nodes().size() + " servers.",
                "Each fault lasts " + Durations.format(Situation.faultNanos(argument.subject()))
                        + ". An outage of that length means that the cluster does not recover by itself.",
                "Each result is the mean of " + seeds.count() + " runs, except for the worst outage.",
                "Outage: the longest time in which no client got a response. Errors: operations that failed or have"
                        + " an unknown outcome, in excess of the baseline. The baseline's errors include the time"
                        + " before the first leader was elected.");
    }
}
