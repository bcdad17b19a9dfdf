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
        page.change(() -> page.press("p"));
        page.change(() -> page.press("c"));
        page.change(() -> page.click("#changes li:first-child .undo"));
        assertEquals(1, page.value("play.changes.length").asInt());
        page.change(() -> page.press("z"));
        assertEquals(2, page.value("play.changes.length").asInt());
        page.change(() -> page.click("#reset"));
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
    void errorInTheBrowserMasksSecretsAsOnTheJvm() {
        String invalid = "{name: x, environment: {A: first-secret, B: second-secret}}";

        assertEquals(PlayEngine.run(invalid, ""), page.engine("run", invalid, ""));
    }

    @Test
    void brokenCheckIsGreenUntilTheEventThatBreaksIt() {
        page.value("play.lessons.begin('votes-without-logs')");
        page.value("play.lessons.solve()");
        page.value("play.play(false)");
        page.press("Home");
        assertEquals(
                0,
                page.value("document.querySelectorAll('#checks .fail').length").asInt());
        page.press("v");
        assertEquals("✗leader-completeness", page.text("document.querySelector('#checks .fail').textContent"));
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

    @Test
    void searchAddsRandomFaultsToThePresentScenario() {
        // With this timeout, one of the seeds that the search tries reveals the bug.
        load(SCENARIO.replace("rate: 8/s", "rate: 8/s, timeout: 1s"));
        page.change(() -> page.value("byId('bug').value = 'R01'; byId('bug').dispatchEvent(new Event('change'))"));
        page.change(() -> page.click("#find"));
        assertEquals("five-servers", page.text("play.run.result.scenario"));
        assertTrue(page.text("play.run.scenario").contains("nemesis:"));
        assertEquals("leader-completeness", page.text("play.run.result.checks.find(isFailed).name"));
        assertTrue(page.value("play.paused && play.time < play.run.result.checks.find(isFailed).at")
                .asBoolean());

        page.change(() -> page.click("#undo"));
        assertEquals("system.options.mutant=R01", page.text("linesOf(play.changes)"));
    }

    @Test
    void searchFindsNothingWithoutABug() {
        page.click("#find");
        page.await("byId('found').textContent !== ''");
        assertTrue(page.text("byId('found').textContent").startsWith("No check failed with 20 seeds"));
        assertEquals(0, page.value("play.changes.length").asInt());
    }

    @Test
    void searchFindsNoFailureOfFencing() {
        page.value("play.lessons.reset('why-fencing').then(() => play.search.toggle())");

        assertEquals("why-fencing", page.text("play.run.result.scenario"));
        assertEquals(0, page.value("play.changes.length").asInt());
        assertTrue(page.text("byId('found').textContent").startsWith("No check failed"));
    }

    @Test
    void badgeIncludesTheThresholds() {
        load(SCENARIO + "warm-up: 1500ms\nthresholds: {unavailable: \"< 1s\"}\n");
        assertEquals("badge pass", page.text("byId('verdict').className"));
        assertTrue(page.value("byId('goal').hidden && byId('broken').hidden").asBoolean());

        page.change(() -> page.value("play.act('kill', ['n1', 'n2', 'n3'])"));
        assertEquals("badge fail", page.text("byId('verdict').className"));
        assertTrue(page.text("byId('broken').textContent").startsWith("unavailable < 1s"));
    }

    @Test
    void bannerHasTheViolationOfTheRunThatIsShown() {
        page.value("play.lessons.reset('stale-read')");
        for (String[] each : new String[][] {{"2e9", "3.27 s"}, {"1e9", "2.24 s"}}) {
            page.value("play.play(false); play.seek(0); play.replace([serverChange('cut', ['n3'], " + each[0]
                    + ", { length: '5s' })])");
            assertTrue(
                    page.text("byId('broken').textContent").contains(each[1]),
                    () -> page.text("byId('broken').textContent"));
        }
        page.value("play.lessons.reset()");
    }

    @Test
    void solutionOfEachLessonIsExplained() {
        for (var name : page.value("play.lessons.all.slice(1).map(lesson => lesson.name)")) {
            page.value("play.lessons.reset(" + name + ").then(() => play.lessons.solve())");
            assertTrue(isExplained(), name::toString);
            page.value("play.lessons.reset()");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "losing-a-leader, lead, n4, 2e9, ''",
        "no-majority, cut, c1 c2, 2e9, ''",
        "clocks-lie, wipe, n3, 1e9, 500ms"
    })
    void goalThatWasReachedInAnotherWayIsNotExplained(
            String lesson, String action, String nodes, String time, String length) {
        page.value("play.lessons.reset('" + lesson + "').then(() => play.replace([serverChange('" + action + "', '"
                + nodes + "'.split(' '), " + time + ", { length: '" + length + "' })]))");

        assertFalse(page.value("byId('won').hidden").asBoolean());
        assertFalse(isExplained());
        page.value("play.lessons.reset()");
    }

    private boolean isExplained() {
        return page.value("byId('explanation').textContent.includes(play.lessons.current.explanation)")
                .asBoolean();
    }

    @Test
    void editedLessonCanBeResetAndTheResetUndone() {
        page.value("play.lessons.reset('deadlock')");
        edit("duration: 8s", "duration: 7s");
        page.change(() -> page.click("[data-do=apply]"));
        page.change(() -> page.click("#reset"));
        assertEquals(8e9, page.value("play.run.end").asDouble());

        page.change(() -> page.value("history.back()"));
        assertEquals(7e9, page.value("play.run.end").asDouble());
        page.value("play.lessons.reset()");
    }

    @Test
    void anotherLessonClosesTheEditorAndBackRestoresItsText() {
        edit("duration: 6s", "duration: 5s");
        page.value("play.lessons.reset('deadlock')");
        assertTrue(page.value("byId('editor').hidden").asBoolean());

        page.change(() -> page.value("history.back()"));
        page.click("[data-do=edit]");
        assertTrue(page.text("byId('editor').value").contains("duration: 5s"));
        page.click("[data-do=cancel]");
    }

    @Test
    void textInTheEditorAndALaterChangeBothApply() {
        edit("duration: 6s", "duration: 5s");
        page.change(() -> page.click("[data-do=seed]"));

        page.click("[data-do=edit]");
        page.change(() -> page.click("[data-do=apply]"));
        assertEquals(5e9, page.value("play.facts.duration").asDouble());
        assertEquals("seed=8", page.text("linesOf(play.changes)"));
    }

    @Test
    void goalOfAnInconclusiveRunShowsTheReason() {
        page.value(
                "play.lessons.reset('no-majority').then(() => play.replace([serverChange('kill', play.run.servers, 1e6, {})]))");

        assertEquals("? inconclusive", page.text("byId('verdict').textContent"));
        assertFalse(page.value("byId('broken').hidden").asBoolean());
    }

    @Test
    void longRunCanBeCancelled() {
        edit("duration: 6s", "duration: 100h");
        page.click("[data-do=apply]");
        page.await("document.body.classList.contains('busy')");
        page.click("[data-do=stop]");
        page.await("!document.body.classList.contains('busy')");
        page.click("[data-do=cancel]");

        page.change(() -> page.press("n"));
        assertEquals(6e9, page.value("play.facts.duration").asDouble());
    }

    private void edit(String text, String replacement) {
        page.click("[data-do=edit]");
        page.value("byId('editor').value = byId('editor').value.replace('" + text + "', '" + replacement
                + "'); byId('editor').dispatchEvent(new Event('input'))");
    }

    private void load(String scenario) {
        page.value("play.load({ scenario: " + new JsonMapper().writeValueAsString(scenario) + ", at: " + NOW + " })");
    }

    @Test
    void laterActionsOnAMessageTakeEffect() {
        page.press("m");
        page.change(() -> page.press("h"));
        page.change(() -> page.press("h"));
        assertEquals(
                2,
                page.value("Math.floor((play.message.fates[0].at - play.message.at) / 1e9)")
                        .asInt());
        page.change(() -> page.press("d"));

        assertTrue(page.value("play.message.fates[0].lost").asBoolean());
        assertEquals(
                "[3,0]",
                page.value("['li', 'em'].map(name => byId('changes').querySelectorAll(name).length)")
                        .toString());
    }

    @ParameterizedTest
    @CsvSource({"'heal: {at: 3s, converge-within: 2s}', 3e9, 3.001e9", "'', 5.99e9, 6e9"})
    void faultThatIsTooLateIsDisabled(String heal, String early, String late) {
        load(SCENARIO + heal);
        page.value("play.select('n1'); play.seek(" + late + ")");
        assertTrue(page.value("byId('act-kill').disabled").asBoolean());

        page.value("play.seek(" + early + ")");
        page.change(() -> page.click("#act-kill"));
    }

    @Test
    void changeThatTheScenarioRejectsIsAPlainSentence() {
        load(SCENARIO + "heal: {at: 3s, converge-within: 2s}");
        page.value("play.replace([serverChange('kill', ['n1'], 4e9, {})])");

        assertEquals(
                "This change is not possible: 4s is after the heal, which is at 3s.",
                page.text("byId('problem').textContent"));
        page.value("play.report('')");
    }

    @Test
    void faultAfterTheEndOfTheRunMakesItInconclusive() {
        page.value("play.replace([serverChange('kill', ['n1'], 7e9, {})])");

        assertEquals("? inconclusive", page.text("byId('verdict').textContent"));
        assertEquals("the run ends before this change", page.text("byId('changes').querySelector('em').textContent"));
    }

    @Test
    void requestAfterTheDurationIsDisabledWhileTheRunContinues() {
        page.value("play.select('c1'); play.seek(5.999e9)");
        assertFalse(page.value("byId('send').disabled").asBoolean());

        page.value("play.seek(6e9); play.request()");
        assertEquals(6.032e9, page.value("play.run.end").asDouble());
        assertTrue(page.value("byId('send').disabled").asBoolean());
        assertEquals(
                "You cannot add a request after 6.000 s. Go back in time.", page.text("byId('problem').textContent"));
        page.value("play.report('')");
    }

    @Test
    void spaceAfterAClickPlays() {
        page.click("[data-node=n2] .body");
        page.change(() -> page.click("#act-cut"));
        page.press(" ");

        assertFalse(page.value("play.paused").asBoolean());
        assertEquals(1, page.value("play.changes.length").asInt());
    }

    @Test
    void labelsOfFiveServersDoNotOverlap() {
        page.resize(1280, 800);
        load(
                SCENARIO
                        + "faults: [{reorder: {percent: 20%, by: 1ms..50ms}, at: 1s}, {corrupt: {percent: 2%}, at: 1s}, {loss: {percent: 2%}, at: 1s}]");
        String overlaps = page.text("""
                (() => {
                  const labels = [...document.querySelectorAll('.node .trouble, .node .term')].map(one => [one.textContent, one.getBoundingClientRect()]);
                  const meet = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top + 2 < b.bottom && b.top + 2 < a.bottom;
                  return labels.filter(([, box]) => labels.some(([, other]) => meet(box, other))).map(([text]) => text).join();
                })()""");
        page.resize(1400, 1000);

        assertEquals("", overlaps);
    }

    @Test
    void phoneShowsTheClusterBeforeTheExplanation() {
        page.resize(375, 740);
        page.value("play.lessons.reset('stale-read').then(() => play.lessons.solve()).then(() => scrollTo(0, 0))");
        int top = page.value("Math.round(byId('cluster').getBoundingClientRect().top)")
                .asInt();
        page.value("play.lessons.reset()");
        page.resize(1400, 1000);

        assertTrue(top < 420, top + " px");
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
