package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.ExactlyOnceTest.Orders;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A shop and its payments, which must have the same orders in the end. */
final class QuietAndEqualTest {
    /** A service whose answer changes each second. */
    record Restless(Host host) implements Server {
        @Override
        public void receive(NodeId from, Message message) {}

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            reply.with(new Orders(List.of(host.clock().monotonic() / 1_000_000_000)));
        }
    }

    private static Trial trial(int copies) {
        return ExactlyOnceTest.services(copies)
                .quietAndEqual("shop", "payment")
                .rate(10)
                .faults("[{pause: {}, every: 3s, for: 200ms}]");
    }

    private static void assertFails(Trial trial, String message) {
        AssertionError failure = assertThrows(AssertionError.class, trial::run);
        assertTrue(String.valueOf(failure.getMessage()).contains(message), failure::toString);
    }

    @Test
    void equalCopiesPassAMinuteAfterTheLastFault() {
        FinishedRun run = trial(1).run();
        assertEquals("quiet-and-equal", run.result().checks().get(0).name());
        assertEquals(
                20_000_000_000L,
                Objects.requireNonNull(run.executedScenario().faults().heal()).at());
        assertTrue(run.history().operations().stream()
                .allMatch(each -> each.f().equals("add")
                        ? each.invokedAt() <= 20_000_000_000L
                        : each.invokedAt() >= 80_000_000_000L));
    }

    @Test
    void copyWithARepeatedOrderFails() {
        assertFails(trial(2), "shop and payment differ a minute after the last fault and the last add: ");
    }

    @Test
    void copyThatStillChangesFails() {
        assertFails(
                trial(1).program("payment", (host, all) -> new Restless(host)),
                "payment still changes a minute after the last fault and the last add: 80 is once in read #");
    }

    @Test
    void runWithoutTimeForTheMinuteIsRefused() {
        assertEquals(
                "the run is too short for quietAndEqual: it must last longer than 65s, such as 85s",
                assertThrows(IllegalArgumentException.class, () -> trial(1).run(Duration.ofSeconds(20)))
                        .getMessage());
    }
}
