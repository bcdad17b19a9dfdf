package dev.orrery.junit.example;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.junit.example.Store.StoreClient;
import java.time.Duration;

/** Tests in which some seeds do not run to the end. PartialSeedsTest runs them. */
public class PartialSeeds {
    private static Trial store(Trial trial) {
        return trial.servers(1, Store::new).clients(1, StoreClient::ofPrimary).withoutFaults();
    }

    @SimulationTest(seeds = 4)
    void skipsSeed0AndPasses(Trial trial) {
        assumeTrue(trial.seed().value() != 0);
        store(trial).run(Duration.ofSeconds(1));
    }

    @SimulationTest(seeds = 4)
    void skipsSeed0AndFailsSeed2(Trial trial) {
        skipsSeed0AndPasses(trial);
        assertNotEquals(2, trial.seed().value());
    }

    @SimulationTest(seeds = 4)
    void skipsSeed0AndReadsTheClock(Trial trial) {
        assumeTrue(trial.seed().value() != 0);
        new BadSystems().readingTheWallClock(trial);
    }

    @SimulationTest(seeds = 4)
    void skipsAllSeeds(Trial trial) {
        assumeTrue(trial.seed().value() < 0);
    }

    @SimulationTest(seeds = 2)
    void endsEarlyInAllSeeds(Trial trial) {
        runTwice(trial, /* isFaultOmitted= */ true);
    }

    @SimulationTest(seeds = 2)
    void endsEarlyInSeed0(Trial trial) {
        runTwice(trial, /* isFaultOmitted= */ trial.seed().value() == 0);
    }

    /** The first run always passes. A second run whose fault does not fire shows nothing, which ends the test before its last line. */
    private static void runTwice(Trial trial, boolean isFaultOmitted) {
        store(trial).run(Duration.ofSeconds(1));
        String start = isFaultOmitted ? "when: {event: never}" : "at: 100ms";
        trial.event("never", "count")
                .faults("[{pause: n1, " + start + ", for: 10ms}]")
                .run(Duration.ofSeconds(1));
    }
}
