package dev.orrery.junit.example;

import dev.orrery.junit.ScenarioTest;
import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.junit.example.Store.StoreClient;
import dev.orrery.sim.fault.Nemesis;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.BeforeEach;

/** Trials of a store, which other tests run. */
public final class StoreTrials {
    /** The seeds of {@link #remembersItsSeeds}. */
    public static final Set<String> SEEDS = new ConcurrentSkipListSet<>();

    private int calls;
    private boolean prepared;

    @BeforeEach
    void prepare() {
        prepared = true;
    }

    @SimulationTest
    void readsFromBackups(Trial trial) {
        trial.servers(3, Store::new)
                .clients(4, StoreClient::ofAll)
                .withoutFaults()
                .run();
    }

    @SimulationTest(seeds = 4)
    void readsFromThePrimary(Trial trial) {
        trial.servers(3, Store::new)
                .clients(4, StoreClient::ofPrimary)
                .faults(Nemesis.Profile.NETWORK)
                .run(Duration.ofSeconds(20));
    }

    @SimulationTest(
            seeds = 8,
            regressions = {0x2A, 0xFFFF_FFFF_FFFF_FFFFL})
    void remembersItsSeeds(Trial trial) {
        if (!prepared || ++calls > 1) {
            throw new IllegalStateException("a seed must have a prepared instance of its own");
        }
        SEEDS.add(trial.seed().brief());
        trial.servers(1, Store::new)
                .clients(1, StoreClient::ofAll)
                .withoutFaults()
                .run(Duration.ofSeconds(1));
    }

    @SimulationTest(seeds = 1000)
    void failsFromSeed7On(Trial trial) {
        trial.servers(1, Store::new)
                .clients(1, StoreClient::ofAll)
                .withoutFaults()
                .run(Duration.ofMillis(200));
        if (trial.seed().value() >= 7) {
            throw new AssertionError("not this one");
        }
    }

    @ScenarioTest("cases")
    void casesWithTheBug(Trial trial) {
        trial.servers(3, Store::new).clients(4, StoreClient::ofAll);
    }

    @ScenarioTest("cases/stale-read.yaml")
    void casesWithoutTheBug(Trial trial) {
        trial.servers(3, Store::new).clients(4, StoreClient::ofPrimary);
    }

    @ScenarioTest("locks/slow-acquisition.yaml")
    void lockCaseThatPassesWithItsWholeLoad(Trial trial) {}

    @ScenarioTest("locks/missing-release.yaml")
    void lockCaseThatBlocksOnlyBehindARemovedRelease(Trial trial) {}

    @ScenarioTest("../../library/raft-leader-isolated.yaml")
    void bundledScenario(Trial trial) {}

    @SimulationTest(seeds = 12)
    void huntWhoseFirstSeedGetsNoResponse(Trial trial) {
        hunt(trial, trial.seed().value() == 0 ? "1m" : "1ms");
    }

    @SimulationTest(seeds = 3)
    void huntWithoutAnyResponse(Trial trial) {
        hunt(trial, "1m");
    }

    private static void hunt(Trial trial, String latency) {
        trial.servers(3, Store::new)
                .clients(2, StoreClient::ofPrimary)
                .withoutFaults()
                .set("workload.mix.write", "0")
                .set("network.latency", latency)
                .hunt()
                .run(Duration.ofSeconds(2));
    }
}
