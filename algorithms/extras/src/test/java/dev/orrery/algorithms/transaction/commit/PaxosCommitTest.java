package dev.orrery.algorithms.transaction.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class PaxosCommitTest {
    private static final long MS = 1_000_000;

    /** Commits a transaction of five managers, while some acceptors crash, and returns the outcomes of the managers that are up. */
    private static List<@Nullable Boolean> outcomes(
            long seed, int acceptors, boolean isFaster, int crashes, boolean canCommit) {
        Simulation simulation = new Simulation(
                new Seed(seed),
                new SimulationConfig(
                        new NetworkConfig(Distribution.exponential(MS), Probability.NEVER, Probability.NEVER),
                        DiskConfig.DEFAULT,
                        1_000_000));
        List<NodeId> nodes = simulation.add(List.of("n1", "n2", "n3", "n4", "n5"), (host, all) -> {
            CommitGroup group = new CommitGroup(all, all.subList(0, acceptors), isFaster);
            return new PaxosCommit(host, group, canCommit || host.self().index() != 3, 20 * MS);
        });
        RandomStream random = new RandomStream(seed);
        List<NodeId> crashed = new ArrayList<>(nodes.subList(0, acceptors));
        random.shuffle(crashed);
        crashed = crashed.subList(0, crashes);
        crashed.forEach(node ->
                simulation.at(random.between(0, 8 * MS), () -> simulation.kill(node, CrashPolicy.LOSE_UNSYNCED)));
        simulation.runUntil(2_000 * MS);
        List<@Nullable Boolean> outcomes = new ArrayList<>();
        for (NodeId node : nodes) {
            if (!crashed.contains(node)) {
                outcomes.add(((PaxosCommit) Objects.requireNonNull(simulation.process(node))).outcome());
            }
        }
        return outcomes;
    }

    @Test
    void managersAgreeAlthoughAMinorityOfAcceptorsCrashes() {
        int commits = 0;
        for (long seed = 0; seed < 300; seed++) {
            int acceptors = seed % 2 == 0 ? 3 : 5;
            List<@Nullable Boolean> all = outcomes(seed, acceptors, seed % 3 == 0, acceptors / 2, true);
            long it = seed;
            all.forEach(outcome -> assertNotNull(outcome, () -> all + " at seed " + it));
            assertEquals(1, new TreeSet<>(all).size(), () -> all + " at seed " + it);
            commits += Boolean.TRUE.equals(all.get(0)) ? 1 : 0;
        }
        assertTrue(commits > 30 && commits < 270, "both outcomes occur: " + commits);
    }

    @Test
    void transactionCommitsOnlyIfAllManagersArePrepared() {
        for (long seed = 0; seed < 20; seed++) {
            assertEquals(List.of(true, true, true, true, true), outcomes(seed, 3, false, 0, true));
            assertEquals(List.of(false, false, false, false, false), outcomes(seed, 3, true, 0, false));
        }
    }

    @Test
    void twoPhaseCommitBlocksWhenItsOnlyAcceptorCrashes() {
        long blocked = 0;
        for (long seed = 0; seed < 50; seed++) {
            blocked += outcomes(seed, 1, false, 1, true).stream()
                    .filter(Objects::isNull)
                    .count();
        }
        assertTrue(blocked > 20, "managers without an outcome: " + blocked);
    }
}
