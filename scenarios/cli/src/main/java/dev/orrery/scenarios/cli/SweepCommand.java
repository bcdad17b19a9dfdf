package dev.orrery.scenarios.cli;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.cli.options.Converters;
import dev.orrery.scenarios.cli.options.JobsOption;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.cli.options.SchedulerOptions;
import dev.orrery.scenarios.cli.options.Shard;
import dev.orrery.scenarios.cli.options.SweepEngineOptions;
import dev.orrery.scenarios.cli.options.VariantOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.PctGuarantee;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.SweepOutput;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.run.PctEstimates;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.source.ScenarioSource;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.scenarios.sweep.FailureFolders;
import dev.orrery.scenarios.sweep.JUnitReport;
import dev.orrery.scenarios.sweep.Part;
import dev.orrery.scenarios.sweep.Summary;
import dev.orrery.scenarios.sweep.SummaryJson.Pace;
import dev.orrery.scenarios.sweep.Sweep;
import dev.orrery.scenarios.sweep.SweepFolder;
import dev.orrery.scenarios.sweep.SweepPlan;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.schedule.Schedule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery sweep SCENARIO}: runs a scenario with very many seeds, and summarizes the results. */
@Command(
        name = "sweep",
        description = {
            "Runs a scenario with many seeds, and groups the failures.",
            "",
            "Failures are grouped by signature, and a few seeds of each group get a run directory. The"
                    + " summary also reports whether the goals were reached, and -v estimates what is left to find.",
            "",
            "The same seeds always give the same summary, regardless of the number of threads and of any"
                    + " interruptions.",
            "",
            "With several scenarios, all options apply to each, and the exit code is the worst one."
        },
        synopsisSubcommandLabel = "[merge PART...]",
        subcommands = SweepMergeCommand.class,
        exitCodeList = {
            " 0:all runs passed and all goals were reached, or only the expected check failed",
            " 1:a run failed, a goal was not reached, or an expected failure did not occur",
            " 2:the command line or the scenario is invalid, or a file cannot be written",
            " 3:inconclusive: no run failed, but some had no verdict, or too few variations of a hunt tested anything",
            " 4:not deterministic: a failure did not reproduce with the same seed",
            "70:internal error in Orrery",
            "130:interrupted; the summary covers the seeds that were run"
        },
        footer = {
            "%nExamples:%n",
            "  orrery sweep raft-nemesis --seeds 10000",
            "  orrery sweep my-scenario.yaml --seeds 0x0..0xFFFF --fail-fast",
            "  orrery sweep raft-nemesis --seeds 1000000 --time-limit 10m",
            "  orrery sweep ci --seeds 50 --junit results.xml",
            "  orrery sweep raft-nemesis --seeds 1000000 --resume",
            "  orrery sweep raft-nemesis --seeds 10000 --json | jq .signatures",
            "  orrery sweep raft-nemesis --seeds 10000 --save-failures failures",
            "  orrery sweep raft-nemesis --hunt --fail-fast",
            "  orrery sweep raft-nemesis --seeds 10000 --set system.nodes=3",
            "  orrery sweep raft-nemesis --seeds 10000 --scheduler pct --depth 4",
            "  orrery sweep raft-nemesis --seeds 10000 --shard 2/4",
            "  spark-submit --class dev.orrery.scenarios.cli.Orrery orrery.jar \\",
            "      sweep raft-nemesis --seeds 10000000 --engine spark",
            "  orrery sweep merge runs/raft-nemesis/sweep/0x0..0x270F/part-*.json"
        })
final class SweepCommand extends Subcommand {

    @Parameters(
            paramLabel = "SCENARIO",
            arity = "0..*",
            description =
                    "A scenario file, a directory of them, the name of a bundled scenario, or - for standard input.")
    private List<String> scenarios = List.of();

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            defaultValue = "1000",
            description = "The number of seeds, such as 10000 for 0 to 9999, or a range, such as 0x0..0xFFFF."
                    + " Default: ${DEFAULT-VALUE}.")
    private SeedRange seeds = SeedRange.parse("1000");

    @Mixin
    private JobsOption jobs = new JobsOption();

    @Option(names = "--fail-fast", description = "Stop at the first failure, which is the smallest failing seed.")
    private boolean failFast;

    @Option(names = "--keep-going", description = "Run all seeds, even after failures. This is the default.")
    private boolean keepGoing;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            converter = Converters.ToDuration.class,
            description = "Stop after this time, such as 10m. The summary then covers the seeds that were run.")
    private long timeLimit = Long.MAX_VALUE;

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Also write a JUnit XML report for CI, with a test case for each scenario.")
    private @Nullable Path junit;

    @Option(names = "--json", description = "Print the summary as JSON instead of text.")
    private boolean json;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The output directory for the summary and the failed runs. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("runs");

    @Option(
            names = "--save-failures",
            paramLabel = "DIR",
            description = "Shrink one failure of each kind and save it in DIR, for `orrery replay DIR`.")
    private @Nullable Path corpus;

    @Option(
            names = "--coverage",
            description =
                    "Also list the faults, events and message types that no run exercised, with YAML lines that you can add"
                            + " to the scenario.")
    private boolean coverage;

    @Option(
            names = "--hunt",
            description =
                    "Randomly vary the faults, load, network, options and durations for each seed. One failure of each kind is"
                            + " shrunk and saved as a scenario, by default in the output directory.")
    private boolean hunt;

    @Option(names = "--resume", description = "Resume an interrupted sweep from the state in its directory.")
    private boolean resume;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description = "Run only part I of N. Combine the parts with `orrery sweep merge`.")
    private Shard shard = Shard.WHOLE;

    @Mixin
    private OverrideOption override = new OverrideOption();

    @Mixin
    private SchedulerOptions scheduler = new SchedulerOptions();

    @Mixin
    private SweepEngineOptions engine = new SweepEngineOptions();

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws FolderException, IOException {
        checkOptions();
        if (scenarios.isEmpty()) {
            throw new UsageException("missing required parameter: SCENARIO");
        }
        if (ScenarioSource.areSeveral(scenarios)) {
            return new Suite("sweep", outputOptions.of(json), out, junit).run(scenarios, this::read, this::sweep);
        }
        ScenarioArgument named = read(scenarios.get(0));
        if (junit != null) {
            OutputFile.check(junit, OutputKind.JUNIT);
        }
        return sweep(named, outputOptions.of(json)).exitCode();
    }

    private ScenarioArgument read(String word) {
        ScenarioText text = ScenarioText.read(word);
        Overrides values = override.values(text.text());
        return VariantOptions.single(word, text, hunt ? values.and(new Overrides(List.of("hunt=true"))) : values);
    }

    private Suite.Ended sweep(ScenarioArgument named, CommandOutput output) throws FolderException {
        if (corpus != null) {
            Draft.check(corpus, OutputKind.CORPUS);
        }
        // Events are counted in the run of the first seed of the whole sweep, so that all parts use the same number.
        ScenarioArgument argument =
                scheduler.apply(named, subject -> PctEstimates.events(subject, new Seed(seeds.first()), Progress.NONE));
        SweepPlan plan =
                SweepPlan.of(argument.folder(), argument.subject(), seeds).part(shard.part(), shard.of());
        SweepFolder folder = SweepFolder.of(out, plan);
        Part state = resume ? folder.resume(plan) : Part.begin(plan);
        folder.check();
        try (Interruption interruption = Interruption.watch()) {
            new SweepOutput(output).begin(argument.subject(), plan);
            if (!resume
                    && folder.earlier() > 0
                    && folder.earlier() < plan.range().count()) {
                report("note: an earlier sweep already ran " + Format.count(folder.earlier()) + " of these "
                        + Format.count(plan.range().count(), "seed") + "; use --resume to continue it");
            }
            if (argument.subject().scenario().schedule() instanceof Schedule.Pct pct) {
                long chains = PctEstimates.chains(argument.subject(), new Seed(seeds.first()), interruption.progress());
                if (!interruption.isRequested()) {
                    output.printDetail(TextLayout.INDENT + output.symbols().faint(PctGuarantee.sentence(pct, chains)));
                }
            }
            return run(argument, folder, state, output, interruption);
        }
    }

    private Suite.Ended run(
            ScenarioArgument argument, SweepFolder folder, Part state, CommandOutput output, Interruption interruption)
            throws FolderException {
        long startedAt = System.nanoTime();
        long before = state.done();
        Part part = engine.isLocal()
                ? sweep(argument.subject(), folder, state, output, interruption)
                : engine.run(argument.subject(), state.plan());
        Function<Seed, Reproduction> reproduction = argument.reproductions(out, List.of());
        int threads =
                (int) Math.max(1, Math.min(jobs.count(), state.plan().range().count() - before));
        Pace pace = new Pace(part.done() - before, System.nanoTime() - startedAt, threads);
        boolean isAlone = !ScenarioSource.areSeveral(scenarios);
        boolean acceptsHunt = argument.subject().scenario().system().hasBuiltInClients();
        // The terminal shows the messages as the programs wrote them. Files and JSON hide private values.
        if (!json) {
            new SweepOutput(output).end(new Summary(part), pace, coverage, acceptsHunt);
        }
        part.tally().prepareReports(reproduction.apply(new Seed(seeds.first())), argument.subject());
        Summary summary = new Summary(part);
        boolean kept = folder.keep(summary, FailureFolders.stored(summary), /* storesWorst= */ true);
        if (json) {
            new SweepOutput(output).end(summary, pace, coverage, acceptsHunt);
        }
        override.warnOfUnusedFiles();
        new SweepOutput(output).printNextSteps(summary, reproduction);
        if (kept) {
            output.printPath("report", folder.report());
            if (output.verbose()) {
                output.printPath("summary", folder.summary());
            }
        } else {
            report("note: this sweep ran fewer seeds than an earlier one, so " + folder.summary()
                    + " still covers the first " + Format.count(folder.earlier(), "seed")
                    + "; use --resume to continue from there");
        }
        if (junit != null && isAlone) {
            String xml = JUnitReport.of(summary, pace.nanos() / 1e9, reproduction.andThen(Reproduction::anywhere));
            OutputFile.write(junit, OutputKind.JUNIT, xml);
        }
        List<Path> failedRuns = List.of();
        if (summary.ending() != Ending.INTERRUPTED) {
            FailureFolders failures = new FailureFolders(argument, out, interruption.progress());
            try {
                failedRuns = failures.write(summary);
                failedRuns.stream()
                        .limit(output.verbose() ? Long.MAX_VALUE : 1)
                        .forEach(run -> output.printPath("run", run));
                if (kept) {
                    failures.writeWorst(summary, folder);
                }
            } catch (NotDeterministicException different) {
                report("NOT DETERMINISTIC  " + different.getMessage());
                return Suite.Ended.withError(
                        ExitCode.NOT_DETERMINISTIC, argument, "not deterministic: " + different.getMessage());
            }
            // A directory keeps one case for each kind of failure, so scenarios must not share it.
            Path chosen = corpus == null || isAlone ? corpus : corpus.resolve(argument.folder());
            Path cases = chosen != null || !hunt
                    ? chosen
                    : out.resolve(argument.folder()).resolve("cases");
            if (cases != null) {
                Consumer<Path> saved =
                        json ? file -> report("saved the case " + file) : file -> output.printPath("case", file);
                if (!summary.failures().isEmpty() && output.isDetailed()) {
                    report("shrinking one failure of each kind");
                }
                ProgressDisplay display = output.progress();
                Consumer<Path> erase = file -> display.end();
                new FailureFolders(argument, out, interruption.cancelling(display.ofSearch("runs")))
                        .saveCases(summary, cases, erase.andThen(saved), note -> report("note: " + note));
            }
        }
        return new Suite.Ended(
                ExitCode.of(summary.verdict(), interruption.isRequested()),
                JUnitReport.ofSweep(argument.folder(), summary, reproduction.andThen(Reproduction::anywhere)),
                summary.firstSeedToReproduce().map(reproduction).orElse(null),
                failedRuns.isEmpty() ? null : failedRuns.get(0),
                folder.report());
    }

    private Part sweep(Subject subject, SweepFolder folder, Part state, CommandOutput output, Interruption interruption)
            throws FolderException {
        try (ProgressDisplay display = output.progress()) {
            Progress progress = display.ofSteps("seeds", state.done());
            return Sweep.resume(
                    subject, state, new Sweep.Limits(jobs.count(), failFast, timeLimit), new Sweep.Listener() {
                        @Override
                        public void report(long done, long total) {
                            progress.report(done, total);
                        }

                        @Override
                        public boolean isCancelled() {
                            return interruption.isRequested();
                        }

                        @Override
                        public void failed(long runs) {
                            display.setDetail(Format.count(runs) + " failed");
                        }

                        @Override
                        public void save(long done, String part) throws FolderException {
                            folder.save(done, part);
                        }
                    });
        }
    }

    private void checkOptions() {
        if (failFast && keepGoing) {
            throw new UsageException("--fail-fast and --keep-going cannot be combined");
        }
        if (!engine.isLocal() && (failFast || resume || shard.of() > 1 || timeLimit < Long.MAX_VALUE)) {
            throw new UsageException("--fail-fast, --resume, --shard and --time-limit work only with --engine local");
        }
        engine.check();
        if (shard.of() > seeds.count()) {
            throw new UsageException(
                    "--shard: " + seeds.count() + " seeds cannot be divided into " + shard.of() + " parts");
        }
    }
}
