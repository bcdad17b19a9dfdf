package dev.orrery.scenarios.cli;

import dev.orrery.reports.Report;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.cli.options.ExhaustiveOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ExhaustiveSummary;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.RunOutput;
import dev.orrery.scenarios.explore.PathTrace;
import dev.orrery.scenarios.explore.ScenarioSearch;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.sim.explore.Bounds;
import dev.orrery.sim.explore.Counterexample;
import dev.orrery.sim.explore.Exploration.Ending;
import dev.orrery.sim.explore.Model;
import dev.orrery.sim.random.Seed;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * {@code orrery run --scheduler exhaustive}: visits all states of a scenario within bounds, and checks them.
 *
 * @param base the folder of all runs
 */
record ExhaustiveRun(
        ScenarioArgument argument,
        Seed seed,
        Bounds bounds,
        ExhaustiveOptions options,
        CommandOutput output,
        Path base) {

    /** Searches, prints the result, and writes the folder of a counterexample; returns the exit code. */
    int run(Reproduction reproduction, boolean charts) throws FolderException {
        Subject subject = argument.subject();
        Model model = ScenarioSearch.model(subject, seed, options.extent(), options.withoutSymmetry());
        try (Interruption interruption = Interruption.watch();
                RunFolder folder = RunFolder.begin(base, argument.folder(), seed, subject.text())) {
            new RunOutput(output).begin(subject, seed);
            ScenarioSearch search = explore(model, interruption);
            PathTrace trace = save(search, reproduction, folder, charts);
            print(search, trace, reproduction, folder);
            return ExitCode.of(search.verdict(), search.found().ending() == Ending.INTERRUPTED);
        }
    }

    private @Nullable PathTrace save(ScenarioSearch search, Reproduction reproduction, RunFolder folder, boolean charts)
            throws FolderException {
        Counterexample counterexample = search.found().counterexample();
        if (counterexample == null) {
            return null;
        }
        PathTrace trace = new PathTrace(search.subject(), seed, options.extent(), counterexample.way());
        folder.writeBytes(RunFolder.TRACE, trace::write);
        SavedRun saved = SavedRun.save(
                folder, trace.subject(), trace.result(counterexample, search.nanos()), reproduction.anywhere());
        Report.writePage(folder, saved);
        if (charts) {
            Report.writeCharts(folder, saved);
        }
        folder.finish();
        folder.link();
        return trace;
    }

    private void print(ScenarioSearch search, @Nullable PathTrace trace, Reproduction reproduction, RunFolder folder) {
        if (output.json()) {
            output.printDocument(search.json(seed, reproduction.anywhere()));
            return;
        }
        ExhaustiveSummary summary = new ExhaustiveSummary(search, output.symbols());
        if (!output.quiet()) {
            output.print(summary.body(trace));
        }
        output.print(summary.verdict());
        if (search.verdict() != Verdict.PASS) {
            output.printField("reproduce", reproduction.typed());
        }
        if (trace != null && !output.quiet()) {
            output.printField("report", folder.path().resolve(RunFolder.REPORT).toString());
            new RunOutput(output).printCharts(folder);
            output.printField("trace", folder.path().resolve(RunFolder.TRACE).toString());
        }
    }

    private ScenarioSearch explore(Model model, Interruption interruption) {
        try (ProgressDisplay display = output.progress()) {
            return ScenarioSearch.run(
                    argument.subject(),
                    model,
                    bounds,
                    options.order(),
                    interruption.cancelling(display.ofSearch("states")),
                    depth -> display.setDetail("depth " + Format.count(depth)));
        }
    }
}
