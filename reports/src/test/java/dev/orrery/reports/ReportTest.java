package dev.orrery.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.sim.history.History;
import dev.orrery.sim.random.RandomStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** Tests of the page of a run. Each page is also parsed as XML. */
final class ReportTest {
    private static final String HOSTILE = "</script><script>alert(1)</script>\"'&\u0007";

    @TempDir
    private Path folder;

    private final SampleRun run = SampleRun.small();

    @Test
    void sectionsAreInOrder() throws Exception {
        run.notices.add("1 200 changes of role are left out.");

        assertEquals(
                List.of(
                        "verdict",
                        "navigation",
                        "goals",
                        "load",
                        "checks",
                        "viewer",
                        "notices",
                        "faults",
                        "messages",
                        "metrics",
                        "scenario",
                        "origin"),
                ids(written()));
    }

    @Test
    void sameFolderGivesTheSameBytes() throws Exception {
        String first = page();

        assertEquals(first, page());
    }

    @Test
    void noTemporaryFilesRemain() throws Exception {
        page();

        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(
                    List.of(".orrery-files", "history.edn", "report.html", "result.json", "scenario.yaml"),
                    files.map(file -> file.getFileName().toString()).sorted().toList());
        }
    }

    @Test
    void folderWithoutARunIsNotChanged() throws IOException {
        Files.writeString(folder.resolve("report.html"), "previous page");

        assertThrows(RunFolderException.class, () -> Report.writePage(folder));

        assertEquals("previous page", Files.readString(folder.resolve("report.html")));
    }

    @Test
    void passingRunShowsItsVerdictAndCommand() throws Exception {
        String page = page();

        assertContains(page, "<p class=\"headline\">Passed 4 checks.</p>");
        assertContains(page, "class=\"command\">orrery run raft-leader-isolated --seed 0x2A</pre>");
        assertContains(page, "<title>✓ raft-leader-isolated · Orrery</title>");
    }

    @Test
    void outageStandsBesideTheVerdict() throws Exception {
        run.outages =
                "{\"from\":10000000000,\"to\":20100000000,\"scope\":\"\",\"faults\":[\"f1\"],\"reason\":\"\",\"end\":\"7ms after n4 became leader\"}";

        String page = page();

        assertContains(page, "Passed 4 checks, unavailable 10.1s.");
        assertContains(page, ">7ms after n4 became leader</td>");
        assertContains(page, "unavailable from 10s to 20.1s. It ended 7ms after n4 became leader");
    }

    @Test
    void leadersAtTheSameTimeAreMarkedIfTheyLeadOneGroup() throws Exception {
        assertFalse(page().contains("two nodes claim to be leader"));
        run.notices.add("n2 and n4 both called themselves leader for 9.11s, starting at 15.9s");

        String page = page();

        assertContains(
                page, "<p class=\"note\">With two leaders, n2 and n4 overlapped for 9.11s, starting at 15.9s.</p>");
        assertContains(page, "two nodes claim to be leader");
    }

    @Test
    void violationIsShownWithItsReasonAndTime() throws Exception {
        breakElectionSafety();

        String page = page();

        assertContains(page, "<p class=\"headline\">election-safety failed.</p>");
        assertContains(page, "<p>n3 and n4 both lead term 3</p>");
        assertContains(page, ">orrery shrink raft-leader-isolated --seed 0x2A</pre>");
        assertContains(page, ">orrery explain raft-leader-isolated --seed 0x2A</pre>");
        assertContains(page, "at 15.3s, event 4,812");
        assertContains(page, "✗ election-safety violated at 15.250s");
    }

    @Test
    void timeBeforeAViolationIsShownInDetail() throws Exception {
        breakElectionSafety();

        assertContains(page(), "The last 5s before the violation");
    }

    @Test
    void expectedViolationIsNamedAsExpected() throws Exception {
        breakElectionSafety();
        run.expect = "election-safety";
        run.words = "";

        assertContains(page(), "<p class=\"headline\">election-safety failed, as the scenario expects.</p>");
        assertContains(page(), "<title>✓ raft-leader-isolated · Orrery</title>");
    }

    @Test
    void unexpectedPassIsNamedAsUnexpected() throws Exception {
        run.expect = "election-safety";
        run.words = "election-safety was expected to fail, and held";

        assertContains(page(), "<p class=\"headline\">election-safety was expected to fail, and held.</p>");
    }

    @Test
    void thresholdWithoutMeasurementsIsUnknown() throws Exception {
        run.verdict = "inconclusive";
        run.threshold = "inconclusive";
        run.words = "op-latency.p99 is inconclusive";

        assertContains(page(), "<span class=\"badge inconclusive\"><span aria-hidden=\"true\">?</span> unknown</span>");
        assertContains(page(), "<p class=\"headline\">op-latency.p99 is inconclusive.</p>");
    }

    @Test
    void operationsOfAFailedCheckAreDrawn() throws Exception {
        run.verdict = "fail";
        run.checks.add(
                SampleRun.check("register", "fail", "c1 read what nobody wrote", "null", "null", "[3,1,999999]"));

        String page = page();

        assertContains(page, "<code>register</code></h3>");
        assertContains(page, "<title>operation 3: ");
    }

    @Test
    void linearizabilityViolationIsDrawnWithTheExpectedResult() throws Exception {
        run.verdict = "fail";
        String check = SampleRun.check("linearizable", "fail", "key 0: no order\n#1 and so on", "null", "5", "[2,0,1]");
        run.checks.add(check.substring(0, check.lastIndexOf('}')) + """
                , "explanation": {"anomaly": "stale-read", "sentence": "s", "object": "key 0", "operations": [0, 1, 2],
                 "pending": [], "stuck": 2, "prefix": [1, 0], "state": "7", "attempts": [
                  {"order": [1, 0], "states": ["6", "7"], "state": "7",
                   "refusals": [{"operation": 2, "why": "should have returned 7, not 6"}]},
                  {"order": [0], "states": ["8"], "state": "8",
                   "refusals": [{"operation": 1, "why": "should have returned 8, not 6"}]}]}}""");

        String page = page();

        assertContains(page, "✗ should have returned 7, not 6</text>");
        assertContains(page, ">state: 6</text>");
        assertContains(page, "the state is 8: ");
        assertContains(page, "<p>key 0: no order</p>");
    }

    @Test
    void plotsOfTheSystemAreDrawn() throws Exception {
        run.exhibits.add("""
                {"kind":"bars","name":"keys","title":"Keys on each server","unit":"keys","things":["n1","n2"],
                "groups":[{"name":"keys","values":[40,null]}],"expected":{"why":"theory","value":38.5,"low":30,"high":50}}""");
        run.exhibits.add("""
                {"kind":"curves","name":"behind","title":"Keys behind","unit":"keys",
                "curves":[{"name":"keys","points":[[0,0],[5000000000,7]]}]}""");
        run.exhibits.add("""
                {"kind":"heat-map","name":"load","title":"Load over time","unit":"requests","times":[0,30000000000],
                "rows":[{"name":"n1","values":[3,-1]}]}""");
        run.exhibits.add("""
                {"kind":"circles","name":"ring","title":"The ring","circles":[{"title":"before",
                "arcs":[{"to":0.25,"owner":"n1","changed":false},{"to":1,"owner":"n2","changed":true}]}]}""");
        run.exhibits.add("""
                {"kind":"table","name":"waits","title":"Waits","columns":["Client","Waited#"],"rows":[{"cells":["c1","12ms"]}]}""");
        String page = page();
        parse(page);
        assertContains(page, "<td>c1</td><td class=\"number\">12ms</td>");
        assertContains(page, "n1, keys: 40 keys");
        assertContains(page, ">–</text>");
        assertContains(page, "Keys behind");
        assertContains(page, "n1: 0.1 requests per second");
        assertContains(page, "n2: 75 % of the ring, moves");
    }

    @Test
    void interruptedRunShowsItsLastTime() throws Exception {
        run.interrupted = true;

        assertContains(page(), "The run was interrupted after 1m of virtual time");
    }

    @Test
    void runWithoutOperationsHasAPage() throws Exception {
        run.operations = 0;

        assertContains(page(), "No operation completed, so there is no chart.");
    }

    @Test
    void emptyRunHasAPage() throws Exception {
        run.operations = 0;
        run.nodes = 0;
        run.length = 0;
        run.checks.clear();
        run.withoutFaults();

        String page = page();

        assertContains(page, "No checks ran.");
        assertContains(page, "The system has no nodes.");
        assertContains(page, "No fault was executed.");
    }

    @Test
    void runsWithOneAndWithAHundredNodesHaveAPage() throws Exception {
        run.withoutFaults();
        run.nodes = 1;
        assertContains(page(), ">n1</text>");

        run.nodes = 100;
        assertContains(page(), "100 nodes");
    }

    @Test
    void pageOfAHundredThousandOperationsIsSmall() throws Exception {
        run.writeTo(folder);
        RandomStream random = new RandomStream(7);
        History history = new History();
        for (int i = 0; i < 100_000; i++) {
            long at = i * 600_000L;
            history.ok(history.invoke(0, "read", null, null, at, at), 1L, at + random.below(599_999));
        }

        SavedRun small = SavedRun.read(folder);
        SavedRun large =
                new SavedRun(small.result(), small.reproduce(), history, small.scenario(), small.insight(), List.of());
        String page = Files.readString(Report.writePage(folder, large));

        assertTrue(page.length() < 1_500_000, "a page of " + page.length() + " characters");
    }

    @Test
    void pageWithManyFaultsIsSmallAndNamesTheirNumber() throws Exception {
        for (int i = 7; i < 1000; i++) {
            long at = (i % 60) * SampleRun.SECOND;
            run.moreFaults.add(SampleRun.fault("f" + i, at, at + 5 * SampleRun.SECOND, "loss", "", "a tenth is lost"));
        }

        String page = page();

        assertContains(page, "Showing the first 200 of 999 faults.");
        assertContains(page, "more faults not shown");
        assertTrue(page.length() < 1_500_000, "a page of " + page.length() + " characters");
    }

    @Test
    void textOfARunIsEscaped() throws Exception {
        run.name = HOSTILE;
        run.description = HOSTILE;
        run.notices.add(HOSTILE);
        run.scenarioText = HOSTILE;
        run.verdict = "fail";
        run.checks.add(SampleRun.check(HOSTILE, "fail", HOSTILE, "1", "5", "[0]"));
        run.moreFaults.add(SampleRun.fault("f7", 1, 2L, HOSTILE, "\"n1\"", HOSTILE));

        Document page = written();

        NodeList scripts = page.getElementsByTagName("script");
        assertEquals(1, scripts.getLength());
        assertTrue(scripts.item(0).getTextContent().contains("\"use strict\""));
        assertFalse(page().contains("<script>alert"));
    }

    @Test
    void pageHasNoExternalContent() throws Exception {
        String page = page().replace("http://www.w3.org/", "");

        assertFalse(page.contains("http:") || page.contains("https:") || page.contains("src="), "a link to elsewhere");
        assertContains(
                page,
                "content=\"default-src &#39;none&#39;; style-src &#39;unsafe-inline&#39;; script-src &#39;sha256-");
    }

    private void breakElectionSafety() {
        run.verdict = "fail";
        run.words = "election-safety failed";
        run.checks.set(
                0,
                SampleRun.check("election-safety", "fail", "n3 and n4 both lead term 3", "4812", "15250000000", "[]"));
    }

    private String page() throws Exception {
        run.writeTo(folder);
        String page = Files.readString(Report.writePage(folder));
        parse(page);
        return page;
    }

    private Document written() throws Exception {
        return parse(page());
    }

    private static Document parse(String page) throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(page)));
    }

    /** Returns the names of the sections in their order. */
    private static List<String> ids(Document page) {
        NodeList parts = page.getElementsByTagName("main").item(0).getChildNodes();
        return IntStream.range(0, parts.getLength())
                .mapToObj(parts::item)
                .filter(Element.class::isInstance)
                .map(part -> ((Element) part).getAttribute("id"))
                .toList();
    }

    private static void assertContains(String page, String part) {
        assertTrue(page.contains(part), () -> "the page lacks " + part);
    }
}
