package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Sets that three servers send each other, under the workload {@code g-set} and partitions. */
final class GrowSetTest {
    record Add(long element) implements Message {}

    record Read() implements Message {}

    record Elements(List<Long> elements) implements Message {}

    /** Sends its elements to the others every 100 ms, for as long as it is patient. */
    record Replica(Host host, List<NodeId> all, int patience, TreeSet<Long> elements) implements Server {
        @Override
        public void start() {
            host.after("share", Duration.ofMillis(100), () -> share(0));
        }

        private void share(int round) {
            all.forEach(other -> host.send(other, new Elements(List.copyOf(elements))));
            if (round < patience) {
                host.after("share", Duration.ofMillis(100), () -> share(round + 1));
            }
        }

        @Override
        public void receive(NodeId from, Message message) {
            elements.addAll(((Elements) message).elements());
        }

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            if (request instanceof Add add) {
                elements.add(add.element());
            }
            reply.with(new Elements(List.copyOf(elements)));
        }
    }

    /** A client of one server. */
    record Reader(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            Long element = (Long) operation.value();
            host.request(
                    servers.get(host.self().index() % servers.size()),
                    element == null ? new Read() : new Add(element),
                    timeoutNanos,
                    completion.fromAnswer(answer -> element == null ? ((Elements) answer).elements() : null));
        }
    }

    private static void run(int patience) {
        Trial.of("sets", new Seed(1))
                .servers(3, (host, all) -> new Replica(host, all, patience, new TreeSet<>()))
                .clients(3, Reader::new)
                .workload("g-set")
                .faults(Nemesis.Profile.PARTITIONS)
                .run(Duration.ofSeconds(35));
    }

    @Test
    void setsThatAreSentAgainHoldEveryElementInTheEnd() {
        run(Integer.MAX_VALUE);
    }

    /** The servers stop after ten seconds, and the load after twenty. */
    @Test
    void elementThatIsNeverSentIsMissing() {
        AssertionError failure = assertThrows(AssertionError.class, () -> run(100));
        assertTrue(String.valueOf(failure.getMessage()).contains(" is missing "), failure::toString);
    }
}
