package dev.orrery.scenarios.cli;

import dev.orrery.reports.Report;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.cli.options.ExhaustiveOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ExhaustiveSummary;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.RunOutput;
import dev.orrery.scenarios.explore.ClientBounds;
import dev.orrery.scenarios.explore.PathTrace;
import dev.orrery.scenarios.explore.ScenarioModel;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.folder.SavedRun;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.explore.Bounds;
import dev.orrery.sim.explore.Counterexample;
import dev.orrery.sim.explore.Exploration;
import dev.orrery.sim.explore.Exploration.Ending;
import dev.orrery.sim.explore.Model;
import dev.orrery.sim.explore.Search;
import dev.orrery.sim.random.Seed;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code orrery run --scheduler exhaustive}: visits all states of a scenario within bounds, and checks them. */
final class ExhaustiveRun {
    private final ScenarioArgument argument;
    private final Subject subject;
    private final Seed seed;
    private final Bounds bounds;
    private final ExhaustiveOptions options;
    private final CommandOutput output;
    private final Path base;

    /**
     * Creates a search that has not started.
     *
     * @param base the folder of all runs
     */
    ExhaustiveRun(
            ScenarioArgument argument,
            Seed seed,
            Bounds bounds,
            ExhaustiveOptions options,
            CommandOutput output,
            Path base) {

        this.argument = argument;
        subject = argument.subject();
        this.seed = seed;
        this.bounds = bounds;
        this.options = options;
        this.output = output;
        this.base = base;
    }

    /** Searches, prints the result, and writes the folder of a counterexample; returns the exit code. */
    int run(Reproduction reproduction, boolean charts) throws FolderException {
        ClientBounds extent = options.extent();
        Model model = model(extent);
        try (RunFolder folder = RunFolder.begin(base, argument.folder(), seed, subject.text())) {
            new RunOutput(output).begin(subject, seed);
            long startedAt = System.nanoTime();
            Exploration found = explore(model);
            long nanos = System.nanoTime() - startedAt;
            PathTrace trace = save(found.counterexample(), extent, nanos, reproduction, folder, charts);
            ExhaustiveSummary summary = new ExhaustiveSummary(subject, bounds, found, nanos, output.symbols());
            print(summary, trace, reproduction, folder);
            return ExitCode.of(summary.verdict(), found.ending() == Ending.INTERRUPTED);
        }
    }

    private @Nullable PathTrace save(
            @Nullable Counterexample counterexample,
            ClientBounds extent,
            long nanos,
            Reproduction reproduction,
            RunFolder folder,
            boolean charts)
            throws FolderException {
        if (counterexample == null) {
            return null;
        }
        PathTrace trace = new PathTrace(subject, seed, extent, counterexample.way());
        folder.writeBytes(RunFolder.TRACE, trace::write);
        SavedRun saved = SavedRun.save(folder, trace, trace.result(counterexample, nanos), reproduction.anywhere());
        Report.writePage(folder, saved);
        if (charts) {
            Report.writeCharts(folder, saved);
        }
        folder.finish();
        folder.link();
        return trace;
    }

    private void print(
            ExhaustiveSummary summary, @Nullable PathTrace trace, Reproduction reproduction, RunFolder folder) {
        if (output.json()) {
            output.printDocument(summary.json(seed, reproduction.anywhere()));
            return;
        }
        if (!output.quiet()) {
            output.print(summary.body(trace));
        }
        output.print(List.of(summary.verdictLine()));
        if (summary.verdict() != Verdict.PASS) {
            output.printField("reproduce", reproduction.typed());
        }
        if (trace != null && !output.quiet()) {
            output.printField("report", folder.path().resolve(RunFolder.REPORT).toString());
            new RunOutput(output).printCharts(folder);
            output.printField("trace", folder.path().resolve(RunFolder.TRACE).toString());
        }
    }

    private Model model(ClientBounds extent) {
        if (subject.scenario().checks().stream().noneMatch(Check.OnNodes.class::isInstance)) {
            throw new UsageException(
                    "an exhaustive search supports only invariants on node state, and the scenario has none; see:"
                            + " orrery list checks");
        }
        try {
            Model model = ScenarioModel.of(subject.scenario(), seed, extent);
            return options.withoutSymmetry() ? model.withoutSymmetry() : model;
        } catch (IllegalArgumentException tooLarge) {
            throw new UsageException(tooLarge);
        }
    }

    private Exploration explore(Model model) {
        ProgressDisplay display = output.progress();
        Progress progress = display.ofSearch("states");
        Search search = new Search(model, bounds, options.order());
        try (Interruption interruption = Interruption.watch()) {
            return search.run(interruption.cancelling((states, maxStates) -> {
                display.setDetail("depth " + Format.count(search.depth()));
                progress.report(states, maxStates);
            }));
        } finally {
            display.end();
        }
    }
}
