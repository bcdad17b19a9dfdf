package dev.orrery.sim.check.transaction;

import static dev.orrery.sim.check.transaction.HistoryBuilder.append;
import static dev.orrery.sim.check.transaction.HistoryBuilder.list;
import static dev.orrery.sim.check.transaction.HistoryBuilder.read;
import static dev.orrery.sim.check.transaction.HistoryBuilder.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.transaction.VisibilityCheck.Level;
import dev.orrery.sim.check.transaction.log.MicroOperation;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Read atomicity and prefix consistency: examples, and small histories compared with all orders of their transactions. */
@Tag("seeds")
final class VisibilityCheckTest {
    private static final int HISTORIES = Boolean.getBoolean("orrery.allSeeds") ? 700 : 70;

    /** A transaction that reads each of its keys once and then writes. */
    private record Transaction(int session, List<MicroOperation> micros) {
        @Nullable
        MicroOperation write(Object key) {
            return micros.stream()
                    .filter(micro -> micro.kind() == Kind.WRITE && key.equals(micro.key()))
                    .findFirst()
                    .orElse(null);
        }
    }

    @Test
    void readOfHalfATransactionIsNotAtomic() {
        HistoryBuilder history =
                new HistoryBuilder().ok(0, write("x", 1), write("y", 1)).ok(1, read("x", 1), read("y", null));

        CheckResult result = new VisibilityCheck(Level.READ_ATOMIC).check(history.history());
        assertEquals(Outcome.FAIL, result.outcome());
        assertEquals(
                "operation 1 of client 1 saw operation 0 of client 0, but missed its w y 1: r y nil", result.message());
        assertEquals(List.of(1, 0), result.operations());
    }

    @Test
    void listWithoutAnElementOfASeenTransactionIsNotAtomic() {
        HistoryBuilder history =
                new HistoryBuilder().ok(0, append("x", 1), append("y", 1)).ok(1, list("x", 1), list("y"));

        assertEquals(Outcome.FAIL, outcome(Level.READ_ATOMIC, history));
        assertEquals(Outcome.FAIL, outcome(Level.PREFIX, history));
    }

    @Test
    void longForkIsAtomicButHasNoPrefix() {
        HistoryBuilder history = new HistoryBuilder()
                .ok(0, write("x", 1))
                .ok(1, write("y", 1))
                .ok(2, read("x", 1), read("y", null))
                .ok(3, read("x", null), read("y", 1));

        assertEquals(Outcome.PASS, outcome(Level.READ_ATOMIC, history));
        CheckResult result = new VisibilityCheck(Level.PREFIX).check(history.history());
        assertEquals(Outcome.FAIL, result.outcome());
        assertTrue(
                result.message().startsWith("no order of snapshots explains all reads: operation "), result.message());
        assertTrue(result.operations().containsAll(List.of(2, 3)), result.operations()::toString);
    }

    @Test
    void violationOfPrefixHasTheOriginalNumbersAndKeys() {
        String key = "operation 99";
        HistoryBuilder history = new HistoryBuilder()
                .ok(4, read("z", null), write("z", 1))
                .ok(0, write(key, 1))
                .ok(1, write("y", 1))
                .ok(2, read(key, 1), read("y", null))
                .ok(3, read(key, null), read("y", 1));

        String message =
                new VisibilityCheck(Level.PREFIX).check(history.history()).message();
        assertTrue(
                message.contains(key) && message.contains("operation 1") && !message.contains("operation 5"), message);
    }

    @Test
    void lostUpdateIsAllowedByPrefixConsistency() {
        HistoryBuilder history = new HistoryBuilder()
                .begin(0, read("x", null), write("x", 1))
                .ok(1, read("x", null), write("x", 2))
                .commit(0, read("x", null), write("x", 1));

        assertEquals(Outcome.PASS, outcome(Level.PREFIX, history));
    }

    @ParameterizedTest
    @EnumSource(Level.class)
    void verdictsAgreeWithAllOrdersOfTransactions(Level level) {
        int passed = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<Transaction> transactions = random(new Random(seed * 7919L));
            HistoryBuilder history = new HistoryBuilder();
            transactions.forEach(
                    each -> history.ok(each.session(), each.micros().toArray(MicroOperation[]::new)));
            boolean expected = hasOrder(level, transactions, new ArrayList<>());
            CheckResult result = new VisibilityCheck(level).check(history.history());
            assertEquals(
                    expected ? Outcome.PASS : Outcome.FAIL,
                    result.outcome(),
                    "seed " + seed + ": " + transactions + " " + result);
            passed += expected ? 1 : 0;
        }
        assertTrue(passed > HISTORIES / 10 && passed < HISTORIES * 9 / 10, passed + " pass");
    }

    private static Outcome outcome(Level level, HistoryBuilder history) {
        return new VisibilityCheck(level).check(history.history()).outcome();
    }

    private static List<Transaction> random(Random random) {
        List<List<Long>> written = List.of(new ArrayList<>(), new ArrayList<>());
        List<Transaction> transactions = new ArrayList<>();
        long value = 0;
        for (int i = 0; i < 5; i++) {
            List<MicroOperation> micros = new ArrayList<>();
            for (int key = 0; key < 2; key++) {
                if (random.nextInt(3) > 0) {
                    List<Long> values = written.get(key);
                    int which = random.nextInt(values.size() + 1);
                    micros.add(read("xy".substring(key, key + 1), which == 0 ? null : values.get(which - 1)));
                }
            }
            for (int key = 0; key < 2; key++) {
                if (micros.isEmpty() || random.nextInt(5) < 2) {
                    written.get(key).add(++value);
                    micros.add(write("xy".substring(key, key + 1), value));
                }
            }
            transactions.add(new Transaction(random.nextInt(3), micros));
        }
        return transactions;
    }

    /** Whether some order of all transactions satisfies the axiom of the level, as Biswas and Enea define it. */
    private static boolean hasOrder(Level level, List<Transaction> all, List<Integer> order) {
        if (order.size() == all.size()) {
            return satisfies(level, all, order);
        }
        for (int next = 0; next < all.size(); next++) {
            if (!order.contains(next)) {
                order.add(next);
                boolean found = hasOrder(level, all, order);
                order.remove(order.size() - 1);
                if (found) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean satisfies(Level level, List<Transaction> all, List<Integer> order) {
        for (int reader = 0; reader < all.size(); reader++) {
            TreeSet<Integer> seen = new TreeSet<>();
            for (int other = 0; other < all.size(); other++) {
                if (precedes(all, other, reader)) {
                    seen.add(other);
                }
            }
            for (int other : seen) {
                if (order.indexOf(other) > order.indexOf(reader)) {
                    return false;
                }
            }
            TreeSet<Integer> visible = new TreeSet<>(seen);
            if (level == Level.PREFIX) {
                for (int last : seen) {
                    visible.addAll(order.subList(0, order.indexOf(last)));
                }
            }
            for (MicroOperation read : all.get(reader).micros()) {
                Object value = null;
                for (int writer : order) {
                    MicroOperation write = all.get(writer).write(Objects.requireNonNull(read.key()));
                    value = visible.contains(writer) && write != null ? write.value() : value;
                }
                if (read.kind() == Kind.READ && !Objects.equals(value, read.value())) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether a transaction precedes another one in its session, or wrote a value that the other one read. */
    private static boolean precedes(List<Transaction> all, int one, int other) {
        boolean inSession =
                one < other && all.get(one).session() == all.get(other).session();
        return inSession
                || all.get(other).micros().stream().anyMatch(read -> {
                    MicroOperation write = all.get(one).write(Objects.requireNonNull(read.key()));
                    return one != other
                            && read.kind() == Kind.READ
                            && write != null
                            && Objects.equals(write.value(), read.value());
                });
    }
}
