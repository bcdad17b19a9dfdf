package dev.orrery.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.play.engine.PlayEngine;
import dev.orrery.scenarios.library.Library;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulator in the browser gives the results of the JVM, character by character. */
@Tag("long")
@Tag("browser")
class SameResultsTest {
    private static final String SEED = "7";

    /** The browser leaves out longer runs, which would take minutes and are not about other code. */
    private static final long MAX_EVENTS = 50_000;

    private static final long MAX_EVENTS_IN_JAVASCRIPT = 2_000;

    private static final Pattern EVENTS = Pattern.compile("\"events\": *([0-9]+)");

    /** The parts of a result that are about the machine: the duration, and the versions of Java and the system. */
    private static final String OF_THE_MACHINE = "\"wallNanos\": *[0-9]+|\"(java|os)\": *(\"[^\"]*\"|null)";

    /** A scenario and its result on the JVM. */
    private record Expected(String name, String scenario, String result) {
        static Expected of(String name) {
            try (InputStream in = Library.open(name)) {
                String scenario = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                return new Expected(name, scenario, comparable(PlayEngine.summary(scenario, SEED, isTraced(name))));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        long events() {
            Matcher events = EVENTS.matcher(result);
            return events.find() ? Long.parseLong(events.group(1)) : Long.MAX_VALUE;
        }
    }

    /** Returns whether the events are compared too, by the hash in the last line of the trace. */
    private static boolean isTraced(String name) {
        return name.startsWith("locks/") || name.startsWith("bugs/");
    }

    private static String comparable(String result) {
        return result.replaceAll(OF_THE_MACHINE, "");
    }

    private static List<Expected> onTheJvm = List.of();

    @BeforeAll
    static void runAllOnTheJvm() {
        onTheJvm = Library.namesForBrowser().parallelStream().map(Expected::of).toList();
    }

    @Test
    void bundledScenariosHaveTheResultsOfTheJvm(@TempDir Path folder) throws IOException {
        List<Expected> all = expected(MAX_EVENTS);
        assertTrue(all.size() > 50, () -> "only " + all.size() + " scenarios are short");
        assertEquals(List.of(), different(all, "", folder));
    }

    @Test
    void tokensInReplayedKeysAreHiddenAsOnTheJvm(@TempDir Path folder) throws IOException {
        String scenario = """
                name: keys
                duration: 2s
                system: {name: raft-kv, nodes: 3}
                workload: {name: register, rate: 5/s, keys: {names: [/reset/Q7x81mZp55KdA9, /help/getUserIDByName]}}
                """;
        Expected jvm = new Expected("locks/keys", scenario, comparable(PlayEngine.summary(scenario, SEED, true)));
        assertEquals(List.of(), different(List.of(jvm), "", folder));
    }

    /** JavaScript has no 64-bit integers, so its arithmetic is TeaVM's. */
    @Test
    void browsersWithoutWebAssemblyGcHaveThemToo(@TempDir Path folder) throws IOException {
        List<Expected> all = expected(MAX_EVENTS_IN_JAVASCRIPT);
        assertTrue(all.size() > 20, () -> "only " + all.size() + " scenarios are short");
        assertEquals(List.of(), different(all, "?javascript", folder));
    }

    private static List<Expected> expected(long maxEvents) {
        return onTheJvm.stream().filter(result -> result.events() <= maxEvents).toList();
    }

    /** Returns the scenarios with other results in the page. */
    private static List<String> different(List<Expected> all, String query, Path folder) throws IOException {
        List<String> different = new ArrayList<>();
        try (PageInBrowser page = PageInBrowser.open(folder, null)) {
            page.go(query);
            for (Expected expected : all) {
                String result = page.engine("summary", expected.scenario(), SEED, isTraced(expected.name()));
                if (!comparable(result).equals(expected.result())) {
                    different.add(expected.name());
                }
            }
        }
        return different;
    }
}
