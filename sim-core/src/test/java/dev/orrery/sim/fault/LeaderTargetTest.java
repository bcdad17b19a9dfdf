package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.TestCluster.MS;
import static dev.orrery.sim.fault.TestCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.Scrutiny;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.ProcessFault.Kill;
import dev.orrery.sim.fault.Target.Mode;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes that a kill hits in seeds 1 to 40, if several servers report a role and none of them steps down. */
final class LeaderTargetTest {
    private static final List<List<Integer>> ONE_GROUP = List.of();

    @ParameterizedTest
    @ValueSource(strings = {"leader", "primary"})
    void leaderIsTheNodeThatTookTheRoleLast(String role) {
        assertEquals(Set.of("n2"), hit(Target.role(role), ONE_GROUP, 10, 30, 20), "seeds 1 to 40");
    }

    @Test
    void leadersOfTheSameInstantAreChosenAtRandom() {
        assertEquals(Set.of("n1", "n3"), hit(Target.role("leader"), ONE_GROUP, 30, 10, 30), "seeds 1 to 40");
    }

    @Test
    void eachGroupHasItsOwnLatestLeader() {
        List<List<Integer>> groups = List.of(List.of(0, 1), List.of(2, 3));
        assertEquals(Set.of("n2", "n3"), hit(Target.role("leader"), groups, 10, 20, 40, 30), "seeds 1 to 40");
    }

    @Test
    void serversThatAreNotRedundantShareOneLeader() {
        List<List<Integer>> groups = List.of(List.of(0), List.of(1));
        assertEquals(Set.of("n2"), hit(Target.role("leader"), groups, 10, 20), "seeds 1 to 40");
    }

    @Test
    void otherRolesAreChosenAtRandom() {
        assertEquals(Set.of("n1", "n2"), hit(Target.role("follower"), ONE_GROUP, 10, 20), "seeds 1 to 40");
    }

    @Test
    void fixedNumberOfLeadersIsChosenAtRandom() {
        Target any = new Target(List.of(), null, "leader", false, Mode.FIXED, 1);
        assertEquals(Set.of("n1", "n2"), hit(any, ONE_GROUP, 10, 20), "seeds 1 to 40");
    }

    /** Returns the nodes that were hit, if n1, n2, … take the target's role at the given milliseconds. */
    private static Set<String> hit(Target target, List<List<Integer>> groups, long... millis) {
        PlannedFault kill =
                new PlannedFault(new Kill(null, CrashPolicy.KEEP, null).on(target), new Timing.At(SECOND), null);
        Set<String> hit = new TreeSet<>();
        for (long seed = 1; seed <= 40; seed++) {
            Simulation simulation = new Simulation(new Seed(seed), SimulationConfig.DEFAULT, Scrutiny.DEFAULT);
            FaultInjector faults =
                    new FaultInjector(new FaultPlan(List.of(kill), null, null), simulation, (name, zone) -> {
                        throw new AssertionError("no server joins");
                    });
            List<NodeId> servers = new ArrayList<>();
            for (long at : millis) {
                servers.add(simulation.add(
                        "n" + (servers.size() + 1),
                        host -> new Claimant(host, String.valueOf(target.role()), at * MS)));
            }
            servers.forEach(faults::server);
            faults.electorates(() -> groups.stream()
                    .map(group -> group.stream().map(servers::get).toList())
                    .toList());
            simulation.runUntil(SECOND);
            faults.executed().get(0).nodes().forEach(node -> hit.add(node.name()));
        }
        return hit;
    }

    private record Claimant(Host host, String role, long at) implements Process {
        @Override
        public void start() {
            host.after("claim", at, () -> host.role(role));
        }

        @Override
        public void receive(NodeId from, Message message) {}
    }
}
