package dev.orrery.algorithms.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MonitorTest {
    @Test
    void monitorVotesOnceInATermDespiteACrash() {
        PrimaryCopy system = new PrimaryCopy();
        Cluster cluster = system.cluster(
                List.of(new NodeId(0, "n1")),
                Options.initial(system.options()).with("failover", "monitors").with("monitors", "1"));
        Simulation simulation = new Simulation(new Seed(1), SimulationConfig.DEFAULT);
        NodeId monitor = simulation.add("n1", cluster::server);
        List<Message> votes = new ArrayList<>();
        simulation.at(
                Duration.ofMillis(100), () -> simulation.diskFaults(monitor).stall());
        simulation.add("first", host -> new Candidate(host, monitor, 200_000_000, votes));
        simulation.at(Duration.ofMillis(300), () -> {
            simulation.kill(monitor, CrashPolicy.LOSE_UNSYNCED);
            simulation.diskFaults(monitor).resume();
            simulation.restart(monitor);
        });
        simulation.add("second", host -> new Candidate(host, monitor, 400_000_000, votes));
        simulation.runUntil(Duration.ofMillis(500));
        assertEquals(List.of(new CopyMessage.Support(2)), votes, "seed 1");
    }

    private record Candidate(Host host, NodeId voter, long delayNanos, List<Message> votes) implements Process {
        @Override
        public void start() {
            host.after("stand", delayNanos, () -> host.send(voter, new CopyMessage.Candidacy(2, 0, 1)));
        }

        @Override
        public void receive(NodeId from, Message message) {
            votes.add(message);
        }
    }
}
