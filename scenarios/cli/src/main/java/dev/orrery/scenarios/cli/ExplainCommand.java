package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.cli.options.Converters;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.cli.options.SchedulerOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ExplanationSummary;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.explain.Explanation;
import dev.orrery.scenarios.explain.ExplanationJson;
import dev.orrery.scenarios.explain.RunExplainer;
import dev.orrery.scenarios.explain.RunExplainer.Depth;
import dev.orrery.scenarios.explain.Shrinking;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.listing.WordExplanation;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.replay.UnreadableRunException;
import dev.orrery.scenarios.rerun.ExplainedCase;
import dev.orrery.scenarios.rerun.StoredCounterexample;
import dev.orrery.scenarios.rerun.ViewerFiles;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.source.RunArgument;
import dev.orrery.scenarios.source.ScenarioSource;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery explain RUN|WORD}: explains a failed run, an error code, a check, a fault or a key. */
@Command(
        name = "explain",
        description = {
            "Explains a failure or an outage, or any name or error code.",
            "",
            "For a failed check, shows up to three suspect steps with their source lines, the faults and deliveries that the failure requires, and the key steps with their changes of state. For a stall, shows the last progress and the exchange that repeats. To find these, Orrery reruns the scenario with small changes. It first shrinks a run of over 200 events. With -v, it shows every step, and the probability of the failure over time.",
            "For missed thresholds or an outage, reruns the seed without each fault. It shows the operations that waited longest, the servers that their"
                    + " clients contacted, and what happened in the meantime. With --points or --tries, also shows"
                    + " the probability of missing the threshold.",
            "For an error code, check, anomaly, fault, system, workload, option, event, metric, planted bug or"
                    + " scenario key, shows what it means and what you can do."
        },
        exitCodeList = {
            " 0:explained",
            " 2:the name is unknown, or the run cannot be read",
            " 3:the run has neither a failure nor an outage, so there is nothing to explain, or its first rerun exceeds --budget by 5s"
        },
        footer = {
            "%nExamples:%n",
            "  orrery explain runs/latest",
            "  orrery explain runs/latest/shrunk.yaml --tries 100 --json",
            "  orrery explain S014",
            "  orrery explain election-safety",
            "  orrery explain partition",
            "  orrery explain raft-kv",
            "  orrery explain workload.rate",
            "  orrery explain election-timeout"
        })
final class ExplainCommand extends Subcommand {
    /** The defaults for a program in another language, each run of which starts all its servers. */
    private static final int POINTS_OF_A_PROGRAM = 5;

    private static final int TRIES_OF_A_PROGRAM = 4;

    private static final long DEFAULT_BUDGET_NANOS = 30_000_000_000L;

    /** The time after the budget for selecting the steps, without which there is no explanation. */
    private static final long GRACE_NANOS = 5_000_000_000L;

    /** An argument that is meant as a path. A slash is not enough, because bundled scenarios and metrics contain slashes too. */
    private static final Pattern PATH = Pattern.compile("(runs|\\.{0,2})/.*|.*\\.ya?ml");

    @Parameters(
            paramLabel = "RUN|WORD",
            description =
                    "A run directory, a scenario file or a bundled scenario. Or an error code, such as S005, or any"
                            + " name that Orrery prints, such as a check, an option or a key.")
    private String word = "";

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of the run. Default: the seed in the run directory or the scenario.")
    private @Nullable Seed seed;

    @Option(
            names = "--points",
            paramLabel = "K",
            description = "The number of points in time at which the failure probability is measured. Default:"
                    + " ${DEFAULT-VALUE}, or for a real server, script or WebAssembly " + POINTS_OF_A_PROGRAM + ".")
    private int points = 6;

    @Option(
            names = "--tries",
            paramLabel = "N",
            description =
                    "The number of runs per point, each with a different seed. Default: ${DEFAULT-VALUE}, or for a"
                            + " real server, script or WebAssembly "
                            + TRIES_OF_A_PROGRAM + ".")
    private int tries = 20;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            converter = Converters.ToDuration.class,
            description =
                    "The time for reruns, such as 2m. Shrinking gets up to half of it. An analysis that does not finish in time is skipped, and 0s skips all analyses. Default: 30s, or no limit with --points or --tries.")
    private @Nullable Long budget;

    @Option(
            names = "--no-shrink",
            description = "Explain a long run as it is, with the faults and step numbers of that run.")
    private boolean noShrink;

    @Option(names = "--json", description = "Print the explanation as JSON instead of text.")
    private boolean json;

    @Mixin
    private OverrideOption override = new OverrideOption();

    @Mixin
    private SchedulerOptions scheduler = new SchedulerOptions();

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws FolderException, UnreadableRunException {
        if (Files.exists(Path.of(word))) {
            StoredCounterexample stored = StoredCounterexample.in(Path.of(word));
            if (stored == null) {
                return explainRun();
            }
            return stored.explain()
                    .map(explanation -> print(explanation, null, List.of()))
                    .orElseGet(() -> reportPassed("the counterexample no longer violates a check"));
        }
        List<String> explanations = WordExplanation.of(word, Terminal.textWidth());
        if (Library.has(word) && (seed != null || explanations.isEmpty())) {
            return explainRun();
        }
        if (explanations.isEmpty() && PATH.matcher(word).matches()) {
            throw new UsageException(ScenarioSource.unknown("no such file or directory", word, List.of()));
        }
        if (explanations.isEmpty()) {
            throw new UsageException(ScenarioSource.unknown("unknown code or name", word, WordExplanation.words()));
        }
        out().print(String.join("\n", explanations));
        return ExitCode.OK;
    }

    private int explainRun() throws FolderException {
        if (points < 2 || tries < 1) {
            throw new UsageException("--points must be at least 2, and --tries at least 1");
        }
        RunArgument given = scheduler.apply(override.run(word, seed));
        if (given.folder() != null) {
            Draft.check(given.folder(), OutputKind.RUN, RunFolder.EXPLANATION);
        }
        try (Interruption interruption = Interruption.watch()) {
            long nanos = budget != null ? budget : hasEstimates() ? Long.MAX_VALUE : DEFAULT_BUDGET_NANOS;
            long started = System.nanoTime();
            LongFunction<BooleanSupplier> after = limit -> () -> System.nanoTime() - started > limit;
            ProgressDisplay display = outputOptions.of(json).progress();

            Progress ofRun = interruption
                    .cancelling(display.ofBar("rerunning"))
                    .cancelledWhen(after.apply(
                            budget != null && budget > 0 ? Durations.plus(budget, GRACE_NANOS) : Long.MAX_VALUE));
            Progress ofSearch =
                    interruption.cancelling(display.ofSearch("reruns finished in the search for the cause"));
            ExplainedCase shrunk;
            RunArgument run;
            Optional<Explanation> explanation;
            try (display) {
                shrunk = noShrink
                        ? null
                        : ExplainedCase.of(given, ofRun, ofSearch.cancelledWhen(after.apply(nanos / 2)))
                                .orElse(null);
                run = shrunk == null ? given : shrunk.run();
                RunResult recorded = run.recorded();
                explanation = explainer(run, ofSearch.cancelledWhen(after.apply(nanos)))
                        .explain(
                                run.subject(),
                                run.seed(),
                                recorded != null && recorded.source().keepGoing(),
                                ofRun);
            } catch (CancellationException cancelled) {
                return interruption.isRequested()
                        ? ExitCode.INTERRUPTED
                        : reportPassed("the rerun did not finish within the budget; raise --budget");
            }
            if (interruption.isRequested()) {
                return ExitCode.INTERRUPTED;
            }
            return explanation.isEmpty()
                    ? reportPassed(given)
                    : finish(explanation.get(), run, shrunk == null ? null : shrunk.shrinking());
        }
    }

    private boolean hasEstimates() {
        return isGiven("--points") || isGiven("--tries");
    }

    private RunExplainer explainer(RunArgument run, Progress progress) {
        boolean isProgram = run.subject().scenario().system().isExternal();
        return new RunExplainer(
                isProgram && !isGiven("--points") ? POINTS_OF_A_PROGRAM : points,
                isProgram && !isGiven("--tries") ? TRIES_OF_A_PROGRAM : tries,
                hasEstimates()
                        ? Depth.THRESHOLD_ESTIMATES
                        : json || outputOptions.of(json).verbose() ? Depth.ESTIMATES : Depth.FACTS,
                progress);
    }

    /** Stores the explanation in the run's directory if it has one, and prints it. */
    private int finish(Explanation explanation, RunArgument run, @Nullable Shrinking shrunk) throws FolderException {
        List<List<String>> files = new ArrayList<>();
        Path folder = run.folder();
        if (folder != null) {
            if (shrunk != null) {
                files.add(List.of("case", folder.resolve(RunFolder.SCENARIO).toString()));
            }
            ViewerFiles.add(
                            explanation,
                            ExplanationJson.of(explanation, shrunk),
                            folder,
                            Objects.requireNonNull(run.recorded()))
                    .ifPresent(page -> files.add(List.of("report", page.toString())));
        }
        if (shrunk != null
                ? !shrunk.isMinimal() || folder == null
                : ExplainedCase.needsShrinking(run.subject(), explanation.result())) {
            files.add(List.of("shrink", shrinkCommand()));
        }
        return print(explanation, shrunk, files);
    }

    private int reportPassed(RunArgument run) {
        Scenario scenario = run.subject().scenario();
        return reportPassed(
                scenario.name() + " with seed " + run.seed().brief() + " has neither a failure nor an outage"
                        + (scenario.system().hooks().projectDirectory().isPresent() ? " with the current files" : ""));
    }

    /** Returns the command that shrinks the run which this command selects. */
    private String shrinkCommand() {
        List<String> words = new ArrayList<>(List.of("shrink", word));
        for (String option : List.of("--seed", "--set", "--config", "--scheduler", "--depth", "--events", "--window")) {
            spec.findOption(option).originalStringValues().forEach(value -> words.addAll(List.of(option, value)));
        }
        return Reproduction.typed(words.toArray(String[]::new));
    }

    private int reportPassed(String reason) {
        report("nothing to explain: " + reason);
        return ExitCode.INCONCLUSIVE;
    }

    private int print(Explanation explanation, @Nullable Shrinking shrunk, List<List<String>> next) {
        CommandOutput output = outputOptions.of(json);
        ExplanationSummary summary =
                new ExplanationSummary(explanation, output.symbols(), Terminal.textWidth(), output.verbose());
        output.print(json ? List.of(ExplanationJson.of(explanation, shrunk)) : summary.lines(shrunk, next));
        return ExitCode.OK;
    }
}
