package dev.orrery.scenarios.cli;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.ReplayReport;
import dev.orrery.scenarios.cli.output.StatusSymbols;
import dev.orrery.scenarios.corpus.CaseReplay;
import dev.orrery.scenarios.corpus.CaseReplay.Outcome;
import dev.orrery.scenarios.corpus.Corpus;
import dev.orrery.scenarios.corpus.InvalidCaseException;
import dev.orrery.scenarios.corpus.SavedCase;
import dev.orrery.scenarios.corpus.SimilarRuns;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.OutputFile;
import dev.orrery.scenarios.folder.OutputKind;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code orrery replay} of saved cases: runs each again, and reports whether it still fails. */
final class SavedCaseReplay {
    /** The default number of similar runs for a system that starts operating-system processes in each run. */
    static final int SIMILAR_RUNS_OF_A_PROGRAM = 10;

    private final CommandOutput output;
    private final StatusSymbols symbols;
    private final ReplayReport report;
    private final @Nullable Integer similarRuns;

    private int failing;
    private int fixed;
    private int inapplicable;

    /**
     * Creates the command.
     *
     * @param report receives the result of each case
     * @param similarRuns the number of neighbours and of original seeds for a case that passes; null for the default
     */
    SavedCaseReplay(CommandOutput output, ReplayReport report, @Nullable Integer similarRuns) {
        this.similarRuns = similarRuns;

        this.output = output;
        this.report = report;
        symbols = output.symbols();
    }

    /**
     * Runs the cases.
     *
     * @return the verdict on all of them; null if they were interrupted
     * @throws IOException if a file cannot be read
     */
    @Nullable
    Verdict run(List<Path> files, Interruption interruption) throws IOException {
        for (Path file : files) {
            try {
                SavedCase saved = Corpus.read(file);
                ProgressDisplay display = output.progress();
                CaseReplay replay = CaseReplay.of(
                        saved,
                        similarRuns(saved),
                        interruption.cancelling(
                                isSlow(saved) ? display.ofSearch("similar runs") : display.ofShortJob("similar runs")));
                display.end();
                if (interruption.isRequested()) {
                    return null;
                }
                report(file, saved, replay);
            } catch (InvalidCaseException noCase) {
                inapplicable++;
                String reason = String.valueOf(noCase.getMessage());
                report.add(name(file), Verdict.INCONCLUSIVE, Outcome.NO_LONGER_APPLIES, reason);
                if (!output.json()) {
                    output.print(List.of(symbols.unknown() + " " + name(file) + "  " + reason));
                }
            }
        }
        Verdict verdict = failing > 0 ? Verdict.FAIL : inapplicable > 0 ? Verdict.INCONCLUSIVE : Verdict.PASS;
        if (!output.json()) {
            print(verdict, files.size());
        }
        return verdict;
    }

    private void print(Verdict verdict, int cases) {
        String heading = switch (verdict) {
            case FAIL -> symbols.failure("FAILED");
            case INCONCLUSIVE -> symbols.uncertain("UNKNOWN");
            case PASS -> symbols.success("PASSED");
        };
        output.print(List.of(heading + "  " + Format.count(cases, "case") + ": " + failing
                + (failing == 1 ? " still fails, " : " still fail, ") + fixed + " fixed, " + inapplicable
                + (inapplicable == 1 ? " no longer applies" : " no longer apply")));
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private void report(Path file, SavedCase saved, CaseReplay replay) {
        Verdict verdict = replay.outcome().verdict();
        switch (verdict) {
            case FAIL -> failing++;
            case PASS -> fixed++;
            case INCONCLUSIVE -> inapplicable++;
        }
        String name = name(file);
        String check = saved.signature().check();
        report.add(name, verdict, replay.outcome(), check + (replay.reason().isEmpty() ? "" : "; " + replay.reason()));
        if (!output.isDetailed()) {
            return;
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                switch (replay.outcome()) {
                    case STILL_FAILS ->
                        symbols.fail() + " " + name + "  still fails " + check + ", with the same digest";
                    case STILL_FAILS_WITH_OTHER_EVENTS ->
                        symbols.fail() + " " + name + "  still fails " + check + ", but some events are different";
                    case STILL_FAILS_IN_A_SIMILAR_RUN ->
                        symbols.fail() + " " + name + "  still fails " + check + " in a similar run";
                    case FAILS_DIFFERENTLY -> symbols.fail() + " " + name + "  still fails";
                    case FIXED -> symbols.pass() + " " + name + "  no longer fails " + check;
                    case NO_LONGER_APPLIES -> symbols.unknown() + " " + name + "  no longer applies";
                });
        if (!replay.reason().isEmpty()) {
            lines.add("      " + replay.reason());
        }
        Scenario similar = replay.similar();
        if (similar != null) {
            lines.add("      " + save(name, similar));
        }
        output.print(lines);
    }

    /** Writes a failing scenario, and returns the advice for it. The verdict does not depend on this file. */
    private String save(String name, Scenario similar) {
        Path file = Path.of("runs", "similar", name);
        try {
            OutputFile.write(file, OutputKind.CASE, ScenarioWriter.write(similar));
            return "to save it as a case: " + Reproduction.typed("shrink", file.toString());
        } catch (FolderException failed) {
            return String.valueOf(failed.getMessage());
        }
    }

    private int similarRuns(SavedCase saved) {
        if (similarRuns != null) {
            return similarRuns;
        }
        return isSlow(saved) ? SIMILAR_RUNS_OF_A_PROGRAM : SimilarRuns.DEFAULT_RUNS;
    }

    private static boolean isSlow(SavedCase saved) {
        Subject subject = saved.subject();
        return subject != null && subject.scenario().system().isExternal();
    }
}
