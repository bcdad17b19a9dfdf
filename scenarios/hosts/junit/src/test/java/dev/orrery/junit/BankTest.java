package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A bank of a test, whose money must neither be made nor lost. */
final class BankTest {
    record Transfer(Object from, Object to, long amount) implements Message {}

    record Read() implements Message {}

    record Balances(Map<Object, Long> balances) implements Message {}

    /** Keeps the balances. Of a transfer above the limit, only the limit arrives. */
    record Bank(long limit, Map<Object, Long> balances) implements Server {
        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            if (request instanceof Transfer transfer && balance(transfer.from()) >= transfer.amount()) {
                balances.put(transfer.from(), balance(transfer.from()) - transfer.amount());
                balances.put(transfer.to(), balance(transfer.to()) + Math.min(transfer.amount(), limit));
            }
            reply.with(new Balances(new TreeMap<>(balances)));
        }

        private long balance(Object account) {
            return balances.getOrDefault(account, 100L);
        }
    }

    record Customer(Host host, NodeId bank) implements Client {
        @Override
        public void invoke(Invocation operation, long timeoutNanos, Completion completion) {
            Message request = operation.value() instanceof Map<?, ?> transfer
                    ? new Transfer(part(transfer, "from"), part(transfer, "to"), (Long) part(transfer, "amount"))
                    : new Read();
            host.request(bank, request, timeoutNanos, completion.fromAnswer(answer -> ((Balances) answer).balances()));
        }
    }

    private static Object part(Map<?, ?> transfer, String name) {
        return Objects.requireNonNull(transfer.get(name));
    }

    private static void run(long limit) {
        Map<Object, Long> initial = new TreeMap<>();
        for (long account = 0; account < 8; account++) {
            initial.put(account, 100L);
        }
        Trial.of("bank", new Seed(1))
                .program("bank", (host, all) -> new Bank(limit, initial))
                .clients(2, (host, all) -> new Customer(host, all.get(0)))
                .workload("bank")
                .set("checks", "[total]")
                .withoutFaults()
                .run(Duration.ofSeconds(3));
    }

    @Test
    void transfersKeepTheTotal() {
        run(Long.MAX_VALUE);
    }

    @Test
    void lostMoneyFails() {
        AssertionError failure = assertThrows(AssertionError.class, () -> run(4));
        assertTrue(String.valueOf(failure.getMessage()).contains("total failed"), failure::toString);
    }
}
