package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.Report;
import dev.orrery.scenarios.project.Chromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests of the viewer in a real browser, with the run of a planted bug. What the page shows is compared with the trace.
 */
@Tag("long")
@Tag("reports")
final class ViewerTest {
    private static final JsonMapper JSON = new JsonMapper();

    /** Text that a page without escaping would execute, truncate or hide. */
    private static final String HOSTILE = "</script><script>alert(1)</script>\"'&amp;\\ \u0000\u0007\u2028 🪐 ";

    @TempDir
    private static Path folder = Path.of("");

    private static Path run = Path.of("");
    private static List<JsonNode> events = List.of();
    private static Optional<Chromium> started = Optional.empty();

    private final Chromium browser = started.orElseThrow();

    @BeforeAll
    static void runAPlantedBug() throws IOException {
        Optional<Path> program = Chromium.find();
        if (program.isEmpty()) {
            System.err.println(
                    "\n*** The viewer is NOT tested: this machine has no Chromium (apt-get install chromium) ***\n");
        }
        Assumptions.assumeTrue(program.isPresent(), "there is no Chromium on the path");
        CommandLineRun.orrery(
                "run", "bugs/raft-vote-without-log-check", "--seed", "1", "--out", folder.toString(), "--quiet");
        run = folder.resolve("bugs/raft-vote-without-log-check/0x1");
        events = events(run);
        started = Optional.of(Chromium.start(program.get(), folder.resolve("profile")));
    }

    @AfterAll
    static void closeTheBrowser() {
        started.ifPresent(Chromium::close);
    }

    @BeforeEach
    void openThePage() {
        open(run, "");
    }

    @AfterEach
    void nothingWasWrong() {
        assertEquals(List.of(), browser.complaints());
    }

    @Test
    void viewerOpensAtTheViolation() {
        JsonNode violation = last("violation");

        assertEquals(violation.path("i").asLong(), selected());
        assertEquals("leader-completeness is violated", text("#details h3"));
        assertEquals(violation.path("msg").asString(), text("#details .message"));
        String leader = violation.path("nodes").path(0).asString();
        assertTrue(text("#node-states .chosen").startsWith(leader + "candidate leader"), () -> text("#node-states"));
    }

    @Test
    void viewerOpensAtTheStepThatACheckOfTheHistoryBlames() throws IOException {
        Path file = Files.writeString(folder.resolve("quorums.yaml"), """
                name: quorums
                system: {name: dynamo-kv, nodes: 5, options: {replicas: 3, read-quorum: 1, write-quorum: 1}}
                duration: 4s
                workload: {name: mv-register, rate: 100/s}
                faults: [{partition: {target: n1}, at: 2s, for: 1s}]
                checks: [read-your-writes]
                """);
        JsonNode result = JSON.readTree(
                CommandLineRun.orrery("run", file.toString(), "--seed", "1", "--json", "--out", folder.toString())
                        .out());

        open(folder.resolve("quorums/0x1"), "");

        untilAtStep(result.at("/checks/0/step").asLong());
    }

    @Test
    void oneKeyVisitsTheSuspectStepsInTurn() {
        CommandLineRun.orrery(
                "run",
                "src/test/resources/dev/orrery/scenarios/cli/debugging/release-case.yaml",
                "--out",
                folder.toString());
        Path explained = folder.resolve("latest");
        JsonNode suspects = JSON.readTree(CommandLineRun.orrery("explain", explained.toString(), "--json")
                        .out())
                .path("suspectSteps");
        open(explained, "#step=1");
        untilAtStep(1);

        for (int press = 0; press <= suspects.size(); press++) {
            browser.value("document.dispatchEvent(new KeyboardEvent('keydown', {key: 's'}))");
            untilAtStep(suspects.get(press % suspects.size()).asLong());
        }
    }

    private void untilAtStep(long step) {
        until("document.getElementById('place').textContent.replaceAll(',', '').includes('step " + step + " ')");
    }

    @Test
    void stepHasTheNumberOfTheTrace() {
        JsonNode arrival = events.stream()
                .filter(event -> event.path("k").asString("").equals("recv"))
                .skip(50)
                .findFirst()
                .orElseThrow();
        open(run, "#step=" + arrival.path("s").asLong());
        untilSelected(arrival.path("i").asLong());
        assertTrue(text("#place").contains("step " + arrival.path("s").asLong() + " "), () -> text("#place"));
    }

    @Test
    void spaceOperatesAFocusedCheckbox() {
        String press =
                "document.querySelector('#viewer input[type=checkbox]').dispatchEvent(new KeyboardEvent('keydown', {key: ' ', bubbles: true, cancelable: true}))";
        browser.value("document.getElementById('stage').scrollIntoView()");

        assertTrue(browser.value(press).asBoolean(), "the default action was prevented");
    }

    @Test
    void messageToAPausedNodeArrivesManyBlocksLater() throws IOException {
        Path file = Files.writeString(folder.resolve("paused.yaml"), """
                name: paused
                system: {name: raft-kv, nodes: 3}
                duration: 8s
                workload: {name: register, rate: 300/s}
                faults: [{pause: follower, at: 1s, for: 6s}]
                """);
        CommandLineRun.orrery("run", file.toString(), "--seed", "1", "--trace", "--out", folder.toString());
        Path paused = folder.resolve("paused/0x1");
        JsonNode latest = events(paused).stream()
                .filter(event -> event.path("k").asString("").equals("recv"))
                .max(Comparator.comparingLong(
                        event -> event.path("i").asLong() - event.path("m").asLong()))
                .orElseThrow();

        open(paused, "#e=" + latest.path("m").asLong());
        until("document.querySelector('.fates button') !== null");

        assertEquals(
                latest.path("i").asLong(),
                browser.value("Number(document.querySelector('.fates button').dataset.event)")
                        .asLong());
    }

    @Test
    void causesMatchTheTrace() {
        until("document.querySelectorAll('.why button').length > 3");

        assertAreCauses(browser.value(
                "Array.from(document.querySelectorAll('.why button'), one => Number(one.dataset.event))"));
    }

    @Test
    void causalPastContainsAllEarlierEvents() {
        BitSet past = past(last("violation"));
        List<Long> all = steps();

        press("c");
        until("document.getElementById('past').value === 'past'");
        press("v");
        List<Long> shown = steps();

        all.removeIf(step -> step < shown.get(0) || event(step).path("n").isMissingNode());
        assertTrue(all.stream().anyMatch(step -> !past.get(step.intValue())), "something happened beside it");
        for (long step : all) {
            assertEquals(
                    past.get((int) step),
                    shown.contains(step),
                    () -> event(step).toString());
        }
    }

    /**
     * Returns the events that happened before each event: its cause, the earlier events of its node, and all that
     * happened before these.
     */
    private static BitSet past(JsonNode event) {
        int[] before = new int[events.size()];
        Map<String, Integer> latest = new TreeMap<>();
        for (int id = 1; id < before.length; id++) {
            Integer previous = latest.put(event(id).path("n").asString("none " + id), id);
            before[id] = previous == null ? 0 : previous;
        }
        BitSet past = new BitSet();
        past.set(event.path("i").asInt());
        for (int id = event.path("i").asInt(); id > 0; id--) {
            if (past.get(id)) {
                past.set(event(id).path("cause").asInt(0));
                past.set(before[id]);
            }
        }
        return past;
    }

    /** Returns the visible steps, each by its first event. */
    private List<Long> steps() {
        List<Long> steps = new ArrayList<>();
        browser.value("opened.then(({ view }) => view.rows.map(({ step }) => step.i))")
                .forEach(step -> steps.add(step.asLong()));
        return steps;
    }

    @Test
    void chainOfCausesCanBeShownAlone() {
        press("c");
        until("document.getElementById('past').value === 'past'");
        press("c");
        until("document.getElementById('past').value === 'chain'");

        assertAreCauses(browser.value(
                "opened.then(({ view }) => view.rows.filter(({ step }) => step.node).map(({ step }) => step.i))"));
        press("Escape");
        assertEquals("", browser.value("document.getElementById('past').value").asString());
    }

    /** Checks that the chain of causes of the violation leads through the step of each of these events. */
    private static void assertAreCauses(JsonNode shown) {
        List<JsonNode> causes = new ArrayList<>();
        for (long cause = last("violation").path("cause").asLong();
                cause > 0;
                cause = event(cause).path("cause").asLong()) {
            causes.add(event(cause));
        }
        assertTrue(shown.size() > 3, shown::toString);
        for (JsonNode id : shown) {
            JsonNode step = event(id.asLong());
            assertTrue(
                    causes.stream().anyMatch(cause -> isSameStep(step, cause)), () -> step + " is no cause: " + causes);
        }
    }

    @Test
    void keyboardMovesBetweenEvents() {
        long violation = selected();

        press("ArrowUp");
        untilSelected(event(violation).path("cause").asLong());
        press("ArrowDown");
        untilSelected(violation);
        press("Home");
        untilSelected(1);
        press("v");
        untilSelected(violation);
    }

    @Test
    void clickedMessageShowsItsDetails() {
        JsonNode arrow = browser.value("""
                opened.then(viewer => {
                  const target = viewer.diagram.targets.find(one => one.event.k === "recv" && one.y1 > 60
                    && viewer.trace.event(one.event.m).type === "RequestVote");
                  const box = viewer.canvas.getBoundingClientRect();
                  return { id: target.event.i, x: box.x + (target.x1 + target.x2) / 2, y: box.y + (target.y1 + target.y2) / 2 };
                })""");

        browser.click(arrow.path("x").asDouble(), arrow.path("y").asDouble());

        long id = arrow.path("id").asLong();
        untilSelected(id);
        JsonNode body = event(event(id).path("m").asLong()).path("body");
        assertEquals(event(id).path("from").asString(), text("#details h3").replaceAll(".* from ", ""));
        StringBuilder expected = new StringBuilder();
        body.properties().forEach(field -> expected.append(field.getKey()).append(field.getValue()));
        assertEquals(expected.toString(), text("#details .fields"));
    }

    @Test
    void clickedNodeShowsItsLastEvent() {
        browser.value("document.querySelector('.head').click()");
        until("opened.then(viewer => viewer.selected.n === 'n1')");

        long shown = selected();
        long later = events.stream()
                .filter(event -> event.path("i").asLong() > shown)
                .filter(event -> event.path("n").asString("").equals("n1"))
                .filter(event -> event.path("k").asString().equals("state"))
                .count();
        assertEquals(0, later);
        until("document.querySelector('#node-states .chosen')?.textContent.startsWith('n1follower')");
    }

    @Test
    void nodeShowsItsStateBeforeAndAfter() {
        JsonNode shown = events.stream()
                .filter(event -> event.path("k").asString().equals("shows"))
                .filter(event -> event.path("d").path("votedFor").isString())
                .reduce((one, other) -> other)
                .orElseThrow();

        browser.value("opened.then(viewer => viewer.go(" + shown.path("i").asLong() + "))");
        untilSelected(shown.path("i").asLong());

        String voted = shown.path("d").path("votedFor").asString();
        assertTrue(text("#details .own").contains(voted), () -> text("#details .own"));
        assertTrue(text("#details .own").contains("lastLogIndex"), () -> text("#details .own"));
    }

    @Test
    void ringShowsTheOwnersOfTheSelectedKey() throws IOException {
        Path ring = ringWithAServerDown();
        List<JsonNode> trace = events(ring);
        JsonNode read = trace.stream()
                .filter(event -> event.path("type").asString("").equals("Read"))
                .filter(event -> event.path("t").asLong() > 1_500_000_000L)
                .findFirst()
                .orElseThrow();
        Set<String> asked = new TreeSet<>(Set.of(read.path("n").asString()));
        trace.stream()
                .filter(event -> event.path("type").asString("").equals("Read"))
                .filter(event -> event.path("cause").equals(read.path("cause")))
                .forEach(event -> asked.add(event.path("to").asString()));

        open(ring, "#e=" + read.path("i").asLong());
        until("document.querySelector('#ring li')");

        Set<String> owners = new TreeSet<>();
        browser.value("Array.from(document.querySelectorAll('#ring li button'), one => one.textContent)")
                .forEach(owner -> owners.add(owner.asString()));
        assertEquals(3, owners.size(), owners::toString);
        assertTrue(asked.containsAll(owners), () -> owners + " hold the key, and " + asked + " are asked for it");
        assertTrue(text("#ring").contains("Key " + read.path("body").path("key").asString() + " is on"));
        assertTrue(text("#ring").contains("Down: n4"), () -> text("#ring"));
    }

    private static Path ringWithAServerDown() throws IOException {
        Path scenario = Files.writeString(folder.resolve("ring.yaml"), """
                name: ring
                system: {name: dynamo-kv, nodes: 6}
                duration: 2s
                workload: {name: mv-register, clients: 2, rate: 50/s, keys: {count: 20}}
                faults:
                  - kill: {target: {nodes: [n4]}}
                    at: 1s
                """);
        CommandLineRun.orrery(
                "run", scenario.toString(), "--seed", "1", "--trace", "--out", folder.toString(), "--quiet");
        return folder.resolve("ring/0x1");
    }

    @Test
    void heightCanBeProportionalToTime() {
        press("t");

        JsonNode misplaced = browser.value("""
                opened.then(({ view }) => view.rows.filter(({ step, y }) =>
                  Math.abs(y - view.anchor.y - (step.t - view.anchor.step.t) / view.scale) > 0.01).length)""");
        assertEquals(0, misplaced.asInt(-1));
        press("t");
    }

    @Test
    void textSearchCoversTheWholeRun() {
        press("/");
        browser.call("Input.insertText", Map.of("text", "leader-elected"));

        JsonNode found = browser.value("""
                (async () => {
                  const viewer = await opened;
                  while (!viewer.view.fill(viewer.height)) await new Promise(requestAnimationFrame);
                  return viewer.view.rows.filter(row => row.step.node).length;
                })()""");
        long elected = events.stream()
                .filter(event -> event.path("event").asString("").equals("leader-elected"))
                .count();
        assertEquals(elected, found.asLong());
    }

    @ParameterizedTest
    @CsvSource({"vote given, event, vote-given", "is now leader, role, leader", "election timer, timer, election"})
    void searchFindsTheWordsOnTheScreen(String words, String field, String value) {
        JsonNode wanted = events.stream()
                .filter(event -> event.path(field).asString("").equals(value)
                        && !event.path("k").asString().equals("timer.set"))
                .reduce((first, last) -> last)
                .orElseThrow();
        search(words);

        assertTrue(browser.value("opened.then(({ view }) => view.rows.some(row => row.step.number === "
                        + wanted.path("s") + "))")
                .asBoolean());
        assertEquals("", text("#finding"));
    }

    @Test
    void searchSaysThatNothingMatches() {
        search("no such words");

        assertEquals("No step matches.", text("#finding"));
    }

    private void search(String words) {
        press("/");
        browser.call("Input.insertText", Map.of("text", words));
        until("opened.then(viewer => viewer.view.fill(viewer.height) && viewer.waiting === undefined)");
    }

    @Test
    void keysScrollThePageUnlessTheViewerHasTheFocus() {
        String isLeftToThePage =
                "document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowDown', bubbles: true, cancelable: true}))";
        assertFalse(browser.value(isLeftToThePage).asBoolean());
        browser.value("document.activeElement.blur()");
        assertTrue(browser.value(isLeftToThePage).asBoolean());
    }

    @Test
    void secondClickOnALinkReturnsToItsMoment() {
        String click = "document.querySelector('a[href^=\"#t=\"]').click()";
        long violation = selected();
        browser.value(click);
        until("opened.then(viewer => viewer.selected.i !== " + violation + ")");
        long outage = selected();
        press("Home");
        untilSelected(1);

        browser.value(click);
        untilSelected(outage);
    }

    @Test
    void lowWindowShowsTheHeadingAndTheWholeDiagram() {
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 1366, "height", 650, "deviceScaleFactor", 1, "mobile", false));
        browser.value("document.querySelector('a.go').click()");
        press("Shift");
        JsonNode edges = browser.value(
                "['#navigation', '#viewer h2', '#diagram'].map(one => document.querySelector(one).getBoundingClientRect().toJSON())");
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 1400, "height", 1000, "deviceScaleFactor", 1, "mobile", false));

        assertTrue(edges.at("/0/bottom").asDouble() <= edges.at("/1/top").asDouble(), edges::toString);
        assertTrue(edges.at("/2/bottom").asDouble() <= 650, edges::toString);
    }

    @Test
    void copiedCommandsBelongToTheRunThatIsShown() throws IOException {
        CommandLineRun.orrery(
                "run",
                "bugs/raft-vote-without-log-check",
                "--seed",
                "3",
                "--trace",
                "--out",
                folder.toString(),
                "--quiet");
        browser.choose("#other", run.resolveSibling("0x3").resolve(Report.PAGE));
        until("document.getElementById('blink')");
        press("b");
        assertTrue(copied("command").endsWith("--seed 0x3"));
        assertTrue(copied("playing").contains("--seed 0x3 --at"));

        browser.choose("#other", Files.writeString(folder.resolve("empty.html"), ""));
        until("!document.getElementById('blink')");
        assertTrue(copied("command").endsWith("--seed 0x1"));
    }

    @Test
    void commandToPlayQuotesAnApostrophe() throws Exception {
        open(variant("it's", "\"body\":{", "\"body\":{"), "");

        assertTrue(copied("playing").contains("/it'\\''s' --at"), () -> copied("playing"));
    }

    /** Returns the text that a button copies. */
    private String copied(String action) {
        return browser.value("new Promise(done => { copyText = done; document.querySelector('[data-do=" + action
                        + "]').click(); })")
                .asString();
    }

    @Test
    void linkRestoresTheView() {
        press("End");
        untilSelected(events.size() - 1);
        press("Shift+ArrowUp");
        press("k");
        String link = browser.value("opened.then(permalink)").asString();
        long seen = selected();

        open(run, link);

        assertEquals(seen, selected());
        assertEquals(
                "false",
                browser.value("document.getElementById('clients').checked").toString());
    }

    @Test
    void viewerFollowsTheColourScheme() {
        browser.value("document.getElementById('viewer').scrollIntoView()");
        String light = browser.pixel(30, 30);
        browser.call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
        until("opened.then(viewer => viewer.diagram.colours.card === '#151b23')");

        assertNotEquals(light, browser.pixel(30, 30));
        browser.call("Emulation.setEmulatedMedia", Map.of("features", List.of()));
    }

    @Test
    void payloadIsEscaped() throws Exception {
        String text = HOSTILE + "x".repeat(1 << 20);

        open(
                variant("hostile", "\"body\":{", "\"body\":{\"name\":" + JSON.writeValueAsString(text) + ","),
                "#e="
                        + events.stream()
                                .filter(event -> event.has("body"))
                                .findFirst()
                                .orElseThrow()
                                .path("i")
                                .asLong()
                        + "&h=1");
        until("document.querySelector('#details .why') && document.querySelector('#details .fields button')");
        browser.value("document.querySelector('#details .fields button').click()");

        assertEquals(text.substring(0, 10_400), text("#details .fields td span span"));
        assertTrue(text.equals(browser.value("opened.then(viewer => exact(viewer.selected.body.name))")
                .asString()));
    }

    @Test
    void comparisonShowsTheFirstDifference() throws Exception {
        Path other = variant("other", "\"timer\":\"heartbeat\"", "\"timer\":\"haste\"");
        long first = events.stream()
                .filter(event -> event.path("timer").asString("").equals("heartbeat"))
                .findFirst()
                .orElseThrow()
                .path("i")
                .asLong();

        browser.choose("#other", other.resolve(Report.PAGE));
        until("document.getElementById('blink')");
        until("opened.then(viewer => viewer.selected?.i === " + first + ")");

        assertTrue(text("#compared").contains("sets its timer “haste”"), () -> text("#compared"));
        press("b");
        until("opened.then(viewer => viewer.selected?.timer === 'haste')");
    }

    /** Returns a folder with the same run, except that one event is different. */
    private static Path variant(String name, String from, String to) throws Exception {
        Path variant = Files.createDirectories(folder.resolve(name));
        for (String file : List.of("result.json", "history.edn", "scenario.yaml")) {
            Files.copy(run.resolve(file), variant.resolve(file));
        }
        String trace = Files.readString(run.resolve("trace.jsonl"));
        int place = trace.indexOf(from);
        Files.writeString(
                variant.resolve("trace.jsonl"),
                trace.substring(0, place) + to + trace.substring(place + from.length()));
        Report.writePage(variant);
        return variant;
    }

    private void open(Path of, String link) {
        browser.call("Page.navigate", Map.of("url", "about:blank"));
        browser.call("Page.navigate", Map.of("url", of.resolve(Report.PAGE).toUri() + link));
        until("typeof opened !== 'undefined' && opened.then(viewer => viewer.selected !== null)");
        until("document.querySelector('#node-states table')");
        browser.value("document.getElementById('viewer').scrollIntoView(); byId('diagram').focus()");
    }

    /** Presses a key, and waits until the page shows the effect. */
    private void press(String key) {
        browser.press(key);
        browser.value("new Promise(done => setTimeout(() => requestAnimationFrame(() => setTimeout(done, 30)), 30))");
    }

    /** Waits until a condition holds. */
    private void until(String condition) {
        browser.value("(async () => { while (!(await (" + condition
                + "))) await new Promise(done => setTimeout(done, 10)); })()");
    }

    /** Waits until an event is selected and the panel shows it, which happens a moment later. */
    private void untilSelected(long event) {
        until("opened.then(viewer => viewer.selected.i === " + event + " && !viewer.panelToo)");
    }

    private long selected() {
        return browser.value("opened.then(viewer => viewer.selected.i)").asLong();
    }

    private String text(String selector) {
        return browser.value("document.querySelector(" + JSON.writeValueAsString(selector) + ").textContent")
                .asString();
    }

    private static List<JsonNode> events(Path run) throws IOException {
        List<JsonNode> events = new ArrayList<>();
        for (String line : Files.readAllLines(run.resolve("trace.jsonl"))) {
            events.add(JSON.readTree(line));
        }
        return events;
    }

    /** Returns an event by its number; the header is in the place of event 0. */
    private static JsonNode event(long id) {
        return events.get((int) id);
    }

    private static JsonNode last(String kind) {
        return events.stream()
                .filter(event -> event.path("k").asString("").equals(kind))
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    private static boolean isSameStep(JsonNode one, JsonNode other) {
        return one.path("t").equals(other.path("t")) && one.path("n").equals(other.path("n"));
    }
}
