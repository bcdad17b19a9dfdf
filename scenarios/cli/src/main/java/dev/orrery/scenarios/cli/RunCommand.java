package dev.orrery.scenarios.cli;

import dev.orrery.reports.sharing.Redaction;
import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.cli.options.ExhaustiveOptions;
import dev.orrery.scenarios.cli.options.OpenOption;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.cli.options.SchedulerOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.RunOutput;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.PctEstimates;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.source.ScenarioSource;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.scenarios.sweep.JUnitReport;
import dev.orrery.scenarios.sweep.JUnitReport.TestCase;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery run SCENARIO}: runs a scenario once, prints the verdict, and writes the run's folder. */
@Command(
        name = "run",
        description = {
            "Runs a scenario once and checks it.",
            "",
            "The result and an HTML report are written to a run directory.",
            "",
            "With several scenarios or a directory, it prints a line for each scenario, and exits with the worst code."
        },
        exitCodeList = {
            " 0:all checks passed, or failed as the scenario expects",
            " 1:a check failed, a threshold was missed, or the system under test threw an exception",
            " 2:the command line or the scenario is invalid, or a file cannot be written",
            " 3:inconclusive: there was nothing to check, or a check gave up",
            " 4:not deterministic: the replayed run differs",
            "70:internal error in Orrery",
            "130:interrupted"
        },
        footer = {
            "%nExamples:%n",
            "  orrery run raft-leader-isolated",
            "  orrery run my-scenario.yaml --seed 0x5EED --trace",
            "  orrery run ci --seed 1 --junit results.xml",
            "  orrery run ring-churn --charts",
            "  orrery run raft-leader-isolated --set system.nodes=3 --set faults.0.for=2s",
            "  orrery run raft-leader-isolated --json | jq .verdict",
            "  orrery run raft-leader-isolated --system raft-kv,multi-paxos-kv",
            "  orrery run raft-election-time --seed 42"
        })
final class RunCommand extends Subcommand {

    @Parameters(
            paramLabel = "SCENARIO",
            arity = "1..*",
            description =
                    "A scenario file, a directory of them, the name of a bundled scenario or study, or - for standard input.")
    private List<String> scenarios = List.of();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of the run: a 64-bit integer, decimal or 0x…. Default: the scenario's seed, or"
                    + " else a random seed.")
    private @Nullable Seed seed;

    @Option(
            names = ScenarioArgument.SYSTEM,
            paramLabel = "NAME",
            split = ",",
            description = "Run the scenario on another system. Specify several, separated by commas, to compare them"
                    + " with the same seed. To compare them over many seeds, use `orrery compare`.")
    private List<String> systems = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The output directory. The run is written to DIR/<scenario>/<seed>. Default:"
                    + " ${DEFAULT-VALUE}.")
    private Path out = Path.of("runs");

    @Option(names = "--trace", description = "Write all events to trace.jsonl. This is the default if a check fails.")
    private boolean trace;

    @Option(names = "--json", description = "Print the result as JSON instead of text.")
    private boolean json;

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Also write a JUnit XML report for CI, with a test case for each scenario.")
    private @Nullable Path junit;

    @Option(names = "--keep-going", description = "Continue after the first violation.")
    private boolean keepGoing;

    @Option(
            names = "--paranoid",
            description = "Detect messages that are modified after they are sent. Also run twice and compare all"
                    + " events.")
    private boolean paranoid;

    @Option(
            names = "--blind",
            description =
                    "Use only what clients observed, and ignore the linearization points that the system reports.")
    private boolean blind;

    @Option(
            names = "--charts",
            description = "Also write each chart to charts/, as a light and a dark PNG, as SVG and as CSV.")
    private boolean charts;

    @Option(
            names = "--break-at",
            paramLabel = "STEP",
            description =
                    "Call Breakpoint.reached just before the handler of this step, so that a debugger can stop there.")
    private @Nullable Long breakAt;

    @Mixin
    private OpenOption open = new OpenOption();

    @Mixin
    private OverrideOption override = new OverrideOption();

    @Mixin
    private SchedulerOptions scheduler = new SchedulerOptions();

    @Mixin
    private ExhaustiveOptions exhaustive = new ExhaustiveOptions();

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws FolderException, IOException {
        if (junit != null || ScenarioSource.areSeveral(scenarios)) {
            return runAsTests();
        }
        ScenarioText text = ScenarioText.read(scenarios.get(0));
        Overrides overrides = override.values(text.text());
        ScenarioText.Parsed parsed = text.variant(systems.size() == 1 ? systems.get(0) : null, overrides);
        StudySpec study = parsed.study();
        if (breakAt != null && (breakAt < 1 || study != null || scheduler.isExhaustive())) {
            throw new UsageException(
                    "--break-at needs a step of at least 1, and does not apply to a study or an exhaustive search");
        }
        if (study != null) {
            override.warnOfUnusedFiles();
            return runStudy(study, overrides);
        }
        ScenarioArgument argument = parsed.scenario();
        Seed root = seedOr(argument.subject().scenario().seed());
        if (scheduler.isExhaustive() && systems.size() < 2) {
            override.warnOfUnusedFiles();
            return search(argument, root);
        }
        // Errors in the command line are reported before anything is printed, run or replaced.
        scheduler.check(argument.subject());
        exhaustive.requireUnused();
        SingleRun run = single(outputOptions.of(json));
        int exitCode = systems.size() > 1
                ? new SystemComparisonRun(run, scheduler, systems, text, overrides).run(argument, root)
                : run(run, argument, root).exitCode();
        override.warnOfUnusedFiles();
        return exitCode;
    }

    private SingleRun single(CommandOutput output) {
        return new SingleRun(output, out, trace, keepGoing, paranoid, blind, charts, breakAt);
    }

    /** Runs scenarios that each give one test case. */
    private int runAsTests() throws FolderException, IOException {
        if (systems.size() > 1 || scheduler.isExhaustive() || isGiven("--open")) {
            throw new UsageException(
                    "--junit and several scenarios exclude several systems, an exhaustive search and --open");
        }
        exhaustive.requireUnused();
        Suite.Step step = (argument, output) -> run(
                single(output), argument, seedOr(argument.subject().scenario().seed()));
        return new Suite("run", outputOptions.of(json), out, junit).run(scenarios, this::read, step);
    }

    private ScenarioArgument read(String word) {
        ScenarioText text = ScenarioText.read(word);
        ScenarioArgument argument = text.parse(systems.isEmpty() ? null : systems.get(0), override.values(text.text()));
        override.warnOfUnusedFiles();
        scheduler.check(argument.subject());
        return argument;
    }

    private int runStudy(StudySpec study, Overrides overrides) throws FolderException {
        String scenario = scenarios.get(0);
        if (!systems.isEmpty() || trace || keepGoing || paranoid || blind || scheduler.isExhaustive()) {
            throw new UsageException("'" + scenario
                    + "' is a study, which accepts only --set, --seed, --out, --json, --charts, --open and"
                    + " --quiet");
        }
        Seed root = seedOr(study.seed());
        CommandOutput output = outputOptions.of(json);
        try (Interruption interruption = Interruption.watch();
                RunFolder folder = RunFolder.begin(out, ScenarioArgument.folder(study.name(), overrides), root)) {
            Reproduction reproduction = new Reproduction(scenario, root, ScenarioArgument.options(overrides));
            int exitCode = new StudyRun(study, root, folder, reproduction).run(output, interruption);
            if (exitCode == ExitCode.OK) {
                open.show(folder.path().resolve(RunFolder.REPORT));
            }
            return exitCode;
        }
    }

    private Suite.Ended run(SingleRun run, ScenarioArgument argument, Seed root) throws FolderException {
        RunOutput output = new RunOutput(run.output());
        try (Interruption interruption = Interruption.watch()) {
            output.begin(argument.subject(), root);
            ScenarioArgument ordered =
                    scheduler.apply(argument, subject -> PctEstimates.events(subject, root, interruption.progress()));
            try (RunFolder folder = run.begin(ordered, root)) {
                Reproduction reproduction = ordered.reproduction(folder.path(), root, run.options());
                try {
                    FinishedRun finished = run.run(ordered.subject(), root, folder, reproduction, interruption);
                    output.end(ordered.subject(), finished, folder, reproduction);
                    output.printException(finished.broken());
                    open.show(folder.path().resolve(RunFolder.REPORT));
                    TestCase test = JUnitReport.ofRun(
                            argument.folder(),
                            finished.result(),
                            new Redaction(ordered.subject().text()),
                            reproduction.anywhere());
                    return new Suite.Ended(
                            ExitCode.of(finished.result().outcome()),
                            test,
                            reproduction,
                            folder.path(),
                            folder.path().resolve(RunFolder.REPORT));
                } catch (NotDeterministicException different) {
                    output.notDeterministic(different, reproduction);
                    return Suite.Ended.withError(
                            ExitCode.NOT_DETERMINISTIC,
                            argument,
                            "not deterministic: " + reproduction.anywhere() + " --paranoid");
                }
            }
        }
    }

    private int search(ScenarioArgument argument, Seed root) throws FolderException {
        List<String> options = new ArrayList<>(List.of("--scheduler", "exhaustive"));
        Integer depth = scheduler.depthOfSearch();
        if (depth != null) {
            options.addAll(List.of("--depth", depth.toString()));
        }
        options.addAll(exhaustive.words());
        CommandOutput output = outputOptions.of(json);
        return new ExhaustiveRun(argument, root, exhaustive.bounds(depth), exhaustive, output, out)
                .run(argument.reproduction(RunFolder.path(out, argument.folder(), root), root, options), charts);
    }

    /** Returns the seed of the command line, otherwise that of the file, otherwise a random one. */
    private Seed seedOr(Optional<Seed> inFile) {
        return Optional.ofNullable(seed).or(() -> inFile).orElseGet(() -> new Seed(new SecureRandom().nextLong()));
    }
}
