package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.replay.LineDifference;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.LogExcerpt;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.random.Seed;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The output of {@code orrery run} for one run. */
public record RunOutput(CommandOutput output) {

    /** Prints the scenario and the seed, before anything can go wrong. */
    public void begin(Subject subject, Seed seed) {
        begin(subject, "seed " + seed.brief());
    }

    void begin(Subject subject, String seeds) {
        if (output.isDetailed()) {
            output.printWrapped(List.of(RunSummary.heading(subject, seeds, output.symbols())));
            subject.inputs().forEach(note -> output.printWrapped(List.of(TextLayout.field("input", note))));
        }
    }

    /** Prints the result of a run whose folder is complete. */
    public void end(Subject subject, FinishedRun run, RunFolder folder, Reproduction reproduction) {
        RunResult result = run.result();
        if (output.json()) {
            ResultJson.DOCUMENT.write(
                    new ResultDocument(result, reproduction.anywhere(), reproduction.arguments()), output.out());
            output.out().flush();
            return;
        }
        SystemSpec system = subject.scenario().system();
        if (!output.quiet()) {
            if (LogExcerpt.explains(result)) {
                output.print(LogExcerpt.of(run.log()).stream()
                        .map(line -> TextLayout.INDENT + line)
                        .toList());
            }
            RunSummary.body(subject.scenario(), result, output.symbols(), output.verbose())
                    .forEach(output::printParagraph);
        }
        // The notices of a program have its messages per operation, and its most common error.
        // The notices of a project have the paths that a failed program did not find.
        boolean needsNotices = (!output.quiet() && system.program().isPresent())
                || (system.hooks().projectDirectory().isPresent()
                        && (LogExcerpt.explains(result) || result.outcome().verdict() == Verdict.INCONCLUSIVE));
        if (output.verbose() || needsNotices) {
            result.notices().stream()
                    .filter(notice -> output.verbose() || !notice.equals(RunResult.THRESHOLDS_SKIPPED))
                    .forEach(notice -> output.printField("note", notice));
        }
        output.printDetail("");
        output.printWrapped(output.symbols()
                .warnings(
                        result.plan().caveats().stream().map(FaultWarning::text).toList()));
        RunOutcome outcome = result.outcome();
        boolean showsReport = !output.quiet() && folder.isFinished();
        String report = folder.path().resolve(RunFolder.REPORT).toString();
        String evidence = outcome.expect().equals(RunOutcome.PASS)
                ? RunWording.passed(result)
                : outcome.expect() + " failed, as the scenario expects";
        output.print(List.of(RunSummary.verdict(result, showsReport ? report : evidence, output.symbols())));
        if (!outcome.expected()) {
            output.printField("reproduce", reproduction.typed());
        }
        if (!output.quiet()) {
            if (showsReport) {
                if (outcome.verdict() == Verdict.FAIL && !outcome.interrupted()) {
                    output.printField(
                            "explain",
                            Reproduction.typed("explain", folder.path().toString()));
                }
                if (!outcome.expected() || outcome.interrupted()) {
                    output.printField("report", report);
                }
                printCharts(folder);
                Path log = folder.path().resolve(RunFolder.LOG);
                if (Files.exists(log)) {
                    output.printField("log", log.toString());
                }
            }
            folder.notices().forEach(notice -> output.printField("note", notice));
        }
    }

    /** Prints the directory of the chart files, if the run has any. */
    public void printCharts(RunFolder folder) {
        Path charts = folder.path().resolve(RunFolder.CHARTS);
        if (Files.isDirectory(charts)) {
            output.printField("charts", charts.toString());
        }
    }

    /** Prints the stack trace of an exception of the system under test, if there was one and details are wanted. */
    public void printException(@Nullable SimulationException thrown) {
        if (thrown != null && output.verbose()) {
            thrown.printStackTrace(output.err());
            output.err().flush();
        }
    }

    /**
     * Prints that the repeated run was different, and the first difference. This is not a result, so it goes to standard
     * error if the result is printed as JSON.
     */
    public void notDeterministic(NotDeterministicException different, Reproduction reproduction) {
        PrintWriter target = output.json() ? output.err() : output.out();
        target.println(output.symbols().failure("NOT DETERMINISTIC") + "  " + different.getMessage());
        Replay.Different difference = different.difference();
        if (difference != null) {
            LineDifference.of("first", difference.recorded(), "second", difference.replayed())
                    .forEach(target::println);
        }
        target.println(TextLayout.field("reproduce", reproduction.typed() + " --paranoid"));
        target.flush();
    }
}
