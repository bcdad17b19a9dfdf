package dev.orrery.algorithms.dynamo.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.dynamo.DynamoOptions;
import dev.orrery.algorithms.dynamo.DynamoRules;
import dev.orrery.algorithms.dynamo.ring.PartitionTable;
import dev.orrery.algorithms.dynamo.ring.Partitions;
import dev.orrery.algorithms.dynamo.ring.View;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BalanceTest {
    private static final int SERVERS = 10;

    private static DynamoOptions options(int replicas, int vnodes, int partitions) {
        return new DynamoOptions(
                replicas,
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
                vnodes,
                partitions,
                1,
                1,
                DynamoOptions.Conflicts.SIBLINGS,
                false,
                true,
                true);
    }

    /** Returns the number of partitions of each server, for a random ring. */
    private static List<Integer> owned(int ring, DynamoOptions options, int zones) {
        List<View.Member> members = new ArrayList<>();
        for (int i = 0; i < SERVERS; i++) {
            members.add(new View.Member(new NodeId(i, "s" + ring + "-" + i), 1));
        }
        DynamoRules rules = new DynamoRules();
        PartitionTable table = new PartitionTable(
                new View(1, members),
                new Partitions(options.partitions()),
                options.replicas(),
                node -> new Member(node.name(), 1, "zone" + node.index() % zones),
                servers -> rules.walk(servers, options.vnodes()));
        List<Integer> owned = new ArrayList<>();
        for (View.Member member : members) {
            int count = 0;
            for (int partition = 0; partition < options.partitions(); partition++) {
                count += table.owners(partition).contains(member.node()) ? 1 : 0;
            }
            owned.add(count);
        }
        return owned;
    }

    @Test
    void aboutOneRingInAHundredExceedsTheOnePercentBounds() {
        for (DynamoOptions options : List.of(options(3, 64, 256), options(3, 8, 1024), options(1, 100, 512))) {
            Balance balance = Balance.of(SERVERS, options.replicas(), options);
            int beyond = 0;
            for (int ring = 0; ring < 200; ring++) {
                beyond += owned(ring, options, 1).stream()
                                .anyMatch(count -> count < balance.low(0.01) || count > balance.high(0.01))
                        ? 1
                        : 0;
            }
            assertTrue(beyond <= 4, beyond + " of 200 rings with " + options);
        }
    }

    /** With as many zones as replicas, each zone holds every key once; otherwise this holds on average. */
    @Test
    void boundsHoldWithinEachZone() {
        for (int replicas : List.of(1, 2, 3)) {
            DynamoOptions options = options(replicas, 64, 256);
            Balance balance = Balance.of(SERVERS / 2, replicas / 2.0, options);
            int beyond = 0;
            for (int ring = 0; ring < 200; ring++) {
                beyond += owned(ring, options, 2).stream()
                                .anyMatch(count -> count < balance.low(0.01) || count > balance.high(0.01))
                        ? 1
                        : 0;
            }
            assertTrue(beyond <= 4, beyond + " of 200 rings with " + replicas + " replicas in 2 zones");
        }
    }

    @Test
    void boundsAreNotMuchWiderThanNecessary() {
        Balance balance = Balance.of(SERVERS, 3, options(3, 64, 256));
        assertEquals(76.8, balance.mean(), 1e-9);
        assertTrue(balance.high(0.01) < 1.6 * balance.mean(), () -> "up to " + balance.high(0.01));
        assertTrue(balance.low(0.01) > 0.6 * balance.mean(), () -> "from " + balance.low(0.01));
    }
}
