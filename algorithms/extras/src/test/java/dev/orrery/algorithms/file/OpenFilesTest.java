package dev.orrery.algorithms.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.file.fs.RingFs;
import dev.orrery.algorithms.file.tree.Part;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class OpenFilesTest {
    @Test
    void readFindsBlocksThatMovedWhileTheFileWasOpen() {
        RingFs system = new RingFs();
        Cluster cluster = system.cluster(
                List.of(new NodeId(0, "n1"), new NodeId(1, "n2")),
                Options.initial(system.options())
                        .with("metadata-servers", "1")
                        .with("copies", "1")
                        .with("write-quorum", "1"));
        Simulation simulation = new Simulation(new Seed(1), SimulationConfig.DEFAULT);
        NodeId metadata = simulation.add("n1", cluster::server);
        NodeId replaced = simulation.add("n2", cluster::server);
        List<@Nullable Object> responses = new ArrayList<>();
        simulation.add("c1", host -> new Reader(host, cluster.client(host), responses));
        simulation.at(Duration.ofSeconds(4), () -> simulation.add("n3", cluster::server));
        simulation.at(Duration.ofSeconds(5), () -> simulation.operate(metadata, "remove-node", replaced));
        simulation.at(Duration.ofSeconds(7), () -> simulation.remove(replaced));
        simulation.runUntil(Duration.ofSeconds(10));
        assertEquals(Part.toValue(List.of(new Part(1L, 0, 100))), responses.get(3), "seed 1");
    }

    private record Reader(Host host, Client client, List<@Nullable Object> responses) implements Process, Completion {
        private static final long SECOND = 1_000_000_000L;

        @Override
        public void start() {
            invokeAt(1, "create", "/log");
            invokeAt(2, "append", List.of("/log", 1L, 100L));
            invokeAt(3, "open", "/log");
            invokeAt(8, "pread", List.of(1L, 0L, 100L));
        }

        private void invokeAt(int second, String f, Object value) {
            host.after(f, second * SECOND, () -> client.invoke(new Invocation(f, 1L, value), SECOND, this));
        }

        @Override
        public void receive(NodeId from, Message message) {
            client.receive(from, message);
        }

        @Override
        public void ok(@Nullable Object response) {
            responses.add(response);
        }

        @Override
        public void fail(String why) {
            responses.add(why);
        }

        @Override
        public void info(String why) {
            responses.add(why);
        }
    }
}
