package dev.orrery.sim.check.eventual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each check agrees on small random histories with a search through every outcome that the unknown operations may have had. */
class OracleTest {
    private static final int HISTORIES = 4_000;

    @Test
    void finalReadsOfASet() {
        assertAgreement(
                EventualCheck.ofSets(),
                random -> changesAndFinalReads(random, "add", (sum, present) -> some(random, present)),
                history -> {
                    List<Set<?>> reads = finalReads(history)
                            .<Set<?>>map(read -> new LinkedHashSet<>((List<?>) Objects.requireNonNull(read.output())))
                            .toList();
                    return reads.stream()
                                    .allMatch(read -> subsets(history)
                                            .anyMatch(subset -> values(subset).equals(read)))
                            && reads.get(1).containsAll(reads.get(0));
                });
    }

    @Test
    void finalReadsOfACounter() {
        assertAgreement(
                EventualCheck.ofCounters(),
                random -> changesAndFinalReads(random, "add", (sum, present) -> sum + random.nextInt(4)),
                history -> finalReads(history)
                        .allMatch(read -> subsets(history)
                                .anyMatch(subset -> Objects.equals(
                                        subset.stream()
                                                .mapToLong(add -> (Long) Objects.requireNonNull(add.input()))
                                                .sum(),
                                        read.output()))));
    }

    @Test
    void valuesOfADrainedQueue() {
        assertAgreement(EventualCheck.ofQueues(), OracleTest::drainedQueue, OracleTest::isDeliveredInSomeWay);
    }

    @Test
    void identifiers() {
        assertAgreement(
                EventualCheck.ofIdentifiers(),
                random -> {
                    History history = new History();
                    for (int i = 0; i < 4; i++) {
                        history.ok(history.invoke(i, "generate", null, null, i, i), (long) random.nextInt(12), i);
                    }
                    return history;
                },
                history -> history.operations().stream()
                        .allMatch(one -> history.operations().stream()
                                .allMatch(other -> one.index() == other.index()
                                        || !Objects.equals(one.output(), other.output()))));
    }

    private interface Maker {
        History make(Random random);
    }

    private static void assertAgreement(EventualCheck check, Maker maker, Predicate<History> oracle) {
        int kept = 0;
        int decided = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            History history = maker.make(new Random(seed));
            CheckResult result = check.check(history);
            if (result.outcome() == Outcome.INCONCLUSIVE) {
                continue;
            }
            boolean expected = oracle.test(history);
            long seeded = seed;
            Supplier<String> story = () -> "seed " + seeded + ": " + history.operations() + " " + result.message();
            assertEquals(expected ? Outcome.PASS : Outcome.FAIL, result.outcome(), story);
            decided++;
            kept += expected ? 1 : 0;
        }
        assertTrue(decided > HISTORIES / 2, "only " + decided + " were decided");
        assertTrue(kept > decided / 10 && kept < decided * 9 / 10, kept + " of " + decided + " were kept");
    }

    /** A few additions, acknowledged, failed or of unknown outcome, and two reads at the end. */
    private static History changesAndFinalReads(Random random, String f, BiFunction<Long, List<Long>, Object> answer) {
        History history = new History();
        long sum = 0;
        List<Long> present = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            long value = 1L + i;
            int add = history.invoke(i, f, null, value, i, i);
            int fate = random.nextInt(5);
            if (fate < 3) {
                history.ok(add, null, i);
                sum += value;
                present.add(value);
            } else if (fate == 3) {
                history.fail(add, "refused", i);
            } else {
                history.info(add, "timed out", i);
            }
        }
        for (int i = 4; i < 6; i++) {
            int read = history.invoke(i, "read", null, null, i, i);
            history.ok(read, random.nextInt(3) > 0 ? exact(sum, present, answer) : answer.apply(sum, present), i);
            history.markFinal(read);
        }
        return history;
    }

    private static Object exact(long sum, List<Long> present, BiFunction<Long, List<Long>, Object> answer) {
        return answer.apply(sum, present) instanceof List ? List.copyOf(present) : (Object) sum;
    }

    /** The present elements, perhaps without one or with another one. */
    private static Object some(Random random, List<Long> present) {
        List<Long> some = new ArrayList<>(present);
        if (random.nextBoolean() && !some.isEmpty()) {
            some.remove(random.nextInt(some.size()));
        } else {
            some.add(1L + random.nextInt(5));
        }
        return some;
    }

    private static Stream<Operation> finalReads(History history) {
        return history.operations().stream().filter(operation -> history.isFinal(operation.index()));
    }

    /** Every choice of additions that may have taken effect. */
    private static Stream<List<Operation>> subsets(History history) {
        List<Operation> adds = history.operations().stream()
                .filter(operation -> operation.f().equals("add"))
                .toList();
        return IntStream.range(0, 1 << adds.size())
                .filter(chosen -> IntStream.range(0, adds.size())
                        .allMatch(i -> switch (adds.get(i).outcome()) {
                            case OK -> (chosen >> i & 1) == 1;
                            case FAIL -> (chosen >> i & 1) == 0;
                            case INFO, OPEN -> true;
                        }))
                .mapToObj(chosen -> IntStream.range(0, adds.size())
                        .filter(i -> (chosen >> i & 1) == 1)
                        .mapToObj(adds::get)
                        .toList());
    }

    private static Set<Object> values(List<Operation> adds) {
        Set<Object> values = new LinkedHashSet<>();
        adds.forEach(add -> values.add(add.input()));
        return values;
    }

    /** Enqueues, dequeues of which some are of unknown outcome, and a drain at the end. */
    private static History drainedQueue(Random random) {
        History history = new History();
        List<Object> queue = new ArrayList<>();
        int process = 0;
        for (int i = 0; i < 5; i++) {
            boolean puts = i < 2 || random.nextInt(3) > 0;
            int operation = history.invoke(
                    process++, puts ? "enqueue" : "dequeue", null, puts ? (Object) (long) i : null, i, i);
            int fate = random.nextInt(6);
            if (fate == 0) {
                history.info(operation, "timed out", i);
            } else if (fate == 1) {
                history.fail(operation, "refused", i);
            } else {
                Object taken = puts || queue.isEmpty() ? null : queue.remove(0);
                if (puts) {
                    queue.add((long) i);
                }
                history.ok(operation, taken, i);
            }
        }
        if (random.nextInt(3) == 0 && !queue.isEmpty()) {
            queue.remove(random.nextInt(queue.size()));
        } else if (random.nextInt(6) == 0) {
            queue.add((long) random.nextInt(6));
        }
        history.ok(history.invoke(process, "drain", null, null, 9, 9), queue, 9);
        return history;
    }

    /** Whether unknown enqueues and dequeues can be chosen such that every value in the queue came out. */
    private static boolean isDeliveredInSomeWay(History history) {
        List<Object> out = new ArrayList<>();
        Set<Object> possible = new LinkedHashSet<>();
        List<Object> acknowledged = new ArrayList<>();
        long unknownTakes = 0;
        for (Operation operation : history.operations()) {
            boolean puts = operation.f().equals("enqueue");
            switch (operation.outcome()) {
                case OK -> {
                    if (puts) {
                        acknowledged.add(operation.input());
                        possible.add(operation.input());
                    } else if (operation.output() instanceof List<?> drained) {
                        out.addAll(drained);
                    } else if (operation.output() != null) {
                        out.add(operation.output());
                    }
                }
                case INFO, OPEN -> {
                    unknownTakes += puts ? 0 : 1;
                    if (puts) {
                        possible.add(operation.input());
                    }
                }
                case FAIL -> {}
            }
        }
        acknowledged.removeAll(out);
        return possible.containsAll(out) && acknowledged.size() <= unknownTakes;
    }
}
