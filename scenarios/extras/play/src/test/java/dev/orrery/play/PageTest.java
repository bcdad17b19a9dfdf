package dev.orrery.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.play.engine.PlayEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Each kind of click on the page changes the future and the scenario, and leaves the past as it was. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("browser")
class PageTest {
    /** In this scenario n2 leads from 0.77 s on. */
    private static final String SCENARIO = """
        name: five-servers
        system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms}}
        seed: 7
        duration: 6s
        network: {latency: 20ms..60ms}
        workload: {name: register, clients: 2, rate: 8/s}
        """;

    private static final String NOW = "2e9";

    @TempDir
    private static Path folder;

    private PageInBrowser page;

    @BeforeAll
    void open() throws IOException {
        page = PageInBrowser.open(folder, SCENARIO);
    }

    @AfterAll
    void close() {
        if (page != null) {
            page.close();
        }
    }

    @BeforeEach
    void begin() {
        page.value("play.play(false); play.load({ scenario: " + new JsonMapper().writeValueAsString(SCENARIO) + ", at: "
                + NOW + " })");
    }

    @AfterEach
    void nothingWentWrong() {
        assertEquals("", page.text("byId('problem').textContent"));
        assertEquals(List.of(), page.browser().complaints());
    }

    /** Asserts that the run has changed from now on, and not before. */
    private void assertChangedFromNow() {
        double parting = page.value("play.lanes.parting.at").asDouble();
        assertTrue(parting >= Double.parseDouble(NOW) - 1e8, "the runs part at " + parting);
    }

    @ParameterizedTest
    @CsvSource({
        "kill, n2, 'kill: {target: {nodes: [n2]}, restart-after: 2s}'",
        "pause, n2, 'pause: {target: {nodes: [n2]}}'",
        "cut, n2, 'partition: {target: {nodes: [n2]}}'",
        "slow, n2, 'slow: {target: {nodes: [n2]}, factor: 50, cost: 1ms}'",
        "lead, n4, 'transfer-leadership: {target: {nodes: [n4]}}'",
        "expire, n4, 'timeout: {target: {nodes: [n4]}, timer: election}'",
    })
    void clickOnServerChangesTheFuture(String action, String server, String fault) {
        page.click("[data-node=" + server + "] .body");
        page.change(() -> page.click("#act-" + action));
        assertTrue(page.text("play.run.scenario").contains(fault), () -> page.text("play.run.scenario"));
        assertChangedFromNow();
    }

    @Test
    void clockJumpsAhead() {
        page.click("[data-node=n2] .body");
        page.change(() -> page.click("#act-clock"));
        assertTrue(page.text("play.run.scenario").contains("clock-jump: {target: {nodes: [n2]}, by: 10s}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost: true", "after: 1", "again: "})
    void clickOnMessageChangesItsFate(String fate) {
        page.press("m");
        int button = List.of("lost: true", "after: 1", "again: ").indexOf(fate) + 1;
        page.change(() -> page.click("#message-actions button:nth-child(" + button + ")"));
        assertTrue(page.text("play.run.scenario").contains(fate), () -> page.text("play.run.scenario"));
        assertChangedFromNow();
    }

    @Test
    void clientIsAskedForAnOperation() {
        page.click("[data-node=c2] .body");
        page.value("byId('function').value = 'write'; byId('function').dispatchEvent(new Event('change'))");
        page.change(() -> page.click("#request button"));
        String planned = "operations: [{client: c2, f: write, key: 3, value: 7, at: 2s}]";
        assertTrue(page.text("play.run.scenario").contains(planned), () -> page.text("play.run.scenario"));
        assertChangedFromNow();
        assertTrue(page.value(
                        "play.run.events.some(event => event.k === 'op.ok' && event.n === 'c2' && event.f === 'write' && event.key === 3)")
                .asBoolean());
    }

    @Test
    void keyboardAloneAsksAClientForAnOperation() {
        page.press("o");
        page.change(() -> page.press("Enter"));
        assertTrue(page.text("play.run.scenario").contains("operations: [{client: c1, f: read, key: 3, at: 2s}]"));
        assertEquals("play", page.text("document.activeElement.id"));
    }

    @Test
    void invalidArgumentIsReportedAndChangesNothing() {
        page.click("[data-node=c2] .body");
        page.value("byId('key').value = 'x'");
        page.click("#request button");
        page.await("!byId('problem').hidden");
        assertTrue(page.text("byId('problem').textContent").contains("'key' of 'read' must have the same form as 3"));
        assertEquals(0, page.value("play.changes.length").asInt());
        page.value("play.report('')");
    }

    @Test
    void browserWithoutWebAssemblyGcUsesTheFileBesideThePage() {
        String digest = page.text("play.run.result.digest");
        page.go("?javascript");
        assertEquals(digest, page.text("play.run.result.digest"));
        assertFalse(page.value("byId('slow').hidden").asBoolean());
        page.go("");
    }

    @Test
    void lineBetweenServersCutsTheNetwork() {
        page.value("window.point = (type, x) => { const svg = byId('cluster'), box = svg.getBoundingClientRect();"
                + " const at = { clientX: box.x + x * box.width, clientY: box.y + 0.6 * box.height };"
                + " svg.dispatchEvent(new PointerEvent(type, { ...at, bubbles: true })); }");
        String line = "point('pointerdown', 0.02); point('pointermove', 0.98); point('pointerup', 0.98)";
        page.change(() -> page.value(line));
        assertTrue(page.text("play.run.scenario").contains("groups: [[n3, n4]]"), () -> page.text("play.run.scenario"));
    }

    @Test
    void changesCanBeTakenBack() {
        String before = page.text("play.run.result.digest");
        page.press("2");
        page.change(() -> page.press("k"));
        page.change(() -> page.press("p"));
        page.change(() -> page.click("#changes li:first-child .undo"));
        assertEquals(1, page.value("play.changes.length").asInt());
        page.change(() -> page.press("z"));
        assertEquals(before, page.text("play.run.result.digest"));
    }

    @Test
    void seedAndPlantedBugAreChanges() {
        page.change(() -> page.press("n"));
        assertTrue(page.text("play.run.scenario").contains("seed: 0x8"));
        page.change(() -> page.value("byId('bug').value = 'R01'; byId('bug').dispatchEvent(new Event('change'))"));
        assertTrue(page.text("play.run.scenario").contains("mutant: R01"));
    }

    @Test
    void savedScenarioMakesTheSameRun() {
        page.press("2");
        page.change(() -> page.press("k"));
        String summary = PlayEngine.summary(page.text("play.run.scenario"), page.text("play.run.result.seed"), false);
        assertTrue(summary.contains(page.text("play.run.result.digest")), summary.substring(0, 900));
    }

    @Test
    void linkOpensTheSameGame() {
        page.press("2");
        page.change(() -> page.press("k"));
        String digest = page.text("play.run.result.digest");
        String link = page.text("toLink(play.game())");
        page.go(link.substring(link.indexOf('#')));
        assertEquals(digest, page.text("play.run.result.digest"));
        assertEquals(1, page.value("play.changes.length").asInt());
        page.go("");
    }

    @Test
    void invalidScenarioIsReportedWithItsPlace() {
        page.click("[data-do=edit]");
        page.value("byId('editor').value = 'name: x\\nsystem: {name: raft-kv, nodes: 0}\\nworkload: {name: register}'");
        page.click("[data-do=apply]");
        page.await("!byId('problem').hidden");
        assertTrue(page.text("byId('problem').textContent").contains("scenario:2:"));
        page.click("[data-do=cancel]");
        assertEquals("five-servers", page.text("play.run.result.scenario"));
    }

    @Test
    void brokenCheckIsGreenUntilTheEventThatBreaksIt() {
        page.value("play.lessons.begin('votes-without-logs')");
        page.value("play.lessons.solve()");
        page.value("play.play(false)");
        page.press("Home");
        assertFalse(page.text("byId('verdict').className").contains("fail"));
        page.press("v");
        assertTrue(page.text("byId('verdict').className").contains("fail"));
        assertFalse(page.value("byId('won').hidden").asBoolean());
    }

    @Test
    void lessonUsesTheNamesOfTheArticlesAndExplainsItsGoalOnceReached() {
        assertEquals("c1", page.text("document.querySelector('[data-node=c1] .name').textContent"));
        page.value("play.lessons.begin('why-fencing')");
        assertEquals("", page.text("byId('explanation').textContent"));
        page.value("play.lessons.solve().then(() => { play.play(false); play.seek(3.4e9); play.select('n2'); })");
        assertTrue(page.text("byId('explanation').textContent").contains("an old token"));
        page.go(page.text("location.hash"));
        page.value("play.seek(3.4e9); play.select('n2')");
        String shown = page.text(
                "['.table', '#lanes', '#changes'].map(one => document.querySelector(one).textContent).join()");
        assertTrue(shown.contains("pause A for 3 s") && shown.contains("highest token"), shown);
        assertFalse(Pattern.compile("[nc][1-3]|[fF]ence").matcher(shown).find(), shown);
        page.value("play.lessons.reset()");
        page.go("");
    }

    @Test
    void faultThatLastsToTheViolationIsShownThere() {
        page.value("play.lessons.begin('stale-read').then(() => play.lessons.solve())");
        page.value("play.play(false)");
        page.press("v");
        assertEquals("isolated", troubleOf("n3"));
    }

    @Test
    void changesOfALessonSurviveAnotherLessonAndAReload() {
        page.value("play.lessons.begin('stale-read').then(() => play.lessons.solve())");
        page.value("play.lessons.begin('losing-a-leader')");
        page.value("play.lessons.begin('stale-read')");
        assertEquals(1, page.value("play.changes.length").asInt());
        page.go(page.text("location.hash"));
        assertEquals("stale-read", page.text("play.run.result.scenario"));
        assertEquals(1, page.value("play.changes.length").asInt());
        page.value("play.lessons.reset()");
        assertEquals(0, page.value("play.changes.length").asInt());
        page.go("");
    }

    @Test
    void damagedLinkIsReported() {
        page.go("#damaged");
        assertTrue(page.text("byId('problem').textContent").startsWith("The link is damaged"));
        page.go("");
    }

    @Test
    void lessonBeginsShortlyBeforeTheFirstElection() {
        page.value("play.lessons.begin('losing-a-leader').then(() => play.play(false))");
        double time = page.value("play.beginning()").asDouble();
        assertTrue(time > 0.6e9 && time < 0.64e9, "it begins at " + time);
    }

    @Test
    void tapsAddServersWhileSeveralAreSelected() {
        page.click("#several");
        page.click("[data-node=n1] .body");
        page.click("[data-node=n4] .body");
        assertEquals("n1 and n4", page.text("byId('selected').textContent"));
        page.click("#several");
    }

    @Test
    void arrowsJoinTransactionsThatWaitForEachOther() {
        page.value("play.lessons.begin('deadlock').then(() => play.lessons.solve())");
        page.value("play.play(false); play.seek(2.6e9)");
        assertEquals(
                "key 1, key 2",
                page.text(
                        "[...document.querySelectorAll('.waits text')].map(one => one.textContent).sort().join(', ')"));
    }

    @Test
    void buttonAddsAStepToATransaction() {
        assertEquals("[[append, 1, a1], [append, 2, a2]]", page.text("withStep('[[append, 1, a1]]', 'append')"));
        assertEquals("[[append, 1, a1], [r, 2, null]]", page.text("withStep('[[append, 1, a1]]', 'r')"));
    }

    /** The bug is that a restarted leader resumes its old term, so a run without a crash does not show it. */
    @Test
    void searchFindsARunThatShowsAPlantedBug() {
        page.change(() -> page.value("byId('bug').value = 'R16'; byId('bug').dispatchEvent(new Event('change'))"));
        page.change(() -> page.click("#find"));
        assertTrue(page.text("play.run.scenario").contains("mutant: R16"));
        assertEquals("fail", page.text("play.run.result.verdict"));
        assertTrue(page.value("play.paused && play.time < play.run.result.checks.find(isFailed).at")
                .asBoolean());
    }

    @Test
    void searchAddsRandomFaultsToThePresentScenario() {
        page.change(() -> page.value("byId('bug').value = 'R01'; byId('bug').dispatchEvent(new Event('change'))"));
        page.change(() -> page.click("#find"));
        assertEquals("five-servers", page.text("play.run.result.scenario"));
        assertTrue(page.text("play.run.scenario").contains("nemesis:"));
        assertEquals("leader-completeness", page.text("play.run.result.checks.find(isFailed).name"));
    }

    @Test
    void searchPassesOverARecordedSeedThatNoLongerFails() {
        page.value("window.record = play.search.finds.get('R01')");
        page.value("play.search.finds.set('R01', { name: 'campaign/raft-storm', seed: '0x0' })");
        String seed = page.text("play.search.searchKnown('R01', () => true).then(game => game.changes[0].line)");
        page.value("play.search.finds.set('R01', record)");
        assertTrue(seed.matches("seed=[1-9]\\d*"), seed);
    }

    @Test
    void searchFindsNothingWithoutABug() {
        page.click("#find");
        page.await("byId('found').textContent !== ''");
        assertTrue(page.text("byId('found').textContent").startsWith("No check failed with 20 seeds"));
        assertEquals(0, page.value("play.changes.length").asInt());
    }

    /** In this lesson, n3 and n6 are in both groups. */
    @Test
    void overlappingPartitionShowsWhichNodesReachEachOther() {
        page.value("play.lessons.begin('clocks-lie')");
        assertEquals("group 1", troubleOf("n1"));
        assertEquals("groups 1, 2", troubleOf("n3"));
        assertEquals("group 2", troubleOf("c2"));
        assertEquals(0, lines("one === 'n1' && other === 'n4'"));
        assertEquals(1, lines("one === 'n3' && other === 'n4'"));
    }

    @Test
    void partitionOfOneDirectionLeavesArrows() {
        String fault = "faults: [{partition: {target: {nodes: [n2]}, direction: to}, at: 1s}]\n";
        page.value("play.load({ scenario: " + new JsonMapper().writeValueAsString(SCENARIO + fault) + ", at: 2e9 })");
        assertEquals(4, lines("path.matches('.oneway')"));
        assertEquals("only sends", troubleOf("n2"));
    }

    /** Returns how many of the lines between nodes that fulfil a condition are drawn. */
    private int lines(String condition) {
        return page.value("play.cluster.links.filter(({ one, other, path }) => path.getAttribute('d') && " + condition
                        + ").length")
                .asInt();
    }

    private String troubleOf(String node) {
        return page.text("document.querySelector('[data-node=" + node + "] .trouble').textContent");
    }

    /** The pictures in the README are made here, as play.png and play-dark.png in the folder of the build. */
    @Test
    void leaderThatIsCutOffStillLeadsAsInTheReadme() throws IOException {
        page.value("play.lessons.begin('not-committed').then(() => play.lessons.solve())");
        page.value("play.play(false); play.seek(4.3e9); play.select('n5')");
        assertEquals("leader", page.text("document.querySelector('[data-node=n4] .role').textContent"));
        assertEquals("leader", page.text("document.querySelector('[data-node=n5] .role').textContent"));
        page.picture(Path.of("target", "play.png"), false);
        page.picture(Path.of("target", "play-dark.png"), true);
        page.browser().call("Emulation.setEmulatedMedia", Map.of("features", List.of()));
    }

    @Test
    void nothingMovesByItselfForReadersWhoWantLessMotion() {
        Map<String, String> calm = Map.of("name", "prefers-reduced-motion", "value", "reduce");
        page.browser().call("Emulation.setEmulatedMedia", Map.of("features", List.of(calm)));
        page.value("play.lessons.begin('losing-a-leader').then(() => play.lessons.solve())");
        assertTrue(page.value("play.paused").asBoolean());
        page.browser().call("Emulation.setEmulatedMedia", Map.of("features", List.of()));
        page.value("play.lessons.begin('losing-a-leader')");
        assertFalse(page.value("play.paused").asBoolean());
        page.value("play.play(false)");
    }

    @Test
    void phoneNeedsNoSidewaysScrolling() {
        Map<String, Object> phone = Map.of("width", 360, "height", 740, "deviceScaleFactor", 2, "mobile", true);
        page.browser().call("Emulation.setDeviceMetricsOverride", phone);
        assertEquals(360, page.value("document.documentElement.scrollWidth").asInt());
        Map<String, Object> desktop = Map.of("width", 1400, "height", 1000, "deviceScaleFactor", 1, "mobile", false);
        page.browser().call("Emulation.setDeviceMetricsOverride", desktop);
    }
}
