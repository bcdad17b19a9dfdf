package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.example.Store;
import dev.orrery.junit.example.Store.StoreClient;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.random.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A trial is a scenario: it can be written as one, and a written one runs the servers of a test. */
final class TrialTest {
    private static Trial trial() {
        return Trial.of("some-store", new Seed(7))
                .servers(3, Store::new)
                .clients(2, StoreClient::ofPrimary)
                .faults(Nemesis.Profile.NETWORK)
                .set("duration", "14s");
    }

    @Test
    void aTrialWritesItselfAsAScenario() {
        assertEquals("""
                name: some-store
                system: {name: some-store, nodes: 3}
                seed: 0x7
                duration: 14s
                network: {latency: {distribution: lognormal, median: 2ms, p99: 20ms}}
                workload: {name: register, clients: 2, rate: 100/s, timeout: 1s, mix: {read: 50, write: 50}}
                nemesis: network
                heal: {at: 7s, core: all, converge-within: 5s}
                """, trial().toYaml());
    }

    @Test
    void theWrittenScenarioGivesTheSameRun() {
        FinishedRun first = trial().run();
        FinishedRun second = Trial.of("other", new Seed(7))
                .scenario(trial().toYaml())
                .servers(1, Store::new)
                .clients(1, StoreClient::ofPrimary)
                .run();
        assertEquals(first.result().extent().digest(), second.result().extent().digest());
    }

    /** The store keeps its values in memory, so with writes a variation that restarts it would rightly fail. Reads alone exercise no check. */
    private static Trial readOnly() {
        return trial().withoutFaults().set("workload.mix.write", "0").set("thresholds", "{answered: '> 0%'}");
    }

    @Test
    void someCheckOrThresholdMustExamineSomething() {
        Trial unchecked = trial().withoutFaults().set("workload.mix.write", "0");
        assertThrows(AssertionError.class, unchecked::run);
        assertTrue(unchecked.played().getLast().run().result().hasOnlyOmissions(), "seed 7");
        assertTrue(readOnly().run().result().outcome().expected(), "seed 7");
    }

    @Test
    void huntVariesEachSeedInItsOwnWay() {
        FinishedRun plain = readOnly().run();
        FinishedRun hunted = readOnly().hunt().run();
        assertTrue(plain.faults().isEmpty());
        assertFalse(hunted.faults().isEmpty());
        assertEquals(
                hunted.result().extent().digest(),
                readOnly().hunt().run().result().extent().digest());
    }

    private static Trial planned(String fault, String duration) {
        return readOnly().faults("[" + fault + "]").set("duration", duration);
    }

    private static void assertHeal(String expected, String fault, String duration) {
        String heal = planned(fault, duration)
                .toYaml()
                .lines()
                .filter(line -> line.startsWith("heal:"))
                .findFirst()
                .orElse("none");
        assertEquals(expected, heal.replaceAll("heal: \\{at: (\\w+),.*", "$1"), fault);
    }

    @Test
    void aPlannedFaultLastsAsLongAsItSays() {
        FinishedRun run = planned("{partition: {between: [n1, c1]}, at: 10s, for: 8s}", "20s")
                .run();
        assertEquals(18_000_000_000L, run.faults().get(0).until());
        assertEquals(
                5,
                planned("{pause: {}, every: {period: 3s, times: 5}, for: 1s}", "20s")
                        .run()
                        .faults()
                        .size());
    }

    @Test
    void theHealWaitsForPlannedFaults() {
        assertHeal("48s", "{partition: {}, at: 40s, for: 1s..8s}", "60s");
        assertHeal("50s", "{kill: {restart-after: 10s}, at: 40s}", "60s");
        assertHeal("50s", "{stop: {}, at: 40s, for: 10s}", "60s");
        assertHeal("51s", "{rolling: {down: 3s, pause: 1s}, at: 40s}", "60s");
        assertHeal("52s", "{pause: {}, every: {period: 10s, times: 5}, for: 2s}", "60s");
    }

    @Test
    void thereIsNoHealIfPlannedFaultsLeaveNoTimeToRecover() {
        assertHeal("none", "{partition: {}, at: 10s, for: 8s}", "20s");
        assertHeal("none", "{partition: {}, at: 13s}", "20s");
        assertHeal("none", "{rolling: {}, at: 10s}", "20s");
        assertHeal("none", "{pause: {}, every: {period: 15s, times: 1000000000}, for: 1s}", "20s");
    }

    @Test
    void theHealStaysForEarlyAndEndlessFaults() {
        assertHeal("13s", "{partition: {}, at: 10s, for: 3s}", "20s");
        assertHeal("13s", "{partition: {}, at: 10s}", "20s");
        assertHeal("13s", "{rolling: {target: {nodes: [n1]}}, at: 10s}", "20s");
        assertHeal("13s", "{kill: {restart-after: 2s}, every: 3s}", "20s");
        assertHeal("13s", "{kill: {restart-after: 1s}, every: {period: 3s, times: 4}}", "20s");
    }

    private static List<String> notes(String fault, String duration) {
        TrialScenario written = new TrialScenario("notes");
        written.base("{name: notes, system: {name: raft-kv}, workload: {name: register}, duration: " + duration
                + ", faults: [" + fault + "]}");
        List<String> notes = new ArrayList<>();
        AutomaticHeal.add(written.read(Catalog.onClassPath()), notes::add);
        return notes;
    }

    @Test
    void aNoteExplainsWhatHappensToTheHeal() {
        assertEquals(List.of(), notes("{partition: {}, at: 10s, for: 3s}", "20s"));
        assertEquals(
                List.of("partition (faults.0) may last beyond the automatic heal at 45s, so the heal moves to 48s."),
                notes("{partition: {}, at: 40s, for: 8s}", "60s"));
        assertEquals(
                List.of(
                        "partition (faults.0) may last beyond the automatic heal at 13s, so this run has no heal and does"
                                + " not test recovery. To test recovery, make the run longer or set heal."),
                notes("{partition: {}, at: 10s, for: 8s}", "20s"));
        assertEquals(
                List.of("pause (faults.0) waits for the system, so the automatic heal cuts it short if it starts late."
                        + " To choose when the faults end, set heal."),
                notes("{pause: {}, when: {role: leader}, for: 8s}", "20s"));
    }

    @Test
    void aTrialOutsideOfASimulationTestThrowsWithTheExplanation() {
        Trial stale = Trial.of("stale", new Seed(0)).servers(3, Store::new).clients(4, StoreClient::ofAll);
        AssertionError error =
                assertThrows(AssertionError.class, () -> stale.withoutFaults().run(Duration.ofSeconds(20)));
        assertTrue(String.valueOf(error.getMessage()).startsWith("linearizable failed"), error::toString);
    }
}
