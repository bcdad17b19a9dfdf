package com.example.tour;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.Launched;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The code on the page {@code testing.md} is that of {@link Tour}, and its tests pass or fail as the page says. */
final class TourTest {
    private static String page() throws IOException {
        return Files.readString(Path.of("../../docs/testing.md"));
    }

    private static List<String> blocks(String language) throws IOException {
        Matcher blocks =
                Pattern.compile("(?ms)^```" + language + "\\n(.*?)^```").matcher(page());
        return blocks.results().map(block -> block.group(1)).toList();
    }

    private static String withoutIndentation(String code) {
        return code.lines().map(String::strip).collect(Collectors.joining("\n"));
    }

    @Test
    void theCodeOnThePageIsCompiled() throws IOException {
        String source = withoutIndentation(Files.readString(Path.of("src/test/java/com/example/tour/Tour.java")));
        for (String block : blocks("java")) {
            assertTrue(source.contains(withoutIndentation(block)), () -> "not in Tour.java:\n" + block);
        }
    }

    @Test
    void thePomOnThePageIsThatOfTheExample() throws IOException {
        assertEquals(
                Files.readString(Path.of("../../examples/junit-store/pom.xml")),
                blocks("xml").get(0));
    }

    @Test
    void theOutputOnThePageIsThatOfTheFirstTest() throws IOException {
        String expected = blocks("text").get(0).strip().replace("StoreTest", "Tour");
        String pattern = Pattern.quote(expected).replace("…", "\\E.*?\\Q");
        String printed = Launched.run(Tour.class, "aReadSeesTheLastWrite", "orrery.shrink", "60s")
                .failure();
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(printed).matches(), printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    replicasAgree         | no order explains all their responses
                    everyVisitCountsOnce  | although the count was
                    theCountNeverGoesBack | n1 went back from
                    """)
    @Tag("long")
    @Tag("manual")
    void aTestWithABugFails(String method, String message) {
        String failure = Launched.run(Tour.class, method, "orrery.shrink", "0s").failure();
        assertTrue(failure.contains(message), failure);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aWriteSurvivesACrash", "aShardSurvivesCrashes", "crashesAreShort", "bugsStayFixed"})
    @Tag("long")
    @Tag("manual")
    void aTestWithoutABugPasses(String method) {
        assertEquals("", Launched.run(Tour.class, method, "orrery.seeds", "3").failure());
    }
}
