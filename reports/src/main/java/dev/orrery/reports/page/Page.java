package dev.orrery.reports.page;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.trace.PackedTrace;
import dev.orrery.scenarios.output.SavedRun;
import java.io.IOException;
import java.io.Writer;
import java.util.List;

/**
 * The report of one run as an HTML page. The same run always gives the same text. A content security policy forbids the browser
 * to load anything and to run any script but the page's own, so no name in a scenario can inject code.
 */
public final class Page {
    private Page() {}

    /**
     * Writes the page as an HTML document that is well-formed XML too.
     *
     * @param out the target; the page is written in parts, since a long trace makes it long
     */
    public static void write(SavedRun run, PackedTrace trace, List<String> keySteps, Writer out) throws IOException {
        String script = PageResources.script();
        PageFrame frame = new PageFrame(
                "Run with seed " + run.result().source().seed().brief(),
                run.result().source().scenario());
        VerdictSection.write(frame, run, !trace.blocks().isEmpty());
        TimelineSection.write(frame, run.result());
        ChecksSection.write(frame, run);
        ImpactSection.write(frame, run.result(), !trace.blocks().isEmpty());
        LogSection.write(frame, run);
        InsightSection.write(frame, run);
        BalanceSection.write(frame, run.result());
        LockSection.write(frame, run.result());
        GoalsSection.write(frame, run);
        if (run.result().hasLoad()) {
            LoadSection.write(frame, run);
        }
        BreakdownSection.write(frame, run.result());
        SystemSection.write(frame, run);
        ViewerSection.write(frame, run, trace, keySteps);
        if (!run.notices().isEmpty()) {
            frame.folded("notices", Format.count(run.notices().size(), "notice"));
            frame.list(run.notices().stream());
        }
        FaultsSection.write(frame, run);
        MessagesSection.write(frame, run);
        MetricsSection.write(frame, run);
        if (!run.scenario().isBlank()) {
            Section.copyable(
                    frame.folded("scenario", "Scenario"),
                    "scenario-text",
                    "the scenario",
                    run.scenario().stripTrailing());
        }
        OriginSection.write(frame, run);
        Markup page = frame.body(script, PageResources.style());
        out.write(page.take());
        if (!trace.blocks().isEmpty()) {
            page.data("application/json", ViewerIndex.of(run, trace), "id", "trace-index");
            for (PackedTrace.Packed block : trace.blocks()) {
                out.write(
                        page.data("text/plain", block.text(), "class", "trace").take());
            }
        }
        out.write(page.script(script).close().line().close().line().toString());
    }
}
