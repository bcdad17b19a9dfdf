package com.example.debugging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.Launched;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/** The way from a failing seed of a user's system, seed 0, to the faulty step and a regression test. */
@Tag("slow")
final class DebuggingTest {
    private static String failure = "";

    @BeforeAll
    static void findAndShrinkTheBug() {
        failure = Launched.run(Cache.Trials.class, "search", "orrery.shrink", "60s")
                .failure();
    }

    private static Launched regression(String edit, int similar) {
        return Launched.run(
                Cache.Trials.class, "regression", "edit", edit, "orrery.similar", "" + similar, "orrery.shrink", "0s");
    }

    @Test
    void failureShowsTheOldAndNewValuesOfFields() {
        assertTrue(
                Pattern.compile("values\\[\\d+]: \\d+ → none;?\\s+writes: 2 → 3")
                        .matcher(failure)
                        .find(),
                failure);
    }

    @Test
    void slowerResponsesDoNotHideTheBugFromItsCase() {
        assertEquals(
                AssertionError.class,
                regression("slow", 0).thrown().orElseThrow().getClass());
    }

    @Test
    void caseStillFailsAfterAnEditThatOnlyHidesTheBug() {
        String edit = "rarer";
        assertFalse(
                regression(edit, 0).thrown().orElse(null) instanceof AssertionError, "the case alone misses the bug");
        assertEquals(
                AssertionError.class,
                regression(edit, 20).thrown().orElseThrow().getClass());
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-reads", "no-writes", "hangs"})
    void systemThatStopsRespondingIsNotFixed(String edit) {
        assertEquals(
                TestAbortedException.class,
                regression(edit, 10).thrown().orElseThrow().getClass());
    }

    @Test
    void tooFewSeedsDoNotShowTheFix() {
        assertEquals(
                TestAbortedException.class,
                regression("fix", 1).thrown().orElseThrow().getClass());
    }

    @Test
    void casePassesAfterTheFix() {
        assertEquals(Optional.empty(), regression("fix", 20).thrown());
    }

    @Test
    void propertySetsABreakpoint() {
        PrintStream before = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            Launched.run(Cache.Trials.class, "regression", "orrery.break", "5", "orrery.shrink", "0s");
        } finally {
            System.setOut(before);
        }
        assertEquals(
                1,
                printed.toString(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("step 5 "))
                        .count());
    }
}
