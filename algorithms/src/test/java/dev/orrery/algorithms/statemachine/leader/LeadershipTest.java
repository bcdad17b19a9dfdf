package dev.orrery.algorithms.statemachine.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.node.NodeId;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The history of leaders, from the reports of servers. */
final class LeadershipTest {
    private static final NodeId N1 = new NodeId(0, "n1");
    private static final NodeId N2 = new NodeId(1, "n2");

    private final Leadership leadership = new Leadership(Map.of());

    private void leads(NodeId server, long term, long at) {
        leadership.state(server, "term", term, at);
        leadership.role(server, "leader", at);
    }

    private String reason(long from, long to) {
        return "" + new LeaderStallReason(leadership).between(from, to);
    }

    @Test
    void leaderOfALaterTermReplacesTheEarlierOne() {
        leads(N1, 1, 10);
        leads(N2, 2, 20);
        assertEquals("n2 was the leader of term 2 but committed nothing", reason(25, 40));
    }

    @Test
    void lateWinnerOfAnEarlierTermIsIgnored() {
        leads(N2, 2, 10);
        leads(N1, 1, 20);
        assertEquals("n2 was the leader of term 2 but committed nothing", reason(30, 40));
    }
}
