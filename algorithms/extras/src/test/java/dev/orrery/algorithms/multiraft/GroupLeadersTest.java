package dev.orrery.algorithms.multiraft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GroupLeadersTest {
    private static final long MS = 1_000_000;
    private static final NodeId N1 = new NodeId(0, "n1");
    private static final NodeId N2 = new NodeId(1, "n2");
    private static final NodeId N3 = new NodeId(2, "n3");

    @Test
    void groupsShareServersAndHaveNamesOfTheirOwn() {
        Groups groups = new Groups(List.of(N1, N2, N3), 2, 4);

        assertEquals(List.of(List.of(N1, N2), List.of(N2, N3), List.of(N3, N1), List.of(N1, N2)), groups.all());
        assertEquals(List.of(0, 2, 3), groups.on(N1));
        assertEquals(
                List.of("n1", "n2", "n3", "n1/3"),
                groups.names().stream().map(NodeId::name).toList());
    }

    @Test
    void outageIsExplainedByTheGroupsWithoutALeader() {
        GroupLeaders leaders = new GroupLeaders(new Groups(List.of(N1, N2, N3), 2, 2));
        Simulation simulation = new Simulation(new Seed(1), SimulationConfig.DEFAULT);
        simulation.observe(leaders.observer());
        simulation.at(10 * MS, () -> leaders.changed(0, N1, true));
        simulation.at(20 * MS, () -> leaders.changed(1, N2, true));
        simulation.at(50 * MS, () -> leaders.changed(0, N1, false));
        simulation.at(90 * MS, () -> leaders.changed(0, N2, true));
        // N1 did not know that it was replaced.
        simulation.at(95 * MS, () -> leaders.changed(0, N1, false));
        simulation.runUntil(200 * MS);
        assertEquals(
                List.of(List.of(0L, 10 * MS), List.of(0L, 20 * MS), List.of(50 * MS, 90 * MS)),
                leaders.facts().stream()
                        .map(fact -> List.of(fact.from(), fact.until()))
                        .toList());
    }
}
