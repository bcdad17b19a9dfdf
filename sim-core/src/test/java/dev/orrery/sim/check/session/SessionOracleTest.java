package dev.orrery.sim.check.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The session checks compared with all orders of the versions of a few keys, and all causal paths. */
@Tag("seeds")
final class SessionOracleTest {
    private static final int HISTORIES =
            Integer.getInteger("oracle.histories", Boolean.getBoolean("orrery.allSeeds") ? 2_000 : 300);
    private static final int OPERATIONS = 8;

    /** The guarantees that the check of each guarantee assumes. */
    private static final Map<SessionGuarantee, List<SessionGuarantee>> PREMISES = Map.of(
            SessionGuarantee.READ_YOUR_WRITES,
            List.of(
                    SessionGuarantee.MONOTONIC_WRITES,
                    SessionGuarantee.WRITES_FOLLOW_READS,
                    SessionGuarantee.MONOTONIC_READS),
            SessionGuarantee.MONOTONIC_READS,
            List.of(SessionGuarantee.MONOTONIC_WRITES, SessionGuarantee.WRITES_FOLLOW_READS),
            SessionGuarantee.MONOTONIC_WRITES,
            List.of(SessionGuarantee.MONOTONIC_READS),
            SessionGuarantee.WRITES_FOLLOW_READS,
            List.of(SessionGuarantee.MONOTONIC_READS));

    @Test
    void registersAgreeWithAllVersionOrders() {
        assertBothVerdicts(compare(SessionOracleTest::random, SessionOracleTest::ofRegister));
    }

    @Test
    void registersWithAWitnessAgreeWithItsOrder() {
        assertBothVerdicts(compare(SessionOracleTest::randomPlaces, SessionOracleTest::ofRegister));
    }

    @Test
    void listsAgreeWithAllVersionOrders() {
        Map<SessionGuarantee, Integer> kept = compare(SessionOracleTest::randomLists, SessionOracleTest::ofList);

        // An append before an element that its session had read contradicts that read, which makes the list
        // inconclusive.
        assertEquals(HISTORIES, kept.remove(SessionGuarantee.WRITES_FOLLOW_READS));
        assertBothVerdicts(kept);
    }

    private static Map<SessionGuarantee, Integer> compare(
            LongFunction<History> random, BiFunction<History, Operation, Step> step) {
        Map<SessionGuarantee, Integer> kept = new TreeMap<>();
        for (long seed = 0; seed < HISTORIES; seed++) {
            History history = random.apply(seed);
            Oracle oracle = new Oracle(history.operations().stream()
                    .map(operation -> step.apply(history, operation))
                    .toList());
            for (SessionGuarantee guarantee : SessionGuarantee.values()) {
                boolean expected = guarantee == SessionGuarantee.CAUSAL
                        ? oracle.isCausal() && PREMISES.keySet().stream().allMatch(oracle::keeps)
                        : oracle.keeps(guarantee);
                assertEquals(
                        expected ? Outcome.PASS : Outcome.FAIL,
                        SessionCheck.of(guarantee).check(history).outcome(),
                        "seed " + seed + ", " + guarantee + ": " + history.operations());
                kept.merge(guarantee, expected ? 1 : 0, Integer::sum);
            }
        }
        return kept;
    }

    private static void assertBothVerdicts(Map<SessionGuarantee, Integer> kept) {
        kept.forEach((guarantee, count) -> assertTrue(count > HISTORIES / 10 && count < HISTORIES, kept::toString));
    }

    /** Two clients write and read; a third one may read from the newest version back to the oldest. */
    private static History random(long seed) {
        Random random = new Random(seed * 104729);
        History history = new History();
        List<List<@Nullable Object>> written = List.of(new ArrayList<>(), new ArrayList<>());
        written.forEach(values -> values.add(null));
        boolean backwards = random.nextInt(3) > 0;
        int readsBackwards = 0;
        long value = 0;
        for (int i = 0; i < OPERATIONS; i++) {
            int process = random.nextInt(3);
            int key = random.nextInt(8) == 0 ? 1 : 0;
            boolean writes = random.nextInt(6) < (process < 2 ? 4 : 0);
            long at = history.lastAt() + 1;
            if (writes) {
                written.get(key).add(++value);
                history.ok(history.invoke(process, "write", key, value, at, at), null, at + 1);
            } else {
                List<@Nullable Object> values = written.get(key);
                boolean recent = random.nextInt(3) == 0;
                int which = recent ? values.size() - 1 : random.nextInt(values.size());
                if (process == 2 && backwards) {
                    which = Math.max(1, values.size() - 1 - readsBackwards++) % values.size();
                }
                history.ok(history.invoke(process, "read", key, null, at, at), values.get(which), at + 1);
            }
        }
        return history;
    }

    /**
     * The same with a witness. Most writes have places in the order of their invocation, and reads have places at which their value
     * was the latest one. Some reads have no place, or a wrong one.
     */
    private static History randomPlaces(long seed) {
        Random random = new Random(seed * 15485863);
        History history = random(seed);
        Map<Object, Long> placeOf = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (operation.f().equals("write")) {
                long late = random.nextInt(4) == 0 ? 35 : 0;
                placeOf.put(Objects.requireNonNull(operation.input()), 10L * operation.index() + 10 + late);
            }
        }
        for (Operation operation : history.operations()) {
            boolean writes = operation.f().equals("write");
            Object value = writes ? operation.input() : operation.output();
            long place = value == null ? 0 : Objects.requireNonNull(placeOf.get(value));
            if (writes) {
                history.tookEffect(operation.index(), place);
            } else if (random.nextInt(8) > 0) {
                history.tookEffect(operation.index(), random.nextInt(32) == 0 ? 41 : place + 1);
            }
        }
        return history;
    }

    /**
     * Three clients append and read. The order of the elements in the list, and those that are lost, are drawn beforehand. A read
     * returns all elements appended by then, or fewer.
     */
    private static History randomLists(long seed) {
        Random random = new Random(seed * 104729);
        List<List<Object>> lists = List.of(new ArrayList<>(), new ArrayList<>());
        int[] keys = random.ints(OPERATIONS, 0, 8).map(key -> key / 6).toArray();
        boolean[] appends = new boolean[OPERATIONS];
        for (int i = 0; i < OPERATIONS; i++) {
            appends[i] = random.nextInt(2) == 0;
            List<Object> list = lists.get(keys[i]);
            if (appends[i] && random.nextInt(8) > 0) {
                list.add(random.nextInt(4) == 0 ? random.nextInt(list.size() + 1) : list.size(), i);
            }
        }
        History history = new History();
        for (int i = 0; i < OPERATIONS; i++) {
            int now = i;
            List<Object> list = lists.get(keys[i]);
            int length = (int)
                    list.stream().takeWhile(element -> (int) element < now).count();
            List<Object> seen = list.subList(0, random.nextInt(4) == 0 ? random.nextInt(length + 1) : length);
            List<Object> micro = appends[i]
                    ? List.of(new Keyword("append"), keys[i], i)
                    : List.of(new Keyword("r"), keys[i], List.copyOf(seen));
            long at = history.lastAt() + 1;
            history.ok(history.invoke(random.nextInt(3), "txn", null, List.of(micro), at, at), List.of(micro), at + 1);
        }
        return history;
    }

    private static Step ofRegister(History history, Operation operation) {
        boolean reads = operation.f().equals("read");
        return new Step(
                operation.process(),
                operation.key(),
                reads,
                reads ? operation.output() : operation.input(),
                List.of(),
                history.placeOf(operation.index()));
    }

    private static Step ofList(History history, Operation operation) {
        List<?> micro = (List<?>) ((List<?>) Objects.requireNonNull(operation.output())).get(0);
        List<?> seen = micro.get(2) instanceof List<?> list ? list : List.of();
        boolean reads = micro.get(2) instanceof List;
        Object last = seen.isEmpty() ? null : seen.get(seen.size() - 1);
        return new Step(
                operation.process(),
                micro.get(1),
                reads,
                reads ? last : micro.get(2),
                seen,
                history.placeOf(operation.index()));
    }

    /**
     * An operation of a client on a key.
     *
     * @param value the value written or read; the last element of a list
     * @param beginning the whole list that was read
     * @param place the place according to the system, if known
     */
    private record Step(
            int process,
            @Nullable Object key,
            boolean reads,
            @Nullable Object value,
            List<?> beginning,
            long place) {
        boolean saw(Step write) {
            return reads
                    && !write.reads
                    && Objects.equals(write.key, key)
                    && (Objects.equals(write.value, value) || beginning.contains(write.value));
        }
    }

    private record Oracle(List<Step> steps) {
        boolean keeps(SessionGuarantee guarantee) {
            for (int key = 0; key < 2; key++) {
                int asked = key;
                List<Step> ofKey = steps.stream()
                        .filter(step -> Objects.equals(step.key(), asked))
                        .toList();
                List<SessionGuarantee> counting = new ArrayList<>();
                for (SessionGuarantee premise : Objects.requireNonNull(PREMISES.get(guarantee))) {
                    counting.add(premise);
                    if (!keepAll(ofKey, counting)) {
                        counting.remove(premise);
                    }
                }
                counting.add(guarantee);
                if (!keepAll(ofKey, counting)) {
                    return false;
                }
            }
            return true;
        }

        /** Whether some order of versions satisfies all of these constraints. */
        private static boolean keepAll(List<Step> ofKey, List<SessionGuarantee> guarantees) {
            Predicate<List<@Nullable Object>> works =
                    order -> ofKey.stream().allMatch(step -> begins(order.subList(1, order.size()), step.beginning()))
                            && guarantees.stream().allMatch(guarantee -> agrees(ofKey, order, guarantee));
            List<@Nullable Object> told = told(ofKey);
            if (told.size() > 1) {
                return works.test(told);
            }
            List<Object> left = new ArrayList<>();
            ofKey.stream().filter(step -> !step.reads()).forEach(write -> left.add(write.value()));
            return someOrder(told, left, works);
        }

        /** The order of versions according to the system; only the first one if that does not explain the reads. */
        private static List<@Nullable Object> told(List<Step> ofKey) {
            List<Step> writes = ofKey.stream()
                    .filter(step -> !step.reads() && step.place() >= 0)
                    .sorted(Comparator.comparingLong(Step::place))
                    .toList();
            List<@Nullable Object> order = new ArrayList<>();
            order.add(null);
            writes.forEach(write -> order.add(write.value()));
            for (Step read : ofKey) {
                long before = writes.stream()
                        .filter(write -> write.place() <= read.place())
                        .count();
                if (read.reads() && read.place() >= 0 && !Objects.equals(order.get((int) before), read.value())) {
                    order.subList(1, order.size()).clear();
                    return order;
                }
            }
            return order;
        }

        private static boolean someOrder(
                List<@Nullable Object> order, List<Object> left, Predicate<List<@Nullable Object>> works) {
            if (left.isEmpty()) {
                return works.test(order);
            }
            for (Object next : left) {
                List<Object> rest = new ArrayList<>(left);
                rest.remove(next);
                order.add(next);
                if (someOrder(order, rest, works)) {
                    return true;
                }
                order.remove(order.size() - 1);
            }
            return false;
        }

        private static boolean begins(List<?> order, List<?> beginning) {
            return order.subList(0, beginning.size()).equals(beginning);
        }

        private static boolean agrees(List<Step> ofKey, List<@Nullable Object> order, SessionGuarantee guarantee) {
            boolean firstReads =
                    guarantee == SessionGuarantee.MONOTONIC_READS || guarantee == SessionGuarantee.WRITES_FOLLOW_READS;
            boolean thenReads =
                    guarantee == SessionGuarantee.MONOTONIC_READS || guarantee == SessionGuarantee.READ_YOUR_WRITES;
            for (int i = 0; i < ofKey.size(); i++) {
                Step then = ofKey.get(i);
                for (int j = i - 1; j >= 0 && then.reads() == thenReads; j--) {
                    Step first = ofKey.get(j);
                    if (first.process() == then.process() && first.reads() == firstReads) {
                        if (order.indexOf(first.value()) > order.indexOf(then.value())) {
                            return false;
                        }
                        break;
                    }
                }
            }
            return true;
        }

        boolean isCausal() {
            int count = steps.size();
            boolean[][] before = new boolean[count][count];
            for (int i = 0; i < count; i++) {
                for (int j = 0; j < count; j++) {
                    Step one = steps.get(i);
                    Step other = steps.get(j);
                    boolean session = i < j && one.process() == other.process();
                    before[i][j] = session || other.saw(one);
                }
            }
            for (int by = 0; by < count; by++) {
                for (int i = 0; i < count; i++) {
                    for (int j = 0; j < count; j++) {
                        before[i][j] |= before[i][by] && before[by][j];
                    }
                }
            }
            for (int read = 0; read < count; read++) {
                for (int write = 0; write < count; write++) {
                    if (before[read][read] || (before[write][read] && misses(read, write, before))) {
                        return false;
                    }
                }
            }
            return true;
        }

        private boolean misses(int read, int write, boolean[][] before) {
            Step reader = steps.get(read);
            Step writer = steps.get(write);
            boolean sameKey = Objects.equals(reader.key(), writer.key());
            if (!sameKey || !reader.reads() || writer.reads() || reader.saw(writer)) {
                return false;
            }
            if (reader.value() == null || !reader.beginning().isEmpty()) {
                return true;
            }
            for (int source = 0; source < steps.size(); source++) {
                if (reader.saw(steps.get(source)) && before[source][write]) {
                    return true;
                }
            }
            return false;
        }
    }
}
