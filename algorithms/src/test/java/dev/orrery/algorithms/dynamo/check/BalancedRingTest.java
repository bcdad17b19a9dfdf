package dev.orrery.algorithms.dynamo.check;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.dynamo.DynamoOptions;
import dev.orrery.algorithms.dynamo.ring.PartitionTable;
import dev.orrery.algorithms.dynamo.ring.Partitions;
import dev.orrery.algorithms.dynamo.ring.View;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The check on a ring with a staged bug of the placement. */
final class BalancedRingTest {
    @Test
    void ringWithOneOwnerIsReported() {
        DynamoOptions options = new DynamoOptions(
                1,
                1,
                1,
                false,
                true,
                true,
                1,
                1,
                1,
                1,
                1,
                1,
                true,
                256,
                256,
                1,
                1,
                DynamoOptions.Conflicts.SIBLINGS,
                false,
                true,
                true);
        PartitionTable table = new PartitionTable(
                new View(1, List.of(new View.Member(new NodeId(0, "n1"), 1), new View.Member(new NodeId(1, "n2"), 1))),
                new Partitions(options.partitions()),
                options.replicas(),
                node -> new Member(node.name(), 1, ""),
                servers -> (hash, count) -> List.of("n1", "n2"));
        String violation = String.valueOf(new BalancedRing().check(table, options));
        assertTrue(violation.startsWith("n1 owns 256 partitions in the view of epoch 1"), violation);
    }
}
