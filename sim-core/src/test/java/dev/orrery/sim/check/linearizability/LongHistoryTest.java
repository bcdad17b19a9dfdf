package dev.orrery.sim.check.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.linearizability.PlainObject.Request;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.history.History;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/**
 * Long histories that are legal by construction pass, and fail when their last answer is changed. {@code -Dlength=100000} sets
 * the number of operations.
 */
@Tag("seeds")
final class LongHistoryTest {
    private static final int LENGTH = Integer.getInteger("length", Boolean.getBoolean("orrery.allSeeds") ? 1_000 : 100);
    private static final long STEPS = 500L * LENGTH;
    private static final RandomHistory.Shape SHAPE = new RandomHistory.Shape(5, LENGTH, 1, 0, 2, 0);

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"PEEKED_QUEUE", "PEEKED_STACK", "DEQUE"})
    void longLegalHistoryPasses(PlainObject object) {
        CheckResult result = checkChanged(object, answer -> answer);

        assertEquals(Outcome.PASS, result.outcome(), result.message());
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"PEEKED_QUEUE", "PEEKED_STACK", "DEQUE"})
    void longHistoryWithAWrongLastAnswerFails(PlainObject object) {
        CheckResult result = checkChanged(object, answer -> contradicting(object, answer));

        assertEquals(Outcome.FAIL, result.outcome(), result.message());
    }

    private static CheckResult checkChanged(PlainObject object, UnaryOperator<@Nullable Object> change) {
        History history = RandomHistory.ending(object, SHAPE, 1, last(object), change);
        return new LinearizabilityCheck(new Models().named(object.model()), STEPS).check(history);
    }

    /** Two requests, the first of which leaves only one possible answer to the second. */
    private static List<Request> last(PlainObject object) {
        return switch (object) {
            case KEY_VALUE, APPEND, COUNTER, SET -> twice("read", null);
            case TEXT -> twice("get", null);
            case MULTI_REGISTER -> twice("txn", List.of(Arrays.asList("r", "k0", null)));
            case QUEUE -> List.of(new Request("enqueue", -1L), new Request("dequeue", null));
            case STACK -> List.of(new Request("push", -1L), new Request("pop", null));
            case PRIORITY_QUEUE -> List.of(new Request("insert", -1L), new Request("poll", null));
            case PEEKED_QUEUE -> List.of(new Request("enqueue", -1L), new Request("peek", null));
            case PEEKED_STACK -> List.of(new Request("push", -1L), new Request("peek", null));
            case PEEKED_PRIORITY_QUEUE -> List.of(new Request("insert", -1L), new Request("peek", null));
            case DEQUE -> List.of(new Request("push-back", -1L), new Request("pop-back", null));
            case COUNTING_SEMAPHORE -> List.of(new Request("incr", null), new Request("decr", null));
            case MUTEX, OWNER_MUTEX, REENTRANT_MUTEX, FENCED_MUTEX, REENTRANT_FENCED_MUTEX -> twice("acquire", null);
            case SEMAPHORE -> twice("acquire", 2L);
        };
    }

    private static List<Request> twice(String f, @Nullable Object input) {
        return List.of(new Request(f, input), new Request(f, input));
    }

    /** An answer that the last request cannot have if this is the right one. */
    private static @Nullable Object contradicting(PlainObject object, @Nullable Object right) {
        if (object == PlainObject.KEY_VALUE) {
            return right == null ? 0L : null;
        }
        Object answer = Objects.requireNonNull(right);
        return switch (object) {
            case MULTI_REGISTER -> List.of(Arrays.asList("r", "k0", valueRead(answer) == null ? 0L : null));
            case APPEND, SET -> another((List<?>) answer);
            case TEXT -> answer + "0";
            case COUNTER -> (Long) answer + 1;
            case KEY_VALUE, QUEUE, STACK, PRIORITY_QUEUE, PEEKED_QUEUE, PEEKED_STACK, PEEKED_PRIORITY_QUEUE, DEQUE ->
                null;
            case COUNTING_SEMAPHORE -> false;
            case MUTEX, OWNER_MUTEX, REENTRANT_MUTEX, FENCED_MUTEX, REENTRANT_FENCED_MUTEX, SEMAPHORE -> true;
        };
    }

    private static @Nullable Object valueRead(Object steps) {
        return ((List<?>) ((List<?>) steps).get(0)).get(2);
    }

    /** The list without its last element, or with one if it is empty. */
    private static List<?> another(List<?> elements) {
        return elements.isEmpty() ? List.of(0L) : elements.subList(0, elements.size() - 1);
    }
}
