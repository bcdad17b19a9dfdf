package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.history.History;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two services that each keep a list of orders. */
final class ExactlyOnceTest {
    record Add(long order) implements Message {}

    record Read() implements Message {}

    record Orders(List<Long> orders) implements Message {}

    /** The shop, which keeps orders and sends them to the payments. */
    record Shop(Host host, NodeId payments, List<Long> orders) implements Server {
        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            if (request instanceof Add add) {
                orders.add(add.order());
                host.send(payments, add);
            }
            reply.with(new Orders(List.copyOf(orders)));
        }
    }

    /** The payments, which keep the first ten orders once, and the next one several times or never. */
    record Payments(int copies, List<Long> orders) implements Server {
        @Override
        public void receive(NodeId from, Message message) {
            orders.addAll(Collections.nCopies(orders.size() == 10 ? copies : 1, ((Add) message).order()));
        }

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            reply.with(new Orders(List.copyOf(orders)));
        }
    }

    /** Sends orders to the shop, or reads one of the lists. */
    record Customer(Host host, List<NodeId> servers) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            boolean isPayment = "payment".equals(operation.key());
            host.request(
                    servers.get(isPayment ? 1 : 0),
                    operation.value() instanceof Long order ? new Add(order) : new Read(),
                    timeoutNanos,
                    completion.fromAnswer(answer -> ((Orders) answer).orders()));
        }
    }

    /** Returns the two services with their customers. */
    static Trial services(int copies) {
        return services(Trial.of("orders", new Seed(1)), copies);
    }

    static Trial services(Trial trial, int copies) {
        return trial.program("shop", (host, all) -> new Shop(host, all.get(1), new ArrayList<>()))
                .program("payment", (host, all) -> new Payments(copies, new ArrayList<>()))
                .clients(2, Customer::new);
    }

    private static FinishedRun run(int copies) {
        return services(copies).exactlyOnce("shop", "payment").withoutFaults().run(Duration.ofSeconds(8));
    }

    private static void assertFails(int copies, String message) {
        AssertionError failure = assertThrows(AssertionError.class, () -> run(copies));
        assertTrue(String.valueOf(failure.getMessage()).contains(message), failure::toString);
    }

    @Test
    void everyOrderInBothListsOncePasses() {
        assertEquals(
                List.of("exactly-once"),
                run(1).result().checks().stream().map(check -> check.name()).toList());
    }

    @Test
    void repeatedPaymentFails() {
        assertFails(2, " is once in shop, 2 times in payment; add #");
    }

    @Test
    void missingPaymentFails() {
        assertFails(0, " is once in shop, not in payment; add #");
    }

    @Test
    void duplicateOfAnOpenAddFails() {
        History history = new History();
        history.invoke(0, "add", null, 1L, 0, 0);
        history.ok(history.invoke(1, "read", "orders", null, 1, 1), List.of(1L, 1L), 2);
        assertEquals(
                CheckResult.Outcome.FAIL,
                new ExactlyOnce(List.of("orders")).check(history).outcome());
    }
}
