package dev.orrery.scenarios.run.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.node.NodeId;
import org.junit.jupiter.api.Test;

/** The time in which several nodes have a role that only one should have. */
final class RoleOverlapTest {
    @Test
    void thirdLeaderDoesNotRestartTheOverlap() {
        RoleOverlap overlap = RoleOverlap.ofLeaders();
        for (int i = 0; i < 3; i++) {
            overlap.role(new NodeId(i, "n" + (i + 1)), "leader", i * 10L);
        }
        overlap.down(new NodeId(0, "n1"), 30);
        overlap.role(new NodeId(1, "n2"), "follower", 45);
        overlap.role(new NodeId(1, "n2"), "leader", 90);
        assertEquals(35, overlap.longest(0, 100));
    }
}
