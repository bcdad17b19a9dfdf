package com.example.tour;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.Launched;
import dev.orrery.scenarios.invocation.Reproduction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests of {@link Tour} pass or fail as {@code java.md} says. {@code ProgramsTest} compares the code on that page with its sources. */
@Tag("slow")
final class TourTest {
    @Test
    void thePageShowsTheOutputOfTheFirstTest() throws IOException {
        Matcher block = Pattern.compile("(?s)void aReadSeesTheLastWrite.*?```text\\n(.*?)```")
                .matcher(Files.readString(Path.of("../../../docs/java.md")));
        assertTrue(block.find(), "the page shows no output");
        String expected = block.group(1)
                .strip()
                .replace("StoreTest", "Tour")
                .replace("'Tour#aReadSeesTheLastWrite'", Reproduction.quoted("Tour#aReadSeesTheLastWrite"))
                .replace("-Dorrery.seed=0x0", Reproduction.quoted("-Dorrery.seed=0x0"));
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
