package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.Chromium;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests that each kind of report fits a phone and a desktop, in a real browser. */
@Tag("long")
@Tag("reports")
final class PageLayoutTest {
    private static final String PROBLEMS = """
            (() => {
              const problems = [];
              const root = document.documentElement;
              const isShown = element => element.getClientRects().length > 0;
                const command = document.querySelector('pre.command'), chart = document.querySelector('.picture');
                if (command && chart && command.getBoundingClientRect().top < chart.getBoundingClientRect().top) problems.push('command before chart');
                document.querySelectorAll('details').forEach(each => each.open = true);
              for (const label of document.querySelectorAll('h1, h2, section > h3, .tiles dt, .tiles dd, .label, .reproduce button.copy')) {
                    if (!isShown(label) || label.scrollWidth > label.clientWidth + 1 && label.clientWidth > 0) problems.push('unreadable: ' + label.textContent);
                }
                for (const table of document.querySelectorAll('table:has(td.number)')) {
                    for (const heading of table.querySelectorAll('th')) if (!isShown(heading)) problems.push('no heading: ' + heading.textContent);
                }
                for (const cell of document.querySelectorAll('td')) {
                    if (getComputedStyle(cell, '::before').content !== 'none') problems.push('label from a style: ' + cell.textContent);
                }
                if (root.scrollWidth > root.clientWidth) problems.push('page width ' + root.scrollWidth);
              for (const picture of document.querySelectorAll('.picture')) {
                const shown = [...picture.children].filter(svg => svg.getBoundingClientRect().width > 0);
                if (shown.length !== 1) problems.push(shown.length + ' layouts');
                const frame = picture.getBoundingClientRect();
                for (const text of shown[0].querySelectorAll('text:not(:empty)')) {
                  const box = text.getBoundingClientRect();
                  if (box.left < frame.left - 2 || box.right > frame.right + 2) problems.push('cut off: ' + text.textContent);
                  if (parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a < 10) problems.push('small: ' + text.textContent);
                }
              }
              return problems.join('; ');
            })()""";

    @TempDir
    private static Path profile = Path.of("");

    @TempDir
    private Path folder = Path.of("");

    private static Optional<Chromium> started = Optional.empty();

    @BeforeAll
    static void startTheBrowser() throws IOException {
        Assumptions.assumeTrue(Chromium.find().isPresent(), "there is no Chromium on the path");
        started = Optional.of(Chromium.start(Chromium.find().orElseThrow(), profile));
    }

    @AfterAll
    static void closeTheBrowser() {
        started.ifPresent(Chromium::close);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run EXAMPLES/scenarios/failover.yaml --seed 1",
                "run raft-steady --seed 1 --system raft-kv,multi-paxos-kv",
                "run vnode-sweep --seed 1",
                "sweep EXAMPLES/scenarios/failover.yaml --seeds 3",
                "sweep bugs/raft-vote-without-log-check --seeds 1..1",
                "compare raft-steady --set system.nodes=3,7 --base duration=3s --seeds 2",
                "assess raft-steady --set system.nodes=3 --set workload.rate=5/s --seeds 1",
                "report EXAMPLES/load-balance/access.log.gz --no-charts",
                "balance --nodes @EXAMPLES/load-balance/upstream.conf --keys EXAMPLES/load-balance/access.log.gz --no-charts"
            })
    void reportFits(String command) throws IOException {
        orrery(command + " --out OUT/result");
        assertPagesFit();
    }

    @Test
    void historyAndIndexFit() throws IOException {
        orrery("run raft-steady --seed 1 --out OUT");
        orrery("report OUT/raft-steady/0x1/history.edn --no-charts --out OUT/history");
        orrery("report OUT");
        assertPagesFit();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft-leader-isolated --seed 42",
                "bugs/raft-vote-without-log-check --seed 1",
                "locks/redlock-holder-pauses --seed 1"
            })
    void runOpensWithItsTimeline(String arguments) throws IOException {
        assertTimelineIsFirst(openRun(arguments));
    }

    @Test
    void logReportOpensWithItsLatencyChart() {
        orrery("report EXAMPLES/latency/after.log.gz --no-charts --out OUT");
        int bottom = pixels(open(folder.resolve("report.html"), 1280, 900), ".picture", "bottom");
        assertTrue(bottom <= 900, bottom + " px");
    }

    @Test
    void ringReportIsShort() throws IOException {
        Chromium browser = openRun("ring-churn --seed 1");
        assertTimelineIsFirst(browser);
        int height = pixels(browser, "html", "height");
        assertTrue(height <= 4_500, height + " px");
        assertEquals(pixels(browser, "#faults", "width"), pixels(browser, "#viewer", "width"));
        assertEquals(
                "Load of each server relative to its fair share; Bytes on each server at the end; Requests to each server over time; Value of “epoch” on each node",
                browser.value(
                                "[...document.querySelectorAll('section h3')].map(title => title.textContent).filter(title => /each (server|node)/.test(title)).join('; ')")
                        .asString());
    }

    @ParameterizedTest
    @ValueSource(ints = {375, 740, 1280})
    void comparisonKeepsItsHeadingsAndMarksTheBestRow(int width) throws IOException {
        orrery("compare EXAMPLES/scenarios/votes.yaml --set system.options.mutant=none --seeds 1..1 --out OUT");
        Chromium browser = open(report("compare"), width, 844);

        assertEquals(
                List.of("mutant", "checks", "answered", "p50", "p99", "unavailable", "result"),
                texts(browser, "#result th"));
        assertEquals(List.of("none"), texts(browser, "#result tr:has(.best) td:first-child"));
        assertEquals(List.of("First failure of mutant=R01", "Reproduce"), texts(browser, "#commands .label"));
    }

    @Test
    void comparisonWithFewSeedsNamesALargeCost() throws IOException {
        orrery(
                "compare EXAMPLES/scenarios/failover.yaml --base system.options.client-retry=30ms --set system.options.heartbeat=5ms"
                        + " --set system.options.election-timeout=20ms..40ms --seeds 8 --out OUT");
        Chromium browser = open(report("compare"), 1280, 844);
        browser.value("document.querySelector('#variant-1 details').open = true");
        List<String> rows = texts(browser, "#variant-1 tr");

        assertTrue(texts(browser, ".headline").get(0).contains("messages/op 24.1 instead of 9.1"));
        assertEquals(1, rows.stream().filter(row -> row.contains("\t24.1\t")).count());
        assertTrue(rows.stream().anyMatch(row -> row.startsWith("cas-latency.p99\ttoo few seeds")), rows::toString);
        assertTrue(rows.stream().anyMatch(row -> row.contains("205ms\tnone (47.9ms)")), rows::toString);
    }

    @Test
    void linkOfASweepTellsWhenItsRunWasReplaced() throws IOException {
        Path file =
                Files.copy(ProjectFiles.root().resolve("examples/scenarios/votes.yaml"), folder.resolve("votes.yaml"));
        orrery("sweep OUT/votes.yaml --seeds 1..1 --out OUT");
        String link = open(report("sweep"), 1280, 844)
                .value("document.querySelector('#failures a').href")
                .asString();
        assertEquals(List.of(), texts(open(link, 1280, 844), "#replaced"));

        Files.writeString(file, Files.readString(file).replace("mutant: R01", "mutant: none"));
        orrery("run OUT/votes.yaml --seed 1 --out OUT");
        assertEquals(1, texts(open(link, 1280, 844), "#replaced").size());
        assertEquals(List.of(), texts(open(folder.resolve("votes/0x1/report.html"), 1280, 844), "#replaced"));
    }

    @Test
    void sweepStatesAMissedThresholdOnce() throws IOException {
        orrery("sweep EXAMPLES/scenarios/failover.yaml --set thresholds.unavailable=<123ms --seeds 2 --out OUT");

        assertEquals(
                1,
                texts(open(report("sweep"), 1280, 844), "p").stream()
                        .filter(text -> text.contains("123ms"))
                        .count());
    }

    @Test
    void commandOfAnAssessmentTriesItsMitigation() throws IOException {
        Files.writeString(
                folder.resolve("c.yaml"),
                "{name: c, system: {like: postgres-patroni, nodes: 3}, workload: {name: register, rate: 2/s, mix: {write: 1}}}");
        orrery("assess OUT/c.yaml --seeds 1 --out OUT/before");
        Chromium browser = open(report("before"), 1280, 844);
        assertEquals(2, texts(browser, "#situations .badge.fail").size());
        assertEquals(
                List.of("cpu"),
                texts(browser, "#skipped code").stream().distinct().toList());

        String command = texts(browser, "#commands pre").stream()
                .filter(text -> text.contains("confirm=standby"))
                .findFirst()
                .orElseThrow();
        orrery(command.substring("orrery ".length()) + " --out OUT/after");
        assertEquals(List.of(), texts(open(report("after"), 1280, 844), "#situations .badge.fail"));
    }

    /** Returns the text of each visible element that matches a selector. */
    private static List<String> texts(Chromium browser, String selector) {
        return browser.value("[...document.querySelectorAll('" + selector
                        + "')].filter(one => one.getClientRects().length).map(one => one.innerText)")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    /** Returns the report below a directory with a name. */
    private Path report(String directory) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.endsWith("report.html")
                            && file.toUri().getPath().contains("/" + directory + "/"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void assertTimelineIsFirst(Chromium browser) {
        int bottom = pixels(browser, "#timeline .legend", "bottom");
        assertTrue(bottom <= 900, bottom + " px");
        assertEquals(
                browser.value("document.getElementById('violation') ? 'violation' : 'impact'")
                        .asString(),
                browser.value("document.querySelector('section').id").asString());
    }

    private static int pixels(Chromium browser, String selector, String property) {
        return browser.value("Math.ceil(document.querySelector('" + selector + "').getBoundingClientRect()." + property
                        + ")")
                .asInt();
    }

    private Chromium openRun(String arguments) throws IOException {
        orrery("run " + arguments + " --out OUT");
        try (Stream<Path> files = Files.walk(folder)) {
            return open(
                    files.filter(file -> file.endsWith("report.html"))
                            .findFirst()
                            .orElseThrow(),
                    1280,
                    900);
        }
    }

    private static Chromium open(Path page, int width, int height) {
        return open(page.toUri().toString(), width, height);
    }

    private static Chromium open(String address, int width, int height) {
        Chromium browser = started.orElseThrow();
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        browser.call("Page.navigate", Map.of("url", "about:blank"));
        browser.call("Page.navigate", Map.of("url", address));
        browser.value(
                "new Promise(done => document.readyState === 'complete' ? done() : addEventListener('load', done))"
                        + ".then(() => typeof opened === 'undefined' || opened).then(() => true)");
        return browser;
    }

    private void orrery(String command) {
        String examples = ProjectFiles.root().resolve("examples").toString();
        var run = CommandLineRun.orrery(Stream.of(command.split(" ", -1))
                .map(word -> word.replace("OUT", folder.toString()).replace("EXAMPLES", examples))
                .toArray(String[]::new));
        assertTrue(run.exitCode() <= 1, run::toString);
    }

    private void assertPagesFit() throws IOException {
        List<Path> pages;
        try (Stream<Path> files = Files.walk(folder)) {
            pages = files.filter(file -> file.toString().endsWith(".html")).toList();
        }
        assertTrue(!pages.isEmpty());
        Chromium browser = started.orElseThrow();
        for (Path page : pages) {
            for (int width : List.of(375, 740, 1280)) {
                open(page, width, 844);
                for (String theme : List.of("dark", "light")) {
                    browser.call(
                            "Emulation.setEmulatedMedia",
                            Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
                    assertEquals("", browser.value(PROBLEMS).asString(), page + " at " + width + ", " + theme);
                }
            }
        }
        assertEquals(List.of(), browser.complaints());
    }
}
