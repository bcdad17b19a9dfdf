package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.CapacityFigures.HotKey;
import dev.orrery.scenarios.result.CapacityFigures.ServerLoad;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests of what a result says about the load of servers. */
class CapacityReportTest {
    private static final String HOT_KEY = """
            name: hot-key
            system: {name: dynamo-kv, nodes: 5}
            duration: 1s
            workload:
              name: mv-register
              clients: 100
              rate: %s/s
              keys: {count: 100, distribution: hotspot, hot: 1, hot-share: 90%%}
              mix: {read: 1}
            """;

    private static RunResult run(String text) {
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("load", text).scenario());
        return Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.DEFAULT)
                .result();
    }

    @Test
    void resultWithoutCpuHasNoLoad() {
        CapacityFigures capacity = run(HOT_KEY.formatted(1000)).capacity();

        assertEquals(List.of(), capacity.servers());
    }

    @Test
    void smallRunWithoutCpuHasNoRemark() {
        assertEquals(
                "",
                run(HOT_KEY.formatted(50).replace("clients: 100", "clients: 5"))
                        .capacity()
                        .remark());
    }

    @Test
    void ownersOfAHotKeyAreOverloaded() {
        RunResult result = run(HOT_KEY.formatted(3000) + "cpu: {service-time: 500us}\n");
        CapacityFigures capacity = result.capacity();
        assertEquals(List.of(new HotKey("0", 91)), capacity.hotKeys());
        assertTrue(capacity.remark().contains("overloaded"), capacity::remark);
        ServerLoad busiest = capacity.servers().get(0);
        ServerLoad idlest = capacity.servers().get(4);
        assertTrue(busiest.busyPercent() > 95 && idlest.busyPercent() < 60, capacity::toString);
        assertEquals(
                List.of("cpu", "cpu-queue", "hot-keys"),
                result.exhibits().stream().map(Exhibit::name).limit(3).toList());
    }

    @Test
    void kindThatNoServerReceivesIsNoticed() {
        RunResult result = run(HOT_KEY.formatted(10) + "cpu: {kinds: {Raed: 1ms, read: 1ms}}\n");
        assertTrue(
                result.notices().contains("'cpu.kinds' lists Raed, but no server received such a message"),
                result.notices()::toString);
    }

    private static final String BUSY_CLIENTS = """
            name: busy-clients
            system: {name: raft-kv, nodes: 3}
            duration: 2s
            warm-up: 500ms
            cpu: {cores: 8, service-time: 10us}
            workload: {name: register, clients: %d, rate: 2000/s, keys: {count: 1000}}
            """;

    @Test
    void tooFewClientsForTheRateAreNamed() {
        assertEquals(List.of("workload.clients"), warnings(BUSY_CLIENTS.formatted(5)));
        assertEquals(List.of(), warnings(BUSY_CLIENTS.formatted(50)));
    }

    private static List<String> warnings(String text) {
        return run(text).plan().caveats().stream().map(FaultWarning::key).toList();
    }

    /** During the delay, a request takes over 100 ms, so four clients send fewer than 40 of the 100 requests a second. */
    @Test
    void tooFewClientsDuringADelayAreNamed() {
        String delayed = """
                name: delayed
                system: {name: raft-kv, nodes: 3, options: {election-timeout: 1s}}
                duration: 30s
                warm-up: 3s
                disk: {sync: 0s, write: 0s}
                workload: {name: register, clients: %d, rate: 100/s, timeout: 3s}
                faults: [{delay: {by: 50ms}, at: 12s, for: 5s}]
                """;
        assertEquals(List.of("workload.clients"), warnings(delayed.formatted(4)));
        assertEquals(List.of(), warnings(delayed.formatted(50)));
    }

    @Test
    void failuresInTheWarmUpAreNamed() {
        String election = BUSY_CLIENTS.formatted(50).replace("clients: 50", "clients: 50, timeout: 50ms");
        List<String> remarks = run(election).capacity().latencyRemarks();
        assertEquals(1, remarks.size(), remarks::toString);
        assertTrue(
                remarks.get(0).matches("excludes the warm-up of 500ms, in which \\d+ requests did not succeed in time"),
                remarks::toString);
    }

    @Test
    void runWithoutAWarmUpHasNoRemark() {
        RunResult result = run(
                "name: bare\nsystem: raft-kv\nworkload: register\nduration: 5s\nfaults: [{pause: all, at: 100ms, for: 300ms}]");
        assertEquals(List.of(), result.capacity().latencyRemarks());
    }
}
