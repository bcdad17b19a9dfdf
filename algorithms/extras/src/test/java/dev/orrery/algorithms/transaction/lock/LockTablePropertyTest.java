package dev.orrery.algorithms.transaction.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the lock table with {@link LockModel} while random transactions lock, prepare, commit and abort. */
@Tag("seeds")
final class LockTablePropertyTest {
    private static final int SEEDS = Boolean.getBoolean("orrery.allSeeds") ? 60 : 10;
    private static final int CALLS = 120;
    private static final int TRANSACTIONS = 8;
    private static final List<String> OBJECTS = List.of("a", "b", "c", "d", "e");

    @ParameterizedTest
    @EnumSource(DeadlockPolicy.class)
    void tableAgreesWithTheNaiveModel(DeadlockPolicy policy) {
        for (int seed = 0; seed < SEEDS; seed++) {
            new Run(policy, seed).run();
        }
    }

    private static final class Run implements LockTable.Listener {
        private final DeadlockPolicy policy;
        private final RandomStream random;
        private final String name;
        private final LockTable table;
        private final LockModel model = new LockModel();
        private final Map<TransactionId, String> aborted = new LinkedHashMap<>();
        private final Set<String> granted = new TreeSet<>();
        private final List<TransactionId> running = new ArrayList<>();
        private final Set<TransactionId> prepared = new TreeSet<>();
        private final List<String> calls = new ArrayList<>();
        private long begun;

        Run(DeadlockPolicy policy, int seed) {
            this.policy = policy;
            random = new RandomStream(seed);
            name = policy + ", seed " + seed;
            table = new LockTable(policy, new LockRules(), this);
        }

        @Override
        public void granted(TransactionId transaction, Object object) {
            assertTrue(granted.add(transaction + " " + object), () -> "granted twice" + history());
        }

        @Override
        public void aborted(TransactionId victim, Object object, String reason, @Nullable TransactionId older) {
            aborted.put(victim, reason);
        }

        private String history() {
            return " (" + name + "): " + calls;
        }

        void run() {
            for (int call = 0; call < CALLS; call++) {
                while (running.size() < TRANSACTIONS) {
                    // Ages are drawn, since a restarted transaction keeps its own.
                    running.add(new TransactionId(random.below(1000), new NodeId(0, "t"), begun++));
                }
                TransactionId transaction = running.get(random.below(running.size()));
                boolean waits = model.waitsFor().containsKey(transaction);
                int choice = random.below(10);
                if (choice == 0 || (prepared.contains(transaction) && choice < 5)) {
                    end(transaction);
                } else if (!waits && choice == 1) {
                    calls.add(transaction + " prepares");
                    table.prepare(transaction);
                    prepared.add(transaction);
                } else if (!waits && choice == 2) {
                    releaseOne(transaction);
                } else if ((!waits || choice == 3) && !prepared.contains(transaction)) {
                    request(transaction);
                }
            }
            finishAll();
        }

        private void end(TransactionId transaction) {
            calls.add(transaction + " ends");
            running.remove(transaction);
            prepared.remove(transaction);
            Map<TransactionId, Set<TransactionId>> before = model.waitsFor();
            model.remove(transaction);
            table.release(transaction);
            compare(before);
        }

        /** Releases a lock before the transaction is over, as reads do at weak isolation levels. */
        private void releaseOne(TransactionId transaction) {
            String object = random.pick(OBJECTS);
            calls.add(transaction + " releases " + object);
            Map<TransactionId, Set<TransactionId>> before = model.waitsFor();
            model.holders(object).remove(transaction);
            table.release(transaction, object);
            compare(before);
        }

        private void request(TransactionId transaction) {
            String object = random.pick(OBJECTS);
            LockMode mode = random.pick(List.of(LockMode.values()));
            calls.add(transaction + " (age " + transaction.age() + ") wants " + mode + " of " + object);
            model.request(transaction, object, mode);
            Map<TransactionId, Set<TransactionId>> before = model.waitsFor();
            if (table.acquire(transaction, object, mode)) {
                assertTrue(granted.isEmpty() || !granted.contains(transaction + " " + object), this::history);
            }
            compare(before);
        }

        /** @param waited who waited for whom while the table chose its victims */
        private void compare(Map<TransactionId, Set<TransactionId>> waited) {
            Set<TransactionId> deadlocked = model.deadlocked();
            aborted.forEach((victim, reason) -> {
                assertTrue(!prepared.contains(victim), () -> victim + " was prepared" + history());
                assertTrue(isJustified(victim, waited, deadlocked), () -> victim + " dies of " + reason + history());
                model.remove(victim);
                running.remove(victim);
            });
            aborted.clear();
            granted.clear();
            model.grant();
            for (String object : OBJECTS) {
                Map<TransactionId, LockMode> held = new TreeMap<>();
                running.forEach(transaction -> {
                    LockMode mode = table.held(transaction, object);
                    if (mode != null) {
                        held.put(transaction, mode);
                    }
                });
                assertEquals(model.holders(object), held, () -> "locks of " + object + history());
            }
            Map<TransactionId, Set<TransactionId>> edges = model.waitsFor();
            assertTrue(table.transactions().containsAll(edges.keySet()), this::history);
            for (TransactionId transaction : table.transactions()) {
                assertEquals(
                        edges.values().stream().anyMatch(blockers -> blockers.contains(transaction)),
                        table.isAwaited(transaction),
                        this::history);
            }
            running.forEach(transaction -> assertEquals(
                    edges.getOrDefault(transaction, Set.of()).stream().sorted().toList(),
                    table.waitsFor(transaction),
                    this::history));
            assertEquals(model.transactions(), table.transactions(), this::history);
            model.waitsFor()
                    .forEach((waiting, blockers) -> blockers.forEach(blocker -> assertTrue(
                            mayWait(waiting, blocker), () -> waiting + " waits for " + blocker + history())));
            if (policy != DeadlockPolicy.TIMEOUT) {
                assertEquals(Set.of(), model.deadlocked(), () -> "a deadlock lasts" + history());
            }
        }

        private boolean mayWait(TransactionId waiting, TransactionId blocker) {
            return switch (policy) {
                case NO_WAIT -> false;
                case WAIT_DIE -> waiting.isOlderThan(blocker);
                case WOUND_WAIT -> blocker.isOlderThan(waiting) || prepared.contains(blocker);
                case DETECT, PROBES, TIMEOUT -> true;
            };
        }

        private boolean isJustified(
                TransactionId victim, Map<TransactionId, Set<TransactionId>> waited, Set<TransactionId> deadlocked) {
            return switch (policy) {
                case DETECT, PROBES -> deadlocked.contains(victim);
                case NO_WAIT -> waited.containsKey(victim);
                case WAIT_DIE ->
                    waited.getOrDefault(victim, Set.of()).stream().anyMatch(other -> other.isOlderThan(victim));
                case WOUND_WAIT ->
                    waited.entrySet().stream()
                            .anyMatch(wait -> wait.getValue().contains(victim)
                                    && wait.getKey().isOlderThan(victim));
                case TIMEOUT -> false;
            };
        }

        /** Ends all transactions that do not wait, again and again: each request must be granted at some time. */
        private void finishAll() {
            while (!running.isEmpty()) {
                Map<TransactionId, Set<TransactionId>> waits = model.waitsFor();
                TransactionId next = running.stream()
                        .filter(transaction -> !waits.containsKey(transaction))
                        .findFirst()
                        .orElse(running.get(0));
                assertTrue(
                        policy == DeadlockPolicy.TIMEOUT || !waits.containsKey(next),
                        () -> "all transactions wait" + history());
                end(next);
            }
            assertEquals(Set.of(), table.transactions(), this::history);
        }
    }
}
