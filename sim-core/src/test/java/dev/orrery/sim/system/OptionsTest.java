package dev.orrery.sim.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.sim.time.DurationRange;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class OptionsTest {
    private static final Option<DurationRange> ELECTION = Option.range("election-timeout", "150ms..300ms", "");
    private static final Option<Long> HEARTBEAT = Option.duration("heartbeat", "50ms", "");
    private static final Option<Long> ENTRIES = Option.count("max-entries", 64, 1, 1000, "");
    private static final Option<Boolean> PRE_VOTE = Option.flag("pre-vote", true, "");
    private static final Option<String> READS = Option.choice("reads", "log", List.of("log", "local"), "");
    private static final List<Option<?>> ALL = List.of(ELECTION, HEARTBEAT, ENTRIES, PRE_VOTE, READS);

    private static Options chosen(String... namesAndTexts) {
        TreeMap<String, String> chosen = new TreeMap<>();
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            chosen.put(namesAndTexts[i], namesAndTexts[i + 1]);
        }
        return Options.of(ALL, chosen);
    }

    private static String refusal(String name, String text) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> chosen(name, text))
                .getMessage());
    }

    @Test
    void missingOptionsHaveTheirDefaults() {
        Options options = chosen("heartbeat", "20ms");
        assertEquals(20_000_000L, options.get(HEARTBEAT));
        assertEquals(new DurationRange(150_000_000, 300_000_000), options.get(ELECTION));
        assertEquals(64L, options.get(ENTRIES));
        assertEquals(true, options.get(PRE_VOTE));
        assertEquals("log", options.get(READS));
    }

    @Test
    void textsAreThoseGivenOrTheDefaults() {
        assertEquals(
                "{election-timeout=150ms..300ms, heartbeat=50ms, max-entries=1, pre-vote=true, reads=log}",
                chosen("max-entries", "1").texts().toString());
    }

    /** As in etcd, whose servers draw from T to 2T. */
    @Test
    void singleElectionTimeoutIsTheShortestOfARange() {
        Option<DurationRange> option = Option.electionTimeout("150ms..300ms", "");
        assertEquals(new DurationRange(1_000_000_000, 2_000_000_000), option.parse("1000ms"));
        assertEquals(new DurationRange(1_000_000_000, 1_000_000_000), option.parse("1s..1s"));
        assertThrows(IllegalArgumentException.class, () -> option.parse("0s"));
    }

    @Test
    void invalidValueIsRejectedWithTheReason() {
        assertEquals("'0s' must be greater than 0", refusal("heartbeat", "0s"));
        assertEquals(
                "'3ms..1ms' is not a range: put the shorter duration first", refusal("election-timeout", "3ms..1ms"));
        assertEquals("'0' is out of range: max-entries must be from 1 to 1000", refusal("max-entries", "0"));
        assertEquals("'1.5' is not an integer", refusal("max-entries", "1.5"));
        assertEquals("'yes' is neither true nor false: use true", refusal("pre-vote", "yes"));
        assertEquals("'lease' must be one of log, local", refusal("reads", "lease"));
    }

    @Test
    void unknownOptionIsRejected() {
        assertEquals(
                "unknown option 'heart-beat': the options are election-timeout, heartbeat, max-entries, pre-vote, reads",
                refusal("heart-beat", "1ms"));
    }

    @Test
    void percentageMayHaveItsSign() {
        Option<Long> reads = Option.percent("reads", 10, 0, 100, "");
        assertEquals(List.of(50L, 50L), List.of(reads.parse("50%"), reads.parse("50")));
        assertThrows(IllegalArgumentException.class, () -> reads.parse("101%"));
        assertThrows(
                IllegalArgumentException.class,
                () -> Option.count("keys", 1, 1, 100, "").parse("50%"));
    }
}
