package dev.orrery.reports.page;

import dev.orrery.reports.text.Markup;
import dev.orrery.reports.trace.PackedTrace;
import dev.orrery.scenarios.output.KeyStepsFile;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.Verdict;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Section with the viewer, or with the command that records a trace for it. */
final class ViewerSection {
    private static final Pattern STEP = Pattern.compile("(\\*? {0,10})(\\d+)( .*)");

    private ViewerSection() {}

    static void write(PageFrame frame, SavedRun run, PackedTrace trace, List<String> keySteps) {
        if (trace.blocks().isEmpty()) {
            Markup page = frame.folded("viewer", "Trace viewer");
            trace.notices().forEach(notice -> Section.note(page, notice));
            if (trace.notices().isEmpty()) {
                Section.note(page, "This run has no trace: no check failed, and --trace was not set.");
            }
            Section.note(
                    page,
                    "To see every event and message here, open this directory with orrery view, or run the seed again with --trace.");
            Section.command(page, "Trace", VerdictSection.reproduce(run) + " --trace");
        } else {
            boolean hasFailed = run.result().checks().stream().anyMatch(check -> check.verdict() == Verdict.FAIL);
            Markup page = hasFailed ? frame.lead("viewer", "Trace viewer") : frame.section("viewer", "Trace viewer");
            if (!keySteps.isEmpty()) {
                writeKeySteps(page, keySteps);
            }
            if (hasFailed && run.insight().log().isEmpty() && !KeyStepsFile.hasSuspects(keySteps)) {
                Section.note(page, "To look for the faulty step, use the Explain command above.");
            }
            page.raw(PageResources.viewer());
            page.open("noscript").element("p", "The viewer needs JavaScript.").close();
            trace.notices().forEach(notice -> Section.note(page, notice));
        }
    }

    /** Writes the lines, with a link to the viewer in each line that starts a step. */
    private static void writeKeySteps(Markup page, List<String> lines) {
        page.open("details", "class", "key-steps", "open", "open")
                .element(
                        "summary",
                        KeyStepsFile.hasSuspects(lines) ? "Suspect steps (press S) and key steps" : "Key steps")
                .open("pre");
        for (String line : lines) {
            Matcher step = STEP.matcher(line);
            if (step.matches()) {
                String kind = line.startsWith(KeyStepsFile.SUSPECT) ? "suspect" : "step";
                page.text(step.group(1))
                        .element("a", step.group(2), "class", kind, "href", "#step=" + step.group(2))
                        .text(step.group(3) + "\n");
            } else {
                page.text(line + "\n");
            }
        }
        page.close().close();
    }
}
