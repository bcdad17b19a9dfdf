package dev.orrery.scenarios.cli;

import dev.orrery.reports.sharing.Redaction;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.regression.CaseReplay;
import dev.orrery.scenarios.regression.CaseReplay.Outcome;
import dev.orrery.scenarios.regression.Corpus;
import dev.orrery.scenarios.regression.InvalidCaseException;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.rerun.ReplayReport;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.history.ControlCharacters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code orrery replay} of saved cases: runs each again, and reports whether it still fails.
 *
 * @param root the file or directory that the user gave
 * @param report receives the result of each case
 * @param similar the number of neighbours and of original seeds for a case that passes; null for the default
 */
record SavedCaseReplay(
        Path root,
        CommandOutput output,
        ReplayReport report,
        @Nullable Integer similar) {

    /** Runs the cases, and returns the exit code. */
    int run(List<Path> files, Interruption interruption) throws IOException {
        for (Path file : files) {
            try {
                SavedCase saved = Corpus.read(file);
                ProgressDisplay display = output.progress();
                CaseReplay replay =
                        CaseReplay.of(saved, similar, interruption.cancelling(display.ofSearch("similar runs")));
                display.end();
                if (interruption.isRequested()) {
                    return ExitCode.INTERRUPTED;
                }
                add(file, saved, replay);
            } catch (InvalidCaseException noCase) {

                String reason = String.valueOf(noCase.getMessage());
                report.add(name(file), Verdict.INCONCLUSIVE, Outcome.NO_LONGER_APPLIES, reason);
                if (!output.json()) {
                    output.print(List.of(output.symbols().unknown() + " "
                            + ControlCharacters.escapeInLines(name(file) + "  " + reason)));
                }
            }
        }
        Verdict verdict = report.verdict();
        if (!output.json()) {
            print(verdict, files.size());
        }
        return ExitCode.of(verdict);
    }

    private void print(Verdict verdict, int cases) {
        long weak = report.count(Outcome.WEAK_EVIDENCE);
        long failing = report.count(Verdict.FAIL);
        long inapplicable = report.count(Outcome.NO_LONGER_APPLIES);
        output.print(List.of(output.symbols().verdict(verdict) + "  " + Format.count(cases, "case") + ": " + failing
                + (failing == 1 ? " still fails, " : " still fail, ") + report.count(Outcome.FIXED) + " fixed, "
                + (weak == 0 ? "" : weak + " with weak evidence, ")
                + inapplicable
                + (inapplicable == 1 ? " no longer applies" : " no longer apply")));
    }

    private String name(Path file) {
        return String.valueOf(file.equals(root) ? file.getFileName() : root.relativize(file));
    }

    private void add(Path file, SavedCase saved, CaseReplay replay) {
        Verdict verdict = replay.outcome().verdict();

        String name = name(file);
        String check = saved.signature().check();
        Subject subject = saved.subject();
        String reason = new Redaction(subject == null ? "" : subject.text()).inMessage(replay.reason());
        report.add(name, verdict, replay.outcome(), check + (reason.isEmpty() ? "" : "; " + reason));
        if (!output.isDetailed()) {
            return;
        }
        List<String> lines = new ArrayList<>();
        lines.add(output.symbols().of(verdict) + " " + ControlCharacters.escape(name) + "  "
                + replay.outcome().describe(check));
        reason.replace("; ", "\n").lines().forEach(line -> lines.add("      " + line));
        if (subject != null && replay.similar() != null) {
            lines.add("      " + save(name, SavedCase.inheriting(replay.similar(), subject.text())));
        }
        output.print(lines);
    }

    /** Writes a failing scenario, and returns the advice for it. The verdict does not depend on this file. */
    private String save(String name, String failing) {
        Path file = Path.of("runs", "similar", name);
        try {
            OutputFile.write(file, OutputKind.CASE, failing);
            return "to save it as a case: " + Reproduction.typed("shrink", file.toString());
        } catch (FolderException failed) {
            return ControlCharacters.escapeInLines(String.valueOf(failed.getMessage()));
        }
    }
}
