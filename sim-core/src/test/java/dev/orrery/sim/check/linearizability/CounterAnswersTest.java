package dev.orrery.sim.check.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.model.CounterModel;
import dev.orrery.sim.check.model.InitializedModel;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Numbers that increments and decrements answer, as tickets do. */
final class CounterAnswersTest {
    private final History history = new History();

    @Test
    void twoIncrementsInARowThatAnswerTheSameAreAViolation() {
        ok("increment", null, 1L);
        ok("increment", null, 1L);

        assertEquals(
                "increment #1 by client 0 returned 1, although the count was 2 after it",
                check(new CounterModel()).message().lines().findFirst().orElse(""));
    }

    @Test
    void concurrentIncrementsThatAnswerTheSameAreAViolation() {
        int first = history.invoke(0, "increment", null, null, 0, 0);
        int second = history.invoke(1, "increment", null, null, 0, 0);
        history.ok(first, 2L, 1);
        history.ok(second, 2L, 1);

        assertEquals(
                "increment #0 by client 0 returned 2, as increment #1 by client 1 had, although both of them increased the count",
                check(new CounterModel()).message().lines().findFirst().orElse(""));
    }

    @Test
    void incrementsMayAnswerTheCountBeforeThem() {
        ok("increment", null, 0L);
        ok("increment", null, 1L);
        ok("read", null, 2L);

        assertEquals(Outcome.PASS, check(new CounterModel()).outcome());
        assertEquals(
                Outcome.FAIL,
                check(InitializedModel.after(new CounterModel(), "add", 5L)).outcome());
    }

    @Test
    void counterThatWasNeverWrittenMayReadNil() {
        history.ok(history.invoke(0, "get", null, null, 0, 0), null, 0);
        ok("incr", null, 1L);

        assertEquals(Outcome.PASS, check(new CounterModel()).outcome());
    }

    @Test
    void nilAfterAnIncrementIsAViolation() {
        ok("incr", null, 1L);
        history.ok(history.invoke(0, "get", null, null, 9, 9), null, 9);

        assertEquals(Outcome.FAIL, check(new CounterModel()).outcome());
    }

    @Test
    void incrementsMustFollowOneConvention() {
        ok("increment", null, 0L);
        ok("increment", null, 2L);

        assertEquals(Outcome.FAIL, check(new CounterModel()).outcome());
    }

    @Test
    void watchAcceptsTheCountBeforeAnIncrement() {
        HistoryWatch watch = new LinearizabilityCheck(new CounterModel(), 1000).watch();
        history.listen(watch);
        ok("increment", null, 0L);
        ok("increment", null, 1L);
        assertEquals(false, watch.isViolated());
        ok("increment", null, 1L);
        assertTrue(watch.isViolated());
    }

    @Test
    void anAmountIsAddedAndItsAnswerNotChecked() {
        ok("increment", 5L, 7L);
        ok("read", null, 5L);

        assertEquals(
                "2 completed operations on 1 key have a legal order; the numbers returned by increment were not checked",
                check(new CounterModel()).message());
    }

    @Test
    void previousValuesThatWritesAnswerAreNotChecked() {
        ok("write", 5L, 9L);
        ok("read", null, 5L);

        assertEquals(
                "2 completed operations on 1 key have a legal order; the numbers returned by write were not checked",
                check(new KeyValueModel()).message());
    }

    @Test
    void verdictsAgreeWithAllOrders() {
        int legal = 0;
        for (int seed = 0; seed < 2000; seed++) {
            History random = random(new Random(seed));
            if (random.count(Operation.Outcome.OK) == 0) {
                continue;
            }
            List<Interval> operations = Interval.of(random);
            boolean expected =
                    hasOrder(operations, new ArrayList<>(), 0, 0) || hasOrder(operations, new ArrayList<>(), 0, 1);
            CheckResult result = new LinearizabilityCheck(new CounterModel(), 100_000).check(random);
            assertEquals(expected ? Outcome.PASS : Outcome.FAIL, result.outcome(), "seed " + seed);
            legal += expected ? 1 : 0;
        }
        assertTrue(legal > 400 && legal < 1600, legal + " of 2000 are legal");
    }

    /** Four operations of three clients; most answers are those of a counter that answers the count after or before. */
    private static History random(Random random) {
        History history = new History();
        int before = random.nextInt(2);
        long count = 0;
        List<Integer> open = new ArrayList<>();
        while (history.size() < 4 || !open.isEmpty()) {
            if (history.size() < 4 && (open.isEmpty() || random.nextBoolean())) {
                String f =
                        List.of("increment", "increment", "decrement", "read").get(random.nextInt(4));
                open.add(history.invoke(history.size(), f, null, null, 0, 0));
            } else {
                int operation = open.remove(random.nextInt(open.size()));
                long change = change(history.get(operation).f());
                count += change;
                long lie = random.nextInt(5) == 0 ? random.nextInt(3) - 1 : 0;
                if (random.nextInt(6) == 0) {
                    history.info(operation, "timeout", 0);
                } else {
                    history.ok(operation, count - before * change + lie, 0);
                }
            }
        }
        return history;
    }

    private static long change(String f) {
        return f.equals("increment") ? 1 : f.equals("decrement") ? -1 : 0;
    }

    /** @param before 1 if changes answer the count before them, 0 if they answer the one after them */
    private static boolean hasOrder(List<Interval> operations, List<Interval> placed, long count, int before) {
        if (operations.stream().filter(Interval::isAnswered).allMatch(placed::contains)) {
            return true;
        }
        for (Interval next : operations) {
            boolean isNext = !placed.contains(next)
                    && operations.stream().allMatch(other -> placed.contains(other) || !other.precedes(next));
            long change = change(next.operation().f());
            if (isNext
                    && (!next.isAnswered()
                            || Objects.equals(next.operation().output(), count + (1 - before) * change))) {
                placed.add(next);
                boolean found = hasOrder(operations, placed, count + change, before);
                placed.remove(next);
                if (found) {
                    return true;
                }
            }
        }
        return false;
    }

    private CheckResult check(Model<?> model) {
        return new LinearizabilityCheck(model, 100_000).namingIgnoredAnswers().check(history);
    }

    private void ok(String f, @Nullable Object input, Object answer) {
        long now = history.lastAt();
        history.ok(history.invoke(0, f, null, input, now, now), answer, now);
    }
}
