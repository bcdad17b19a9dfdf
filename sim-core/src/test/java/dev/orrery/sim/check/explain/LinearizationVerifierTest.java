package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class LinearizationVerifierTest {
    private final History history = new History();

    @Test
    void legalOrderHasNoFlaw() {
        ok("write", 1, null);
        ok("read", null, 1);
        assertNull(flaw(0, 1));
    }

    @Test
    void operationOfUnknownOutcomeIsOptional() {
        history.info(history.invoke(0, "write", null, 1, 0, 0), "timeout", 0);
        ok("read", null, null);
        assertNull(flaw(1));
        assertNull(flaw(1, 0));
    }

    @Test
    void missingAnsweredOperationIsAFlaw() {
        ok("write", 1, null);
        ok("write", 2, null);
        assertEquals("operation 1 completed, but is missing", flaw(0));
    }

    @Test
    void repeatedOperationIsAFlaw() {
        ok("write", 1, null);
        assertEquals("operation 0 occurs twice", flaw(0, 0));
    }

    @Test
    void operationOfAnotherObjectIsAFlaw() {
        ok("write", 1, null);
        ok("write", 2, null);
        List<Interval> all = Interval.of(history);
        assertEquals(
                "operation 1 does not belong to the object",
                LinearizationVerifier.flaw(new KeyValueModel(), all.subList(0, 1), all));
    }

    @Test
    void orderAgainstRealTimeIsAFlaw() {
        ok("write", 1, null);
        ok("write", 2, null);
        assertEquals("operation 0 returned before operation 1 was invoked, but comes after it", flaw(1, 0));
    }

    @Test
    void answerThatTheModelDoesNotGiveIsAFlaw() {
        ok("write", 1, null);
        ok("read", null, 2);
        assertEquals("operation 1 cannot return its result in state 1", flaw(0, 1));
    }

    private @Nullable String flaw(int... order) {
        List<Interval> all = Interval.of(history);
        return LinearizationVerifier.flaw(
                new KeyValueModel(), all, IntStream.of(order).mapToObj(all::get).toList());
    }

    private void ok(String f, @Nullable Object input, @Nullable Object answer) {
        history.ok(history.invoke(history.size(), f, null, input, 0, 0), answer, 0);
    }
}
