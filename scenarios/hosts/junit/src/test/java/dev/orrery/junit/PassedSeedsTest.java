package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.junit.example.Store;
import dev.orrery.junit.example.Store.StoreClient;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Invocation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A test that passes says what its seeds went through, and whether the faults could have harmed anything. */
final class PassedSeedsTest {
    private static final String HUNT =
            "  1.0 faults per run: to try many more, with other loads and networks, add .hunt() to the trial";
    /** One client writes 0, 1, …, and then only reads; a fault begins after a second. */
    private static List<String> linesWithWrites(int writes, String timeout) {
        Trial trial = Trial.of("quiet-store", new Seed(1))
                .servers(1, Store::new)
                .clients(1, StoreClient::ofPrimary)
                .workload(
                        (client, ordinal, random) -> ordinal < writes
                                ? new Invocation("write", 0L, ordinal)
                                : new Invocation("read", 0L, null),
                        new KeyValueModel())
                .rate(10)
                .set("workload.timeout", timeout)
                .faults("[{partition: {shape: groups, groups: [[n1], [c1]]}, at: 1s, for: 10ms}]");
        trial.run(Duration.ofSeconds(3));
        PassedSeeds passed = new PassedSeeds();
        passed.add(trial, null);
        return passed.describe("StoreTest.reads");
    }

    @Test
    void aFaultDuringWritesIsOnlyCounted() {
        assertEquals(
                List.of("StoreTest.reads: 1 seed passed, with 31 operations and 1 fault", HUNT),
                linesWithWrites(25, "90ms"));
    }

    @Test
    void aFaultAfterAllWritesIsAWarning() {
        assertEquals(
                List.of(
                        "StoreTest.reads: 1 seed passed, with 31 operations and 1 fault",
                        HUNT,
                        "  warning: after the first fault of each run, every read returned 4, so the"
                                + " faults could not affect any data: keep writing until the end of the run, or"
                                + " start the faults earlier"),
                linesWithWrites(5, "90ms"));
    }

    @Test
    void aClientThatHeldTheLoadBackIsAWarning() {
        assertEquals(
                1,
                linesWithWrites(25, "1s").stream()
                        .filter(line -> line.contains("workload.clients"))
                        .count(),
                "seed 1");
    }

    @Test
    void expectedFailureIsRequiredEvenWithFewerSeeds() {
        Trial trial = Trial.of("correct-store", new Seed(1))
                .servers(1, Store::new)
                .clients(1, StoreClient::ofPrimary)
                .workload((client, ordinal, random) -> new Invocation("write", 0L, ordinal), new KeyValueModel())
                .set("expect", "linearizable");
        PassedSeeds passed = new PassedSeeds();
        passed.add(trial, assertThrows(AssertionError.class, () -> trial.run(Duration.ofSeconds(1))));

        assertThrows(AssertionError.class, () -> passed.requirePass(/* hasAllSeeds= */ false));
    }
}
