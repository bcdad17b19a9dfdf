package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.gossip.Gossip;
import dev.orrery.junit.example.Store;
import dev.orrery.junit.example.Store.StoreClient;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.regression.TestNote;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.shrink.FailureRate;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The way from a failure to its fix works with each kind of check. Unless a test runs its own seeds, the seed is 1. */
@Tag("slow")
final class CustomChecksTest {
    private static final Seed SEED = new Seed(1);

    /** Adds a system to a trial, with or without its bug. */
    interface Planted extends BiFunction<Trial, Boolean, Trial> {}

    static Stream<Named<Planted>> bugs() {
        return Stream.of(
                Named.of("invariant at the end", Gossip::checkedAtTheEnd),
                Named.of("invariant with a deadline", Gossip::checkedInTime),
                Named.of("check of the history", Gossip::checkedByAClient),
                Named.of(
                        "linearizable",
                        (trial, hasBug) -> trial.servers(3, Store::new)
                                .clients(4, hasBug ? StoreClient::ofAll : StoreClient::ofPrimary)),
                Named.of(
                        "exactly once", (trial, hasBug) -> orders(trial, hasBug).exactlyOnce("shop", "payment")),
                Named.of(
                        "quiet and equal",
                        (trial, hasBug) -> orders(trial, hasBug).quietAndEqual("shop", "payment")));
    }

    private static Trial orders(Trial trial, boolean hasBug) {
        return ExactlyOnceTest.services(trial, hasBug ? 0 : 1);
    }

    private static Verdict verdict(Trial trial) {
        try {
            trial.run();
        } catch (AssertionError failed) {
            // The result of the run contains the failure.
        }
        return Objects.requireNonNull(trial.last()).run().result().outcome().verdict();
    }

    /** A method with a wrong name overrides nothing, so the other check must not carry the run. */
    @Test
    void invariantWithoutACheckingMethodGivesNoPass() {
        Trial trial = Gossip.checkedAtTheEnd(Trial.of("gossip", SEED), false).withoutFaults();
        assertEquals(Verdict.PASS, verdict(trial));
        assertEquals(Verdict.INCONCLUSIVE, verdict(trial.invariant(() -> () -> "checks-nothing")));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void shrunkCaseFailsOnlyWithTheBug(Planted planted) {
        assertShrunkCaseNeedsTheBug(planted, "[{pause: {target: {mode: one}}, every: 3s, for: 1s}]");
    }

    @Test
    void killedServerOfAShrunkCaseRestartsBeforeADeadline() {
        assertShrunkCaseNeedsTheBug(Gossip::checkedInTime, "[{kill: {restart-after: 1s}, every: 3s}]");
    }

    @Test
    void workloadWithoutClientsIsRejected() {
        Trial trial = Gossip.checkedAtTheEnd(Trial.of("planted", SEED), false).exactlyOnce("shop");
        assertThrows(IllegalStateException.class, trial::run);
    }

    private static void assertShrunkCaseNeedsTheBug(Planted planted, String faults) {
        assertEquals(
                Verdict.PASS, verdict(planted.apply(Trial.of("planted", SEED).faults(faults), false)));
        Trial buggy = planted.apply(Trial.of("planted", SEED).faults(faults), true);
        assertEquals(Verdict.FAIL, verdict(buggy));

        ShrinkResult shrunk = Shrinker.shrink(
                        Objects.requireNonNull(buggy.last()).subject(), SEED, 300, Progress.NONE)
                .orElseThrow();
        String saved = SavedCase.text(shrunk);

        for (boolean hasBug : new boolean[] {true, false}) {
            Trial replayed = planted.apply(Trial.of("planted", shrunk.seed()).scenario(saved), hasBug);
            assertEquals(hasBug, verdict(replayed) == Verdict.FAIL, saved);
        }
    }

    @Test
    void protocolWithoutClientsPassesAHunt() {
        assertEquals("", Launched.run(Gossip.class, "hunted").failure());
    }

    @Test
    void messageHasTheFaultsTheShrunkViolationAndTheSuspectLine() throws IOException {
        String failure = Launched.run(Gossip.class, "buggy", "orrery.explain", "true", "orrery.shrink", "60s")
                .failure();
        String shrunk = failure.substring(failure.indexOf("shrunk to"));

        assertTrue(shrunk.contains("fault f1 (necessary)"), failure);
        assertTrue(shrunk.contains("a member has a suspect"), failure);
        assertTrue(
                Pattern.compile("receive \\(Gossip.java:\\d+\\)")
                        .matcher(shrunk)
                        .find(),
                failure);
        Matcher report = Pattern.compile("report +(file:.*)").matcher(shrunk);
        assertTrue(report.find(), failure);
        assertEquals(
                marked("(?m)^ +\\* +(\\d+) ", shrunk),
                marked(
                        "class=\"suspect\" href=\"#step=(\\d+)",
                        Files.readString(Path.of(URI.create(report.group(1))))));
        Matcher saved = Pattern.compile("case +(.*)").matcher(shrunk);
        assertTrue(saved.find(), failure);
        String text = Files.readString(Path.of(saved.group(1)));
        assertNotEquals(Optional.empty(), TestNote.adviceIn(text).filter(advice -> advice.contains("Gossip#buggy")));
        assertTrue(text.contains("# failure rate: 4 of 4 "), text);
    }

    private static List<String> marked(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void seedsThatFoundTheBugDecideHowManyMustPass() {
        assertEquals(95, new FailureRate(0, 0).withSearch(5).seedsNeeded(), 1);
    }
}
