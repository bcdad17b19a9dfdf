package dev.orrery.sim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.check.model.MultiRegisterModel;
import dev.orrery.sim.check.session.SessionCheckProvider;
import dev.orrery.sim.check.session.SessionGuarantee;
import dev.orrery.sim.check.transaction.IsolationChecks;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated register histories, on which no check may fail if a stronger check passes. */
@Tag("seeds")
final class CheckHierarchyTest {
    private static final int SEEDS =
            Integer.getInteger("histories", Boolean.getBoolean("orrery.allSeeds") ? 1_500 : 60);
    private static final String LINEARIZABLE = "linearizable";
    private static final List<Check> CHECKS = Stream.concat(
                    new IsolationChecks().checks().stream(), new SessionCheckProvider().checks().stream())
            .filter(check -> !check.name().equals("total"))
            .toList();

    private static boolean implies(String stronger, String weaker) {
        if (stronger.equals(LINEARIZABLE)) {
            return true;
        }
        IsolationLevel level = IsolationLevel.named(stronger).orElse(null);
        if (level == null) {
            return (stronger.equals("prefix")
                            && List.of("read-atomic", "causal", "read-committed")
                                    .contains(weaker))
                    || (stronger.equals("read-atomic") && weaker.equals("read-committed"));
        }
        String sufficient = weaker.equals("no-stale-reads")
                ? "strong-snapshot-isolation"
                : SessionGuarantee.names().contains(weaker)
                                || List.of("prefix", "read-atomic").contains(weaker)
                        ? "strong-session-snapshot-isolation"
                        : weaker;
        return IsolationLevel.named(sufficient).filter(level::implies).isPresent();
    }

    private static Map<String, CheckResult> results(History history) {
        Map<String, CheckResult> results = new TreeMap<>();
        CHECKS.forEach(check ->
                results.put(check.name(), ((Check.OnHistory) check).make().get().check(history)));
        return results;
    }

    @Test
    void noCheckFailsIfAStrongerCheckPasses() {
        Set<String> seen = new TreeSet<>();
        Map<String, String> contradictions = new TreeMap<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Store store = new Store(seed);
            History history = store.generate();
            Map<String, CheckResult> results = results(history);
            CheckResult linear = new LinearizabilityCheck(
                            store.hasTransactions ? new MultiRegisterModel() : new KeyValueModel(), 1_000_000)
                    .check(history);
            results.put(LINEARIZABLE, linear);
            assertTrue(store.isFaulty || linear.outcome() != Outcome.FAIL, "seed " + seed);
            for (CheckResult weaker : results.values()) {
                seen.add(weaker.name() + " " + weaker.outcome());
                for (CheckResult stronger : results.values()) {
                    // Only linearizability examines a compare-and-set that did not succeed.
                    boolean isEquivalent = !store.hasCas && stronger.name().equals("strict-serializable");
                    if (stronger.outcome() == Outcome.PASS
                            && weaker.outcome() == Outcome.FAIL
                            && (isEquivalent || implies(stronger.name(), weaker.name()))) {
                        contradictions.putIfAbsent(
                                weaker.name(),
                                "seed " + seed + ": " + stronger.name() + " passes, but " + weaker + "\n");
                    }
                }
            }
        }
        assertEquals(Map.of(), contradictions);
        for (String check :
                List.of(LINEARIZABLE, "strict-serializable", "no-stale-reads", "read-atomic", "prefix", "causal")) {
            assertTrue(seen.containsAll(List.of(check + " PASS", check + " FAIL")), check);
        }
    }

    @Test
    void readAfterADeleteMustReturnNil() {
        results(sequence("write 7", "delete", "read"))
                .values()
                .forEach(result -> assertEquals(Outcome.PASS, result.outcome(), result::toString));
        for (History stale : List.of(
                sequence("write 7", "delete", "read 7"),
                sequence("delete", "write 7", "read"),
                sequence("write 7", "read", "delete"))) {
            Map<String, Outcome> outcomes = new TreeMap<>();
            results(stale).forEach((name, result) -> outcomes.put(name, result.outcome()));
            for (String check : List.of(
                    "strict-serializable",
                    "strong-session-serializable",
                    "no-stale-reads",
                    "read-atomic",
                    "prefix",
                    "causal",
                    "read-your-writes")) {
                assertEquals(Outcome.FAIL, outcomes.get(check), check + " of " + stale.operations());
            }
            assertEquals(Outcome.PASS, outcomes.get("serializable"));
        }
    }

    private static History sequence(String... operations) {
        History history = new History();
        for (String operation : operations) {
            String[] words = operation.split(" ", -1);
            Long value = words.length > 1 ? Long.valueOf(words[1]) : null;
            boolean reads = words[0].equals("read");
            long at = 2L * history.size();
            history.ok(history.invoke(0, words[0], 1L, reads ? null : value, at, at), reads ? value : null, at + 1);
        }
        return history;
    }

    /** A store with three concurrent clients. If it is faulty, it serves old values and applies some failed writes. */
    private static final class Store {
        final boolean isFaulty;
        final boolean hasTransactions;
        final boolean hasCas;
        private final RandomStream random;
        private final int keys;
        private final History history = new History();
        private final Map<Long, List<@Nullable Long>> versions = new TreeMap<>();
        /** The steps that can happen next, in any order. */
        private final List<Runnable> steps = new ArrayList<>();

        private long now;
        private long written;
        private long left;

        Store(int seed) {
            random = new RandomStream(new Seed(seed).key("history"));
            isFaulty = seed % 4 != 0;
            hasTransactions = seed % 3 == 0;
            hasCas = seed % 3 == 1;
            keys = 1 + random.below(2);
            left = 4L + random.below(12);
        }

        History generate() {
            List.of(0, 1, 2).forEach(process -> steps.add(() -> invoke(process)));
            for (; !steps.isEmpty(); now++) {
                steps.remove(random.below(steps.size())).run();
            }
            return history;
        }

        private void invoke(int process) {
            if (left-- <= 0) {
                return;
            }
            List<List<@Nullable Object>> micros = new ArrayList<>();
            for (long count = hasTransactions ? 1 + random.below(3) : 1; count > 0; count--) {
                long kind = random.below(6);
                micros.add(Arrays.asList(
                        kind < 3 ? "r" : "w", (long) random.below(keys), kind < 4 ? null : Long.valueOf(++written)));
            }
            Object key = micros.get(0).get(1);
            Object value = micros.get(0).get(2);
            String f = "r".equals(micros.get(0).get(0)) ? "read" : value == null ? "delete" : "write";
            if (hasCas && value != null && random.below(2) == 0) {
                f = "cas";
                value = new CompareAndSet(Objects.requireNonNullElse(read(key), 0L), value);
            }
            int operation = hasTransactions
                    ? history.invoke(process, "txn", null, micros, now, now)
                    : history.invoke(process, f, key, value, now, now);
            steps.add(() -> serve(process, operation, micros));
        }

        private void serve(int process, int operation, List<List<@Nullable Object>> micros) {
            long fate = random.below(12);
            if (fate > 2) {
                Object result = apply(operation, micros);
                steps.add(() -> {
                    history.ok(operation, result, now);
                    steps.add(() -> invoke(process));
                });
                return;
            }
            if (fate == 0) {
                history.fail(operation, "rejected", now);
            } else {
                history.info(operation, "timeout", now);
                history.continueSession(process + 3, process);
            }
            if (fate == 1 || (fate == 0 && isFaulty && random.below(4) == 0)) {
                steps.add(() -> apply(operation, micros));
            }
            steps.add(() -> invoke(fate == 0 ? process : process + 3));
        }

        private @Nullable Object apply(int operation, List<List<@Nullable Object>> micros) {
            Object input = history.get(operation).input();
            if (input instanceof CompareAndSet change
                    && !Objects.equals(change.from(), read(micros.get(0).get(1)))) {
                return false;
            }
            List<List<@Nullable Object>> results = new ArrayList<>();
            for (List<@Nullable Object> micro : micros) {
                if ("w".equals(micro.get(0))) {
                    versionsOf(micro.get(1)).add((Long) micro.get(2));
                    results.add(micro);
                } else {
                    results.add(Arrays.asList("r", micro.get(1), read(micro.get(1))));
                }
            }
            if (input instanceof CompareAndSet) {
                return true;
            }
            return hasTransactions ? results : input == null ? results.get(0).get(2) : null;
        }

        private @Nullable Long read(@Nullable Object key) {
            List<@Nullable Long> all = versionsOf(key);
            int index = all.size() - 1 - (isFaulty && random.below(3) == 0 ? 1 + random.below(2) : 0);
            return index < 0 ? null : all.get(index);
        }

        private List<@Nullable Long> versionsOf(@Nullable Object key) {
            return versions.computeIfAbsent((Long) Objects.requireNonNull(key), first -> new ArrayList<>());
        }
    }
}
