package dev.orrery.scenarios.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReachableCodeTest {
    /** Names two situations, in its own code and in that of a class that it uses. */
    private record Server(Host host) implements Process {
        @Override
        public void start() {}

        @Override
        public void receive(NodeId from, Message message) {
            if (from.equals(host.self())) {
                host.sometimes("a server is busy");
            }
            new Helper(host).help("any text");
        }
    }

    private record Helper(Host host) {
        void help(String text) {
            host.sometimes(text);
            host.note("a note");
            Runnable later = () -> host.sometimes("a helper is late");
            later.run();
        }
    }

    @Test
    void constantsOfAllClassesInUseAreFound() {
        assertEquals(
                Set.of("a server is busy", "a helper is late"),
                ReachableCode.in(List.of(Server.class)).situations());
    }
}
