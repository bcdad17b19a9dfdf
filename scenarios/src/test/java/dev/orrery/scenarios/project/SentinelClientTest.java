package dev.orrery.scenarios.project;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The built-in clients follow Redis's specification for Sentinel clients. All runs have seed 1. */
@Tag("long")
@Tag("servers")
final class SentinelClientTest {
    /** An operator demotes the primary at 2 s. Its connections stay open, and the Sentinel keeps announcing it. */
    private static final String DEMOTION = """
            system:
              name: real-redis
              nodes: [r1, s1, {name: operator, command: sleep 2; redis-cli -h r1 replicaof operator 6379}]
              options: {topology: sentinel, sentinels: 1}
            duration: 5s
            workload:
              name: register
              clients: 2
              think: 1h
              operations:
                - {client: c1, f: write, key: 1, value: 101, at: 1s}
                - {client: READER, f: read, key: 1, at: 3s}
            """;

    private static RunResult run(String keys) {
        String text = "name: sentinel\n" + keys;
        ScenarioReader.Reading reading = ScenarioReader.read("sentinel", text);
        assertEquals(List.of(), reading.errors());
        return Runs.run(Subject.of(requireNonNull(reading.scenario()), text), new Seed(1), RunOptions.LEAN)
                .result();
    }

    private static void assertSucceeds(long operations, RunResult result) {
        assertEquals(
                List.of(),
                result.checks().stream()
                        .filter(check -> check.verdict() == Verdict.FAIL)
                        .toList());
        assertEquals(operations, result.operations().ok());
    }

    @Test
    void idleClientReconnectsToTheNewPrimary() {
        assertSucceeds(3, run("""
                system:
                  name: real-redis
                  nodes: [r1, r2, s1]
                  options: {topology: sentinel, sentinels: 1, sentinel-config: sentinel down-after-milliseconds main 2000}
                duration: 35s
                workload:
                  name: register
                  clients: 2
                  think: 1h
                  operations:
                    - {client: c2, f: write, key: 1, value: 101, at: 1s}
                    - {client: c1, f: write, key: 1, value: 102, at: 32s}
                    - {client: c2, f: read, key: 1, at: 33s}
                faults:
                  - {pause: {target: {nodes: [r1]}}, at: 12s, for: 6s}
                  - {partition: {groups: [[r1], [r2]]}, at: 31s, for: 3s}
                """));
    }

    @Test
    void newConnectionDoesNotReadFromAReplica() {
        assertSucceeds(1, run(DEMOTION.replace("READER", "c2")));
    }

    @Test
    void openConnectionKeepsReadingFromADemotedPrimary() {
        assertSucceeds(2, run(DEMOTION.replace("READER", "c1")));
    }

    @Test
    void lockClientDoesNotAcquireOnAWritableReplica() {
        String scenario = """
                system:
                  name: real-redis-lock
                  servers: [r1, s1]
                  resource: store
                  options: {topology: sentinel, sentinels: 1, config: "replica-read-only no\\nreplicaof PRIMARY"}
                duration: 3s
                workload: {name: critical-section, clients: 1, think: 1s, options: {length: 100ms}}
                """;

        assertSucceeds(0, run(scenario.replace("PRIMARY", "s1 6379")));
        // On a primary, the client acquires and releases the lock three times.
        assertSucceeds(6, run(scenario.replace("PRIMARY", "no one")));
    }
}
