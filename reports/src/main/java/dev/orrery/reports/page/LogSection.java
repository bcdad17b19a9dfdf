package dev.orrery.reports.page;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.LogExcerpt;
import dev.orrery.scenarios.run.NodeLog;
import java.util.List;

/** The section with the merged log of faults and program output. */
final class LogSection {
    private static final int MAX_LINES = 2_000;

    private LogSection() {}

    static void write(PageFrame frame, SavedRun run) {
        List<NodeLog.Line> log = run.insight().log();
        if (log.isEmpty()) {
            return;
        }
        Markup page = run.result().outcome().verdict() == Verdict.PASS
                ? frame.section("program-log", "Log")
                : frame.lead("program-log", "Log");
        if (run.result().outcome().verdict() != Verdict.PASS) {
            Section.copyable(page, "log-excerpt", "the excerpt of the log", String.join("\n", LogExcerpt.of(log)));
        }
        page.open("details")
                .element(
                        "summary",
                        log.size() > MAX_LINES
                                ? "The last " + Format.count(MAX_LINES, "line") + " (nodes.log has all)"
                                : "All " + Format.count(log.size(), "line"));
        Section.copyable(
                page,
                "log-lines",
                "the log",
                NodeLog.text(log.subList(Math.max(0, log.size() - MAX_LINES), log.size())));
        page.close();
    }
}
