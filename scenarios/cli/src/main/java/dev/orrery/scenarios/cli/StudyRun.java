package dev.orrery.scenarios.cli;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.study.Study;
import dev.orrery.scenarios.study.report.StudyReport;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;

/**
 * {@code orrery run} of a study: prints its tables, and writes them to its folder as JSON, as comma-separated values, as
 * charts and as a page.
 *
 * @param reproduction the command that repeats it
 */
record StudyRun(StudySpec spec, Seed seed, RunFolder folder, Reproduction reproduction) {
    /** Runs the study; returns the exit code. */
    int run(CommandOutput output, Interruption interruption) throws FolderException {
        output.printDetail(spec.name() + "  " + spec.provider().name() + ", seed " + seed);
        Study study;
        try (ProgressDisplay display = output.progress()) {
            Progress progress = interruption.cancelling(display.ofSteps("steps", 0));
            study = spec.provider().run(spec.options(), seed, progress);
        } catch (CancellationException interrupted) {
            return ExitCode.INTERRUPTED;
        }
        StudyReport report = new StudyReport(spec, seed, study);
        report.save(folder, reproduction.anywhere());
        if (output.json()) {
            output.printDocument(report.json());
            return ExitCode.OK;
        }
        if (!output.quiet()) {
            output.print(lines(study));
        }
        output.printField("report", folder.path().resolve(RunFolder.REPORT).toString());
        return ExitCode.OK;
    }

    private static List<String> lines(Study study) {
        List<String> lines = new ArrayList<>();
        study.settings().forEach(setting -> lines.add("  " + setting));
        for (Table table : study.tables()) {
            lines.add("");
            lines.add("  " + table.title());
            lines.addAll(TextLayout.table(table.columns(), table.rows(), 1));
        }
        return lines;
    }
}
