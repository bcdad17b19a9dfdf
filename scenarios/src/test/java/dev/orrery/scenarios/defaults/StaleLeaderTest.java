package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Seed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two leaders in different terms are safe for writes, even for a client that reaches only the stale leader. */
@Tag("slow")
final class StaleLeaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"log", "read-index"})
    void staleLeaderAcknowledgesNoWrite(String reads) {
        Scenario scenario = WidenedScenario.read("""
                name: stale
                system: {name: raft-kv, nodes: 3, options: {reads: %s}}
                duration: 6s
                workload: {name: register, clients: 2, rate: 20/s}
                faults: [{partition: {groups: [[n1, c1], [n2, n3, c2]]}, at: 2s, for: 4s}]
                """.formatted(reads)).orElseThrow();
        int overlaps = 0;
        for (int seed = 0; seed < 10; seed++) {
            FinishedRun run = Runs.run(Subject.of(scenario, ""), new Seed(seed), RunOptions.DEFAULT);
            if (!run.result().details().overlaps().isEmpty()) {
                overlaps++;
                List<String> writers = run.history().operations().stream()
                        .filter(each -> each.f().equals("write")
                                && each.outcome() == Operation.Outcome.OK
                                && each.invokedAt() > 2_000_000_000L
                                && each.completedAt() < 6_000_000_000L)
                        .map(Operation::client)
                        .distinct()
                        .toList();
                assertEquals(List.of("c2"), writers, "seed " + seed);
            }
        }
        assertTrue(overlaps > 0);
    }
}
