package dev.orrery.reports.page;

import dev.orrery.reports.text.Markup;
import dev.orrery.reports.trace.PackedTrace;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.folder.SavedRun;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;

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
    public static void write(SavedRun run, PackedTrace trace, Writer out) throws IOException {
        String script = PageResources.script();
        String title =
                RunWording.mark(run.result()) + " " + run.result().source().scenario();
        Markup page = Section.document(title, policy(script), PageResources.style());
        VerdictSection.write(page, run, !trace.blocks().isEmpty());
        // The balance of a ring comes first, unless a failure needs an explanation.
        boolean passed = run.result().checks().stream().noneMatch(check -> check.verdict() == Verdict.FAIL);
        if (passed) {
            BalanceSection.write(page, run.result());
        }
        LockSection.write(page, run.result());
        ChecksSection.write(page, run);
        LogSection.write(page, run);
        InsightSection.write(page, run);
        if (!passed) {
            BalanceSection.write(page, run.result());
        }
        GoalsSection.write(page, run);
        TimelineSection.write(page, run);
        if (run.result().hasLoad()) {
            LoadSection.write(page, run);
        }
        BreakdownSection.write(page, run.result());
        SystemSection.write(page, run);
        MessagesSection.write(page, run);
        ViewerSection.write(page, run, trace);
        ScenarioSection.write(page, run);
        FaultsSection.write(page, run);
        MetricsSection.write(page, run);
        NoticesSection.write(page, run);
        OriginSection.write(page, run);
        page.close().line();
        if (!trace.blocks().isEmpty()) {
            page.data("application/json", ViewerIndex.of(run, trace), "id", "trace-index");
            for (PackedTrace.Packed block : trace.blocks()) {
                out.write(
                        page.data("text/plain", block.text(), "class", "trace").take());
            }
        }
        out.write(page.script(script).close().line().close().line().toString());
    }

    /** Returns a content security policy that allows no external content and only this script. */
    private static String policy(String script) {
        byte[] hash =
                HexFormat.of().parseHex(Subject.hash(Markup.scriptText(script).getBytes(StandardCharsets.UTF_8)));
        return "default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-"
                + Base64.getEncoder().encodeToString(hash) + "'";
    }
}
