package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.random.Seed;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Partitions between two sides, with seed 1. */
final class PartitionBetweenTest {
    /** At 2 s, n2 is the leader. */
    private static final String RAFT = """
            name: between
            system: {name: raft-kv, nodes: 3}
            workload: register
            duration: 3s
            faults: [{partition: {between: %s}, at: 2s, for: 500ms}]
            """;

    private static FinishedRun run(String text) {
        return Runs.run(
                Subject.of(requireNonNull(ScenarioReader.read("between", text).scenario()), text),
                new Seed(1),
                RunOptions.DEFAULT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [n1, n2]                 | [[[n1, n3], [n2, n3]]]
            [leader, n3]             | [[[n2, n1], [n3, n1]]]
            [follower, n3]           | [[[n1, n2], [n3, n2]]]
            [servers, [leader, c1]]  | [[[n1, n3], [n2, c1]]]
            [leader, n2]             | []
            [candidate, n2]          | []
            [servers, [n1, n2, n3]]  | []
            """)
    void otherServersReachBothSides(String sides, String groups) {
        assertEquals(
                groups,
                run(RAFT.formatted(sides)).faults().stream()
                        .map(fault -> ((Partition) fault.planned().fault()).groups())
                        .toList()
                        .toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            between: [n1, n2]                # n1 and n2 cannot reach each other
            groups: [[n1, n3], [n2, n3]]     # n1 and n2 cannot reach each other
            between: [[n1, c1], n2]          # [n1, c1] and n2 cannot reach each other
            between: [n1, servers]           # the network is split into n1 | n2 and n3
            """)
    void descriptionOmitsNodesThatReachBothSides(String keys, String description) {
        assertEquals(
                description,
                run(RAFT.replace("between: %s", keys))
                        .result()
                        .plan()
                        .steps()
                        .get(0)
                        .what());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[n1]",
                "[n1, n2, n3]",
                "[n1, [n1, n2]]",
                "[servers, servers]",
                "[n1, holder]",
                "[n1, n2], target: n3",
                "[n1, n2], shape: halves",
                "[n1, n2], groups: [[n1]]"
            })
    void rejectsUnclearSides(String sides) {
        assertNull(ScenarioReader.read("between", RAFT.formatted(sides)).scenario());
    }

    @ParameterizedTest
    @CsvSource({"false, FAIL", "true, PASS"})
    void partitionedHolderOutlivesItsLeaseUnlessItChecks(boolean checks, Verdict expected) {
        assertEquals(expected, run("""
                name: between
                system: {name: raft-lease-lock, servers: 3, options: {lease: 2s, checks-lease: %s}}
                workload: {name: critical-section, clients: 2, options: {length: 5s}}
                duration: 30s
                faults: [{partition: {between: [holder, servers]}, when: {event: lock-acquired}, for: 6s}]
                """.formatted(checks)).result().outcome().verdict());
    }

    @ParameterizedTest
    @CsvSource({"n1, 1", "n3, 0"})
    void shrinkingDropsThePartitionWithItsSide(String removed, int faults) {
        assertEquals(
                faults,
                NodeRemoval.withoutNodes(
                                requireNonNull(ScenarioReader.read("between", RAFT.formatted("[leader, n3]"))
                                        .scenario()),
                                List.of(removed))
                        .faults()
                        .faults()
                        .size());
    }
}
