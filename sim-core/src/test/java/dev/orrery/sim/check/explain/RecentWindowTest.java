package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.explain.Decider.Answer;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The first subset that a violation is looked for in: recent operations, and the dependencies of the last answer. */
final class RecentWindowTest {
    private static final int MIN_OPERATIONS = 16;

    private final History history = new History();

    @Test
    void windowOfAStaleReadContainsItsOldWrite() {
        ok("write", 0, null);
        writeAndRead(20);
        ok("read", null, 0);

        // The first of the recent operations reads a value written before them, and is left out.
        List<Integer> expected = new ArrayList<>(List.of(0));
        expected.addAll(range(history.size() - MIN_OPERATIONS + 1, history.size()));
        assertEquals(expected, window());
    }

    @Test
    void windowContainsLastReturnEvenIfInvokedLongAgo() {
        invoke("write", 7);
        int slow = invoke("read", null);
        writeAndRead(20);
        history.ok(slow, 99, 0);
        invoke("write", 8);

        List<Integer> found = window();
        assertEquals(List.of(slow), found.subList(0, 1));
        assertEquals(MIN_OPERATIONS, found.size());
    }

    @Test
    void windowIsWholeHistoryIfRecentOperationsAreLegal() {
        ok("read", null, 99);
        writeAndRead(10);

        assertEquals(range(0, history.size()), window());
    }

    private List<Integer> window() {
        List<Interval> all = Interval.of(history);
        KeyValueModel model = new KeyValueModel();
        Minimizer.BoundedDecider decider = new Minimizer.BoundedDecider(
                all, some -> AllOrders.legalOrder(model, some) == null ? Answer.ILLEGAL : Answer.LEGAL);
        return new Minimizer.RecentWindow(all, Dependencies.of(model, all), decider)
                .find().stream().boxed().toList();
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private void writeAndRead(int times) {
        for (int value = 1; value <= times; value++) {
            ok("write", value, null);
            ok("read", null, value);
        }
    }

    private int invoke(String f, @Nullable Object input) {
        return history.invoke(history.size(), f, null, input, 0, 0);
    }

    private void ok(String f, @Nullable Object input, @Nullable Object answer) {
        history.ok(invoke(f, input), answer, 0);
    }
}
