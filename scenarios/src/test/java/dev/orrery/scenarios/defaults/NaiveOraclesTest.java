package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The checks agree with oracles that share no code with them, on faults that a system may or may not survive. */
@Tag("seeds")
@Tag("slow")
final class NaiveOraclesTest {
    private static final long SECOND = 1_000_000_000;
    private static final int KEYS = 12;
    private static final List<String> STORES = List.of(
            "dynamo-kv, nodes: 4",
            "dynamo-kv, nodes: 4, options: {r: 1, w: 1}",
            "dynamo-kv, nodes: 3, options: {conflicts: client-clock, durable: false}",
            "primary-copy, nodes: 3, options: {failover-after: 1s..2s, heartbeat: 100ms}",
            "raft-kv, nodes: 3",
            "multi-paxos-kv, nodes: 3",
            "lock-db, nodes: 3",
            "raft-txn, nodes: 6");

    static LongStream seeds() {
        return GeneratedScenario.seeds("0..7", "0..39");
    }

    private static FinishedRun run(String text, long seed, RunOptions options) {
        return Runs.run(Subject.of(DefaultsTest.valid(text), ""), new Seed(seed), options.keepGoing(true));
    }

    private static String store(long seed) {
        String system = STORES.get((int) (seed % STORES.size()));
        return "system: {name: " + system + "}\nduration: 25s\nworkload: {clients: 4, name: "
                + (system.startsWith("dynamo")
                        ? "mv-register, mix: {read: 1}"
                        : hasTransactions(seed)
                                ? "rw-register, options: {reads: 100, max-steps: 1}"
                                : "register, mix: {read: 1}");
    }

    private static boolean hasTransactions(long seed) {
        return STORES.get((int) (seed % STORES.size())).matches("(lock-db|raft-txn).*");
    }

    private static String operation(long seed, boolean writes, int key) {
        if (hasTransactions(seed)) {
            return "f: txn, value: [[%s, %d, %s]]".formatted(writes ? "w" : "r", key, writes ? "a" : null);
        }
        return "key: " + key
                + (writes ? ", f: write, value: " + (store(seed).contains("dynamo") ? "a" : "7") : ", f: read");
    }

    private static @Nullable Object key(Operation operation) {
        return operation.f().equals("txn") ? step(operation.input()).get(1) : operation.key();
    }

    private static List<?> step(@Nullable Object transaction) {
        return (List<?>) ((List<?>) Objects.requireNonNull(transaction)).get(0);
    }

    /** Each key is written once, and read long after the heal. The audits must find a loss without those reads. */
    @ParameterizedTest
    @MethodSource("seeds")
    void lostWrites(long seed) {
        RandomStream random = new RandomStream(new Seed(seed).key("writes"));
        String template = store(seed) + ", rate: 4/s, keys: 1, operations: %s}\nheal: {at: 6s, core: all}\n"
                + "faults: [{partition: {target: n1}, at: 2s, for: 3s}, {kill: {target: "
                + random.pick(List.of("n1", "n1", "n2", "all"))
                + random.pick(List.of("", ", disk: wipe")) + ", restart-after: 1s}, at: 4500ms}]";
        List<String> operations = new ArrayList<>();
        for (int key = 1; key <= KEYS; key++) {
            operations.add("{client: c%d, %s, at: %dms}"
                    .formatted(1 + key % 4, operation(seed, true, 1_000 + key), 1_000 + 250 * key));
        }
        RunResult unread =
                run(template.formatted(operations), seed, RunOptions.LEAN).result();
        for (int key = 1; key <= KEYS; key++) {
            operations.add(
                    "{client: c1, %s, at: %dms}".formatted(operation(seed, false, 1_000 + key), 20_000 + 100 * key));
        }
        FinishedRun read = run(template.formatted(operations), seed, RunOptions.LEAN);
        List<Operation> done = read.history().operations().stream()
                .filter(each -> each.outcome() == Operation.Outcome.OK && key(each) instanceof Long key && key > 1_000)
                .toList();
        List<Operation> writes =
                done.stream().filter(each -> each.intendedAt() < 10 * SECOND).toList();
        List<Operation> reads = done.stream()
                .filter(each -> each.intendedAt() > 10 * SECOND
                        && writes.stream().anyMatch(write -> Objects.equals(key(write), key(each))))
                .toList();
        boolean isLost = reads.stream()
                .anyMatch(each -> (hasTransactions(seed) ? step(each.output()).get(2) : each.output()) == null);
        Optional<CheckVerdict> audit = unread.checks().stream()
                .filter(check -> check.name().contains("lost"))
                .findFirst();
        if (!isLost && reads.size() < writes.size()) {
            assertEquals(Verdict.FAIL, read.result().outcome().verdict(), "unreadable keys\n" + template);
        } else {
            assertEquals(
                    isLost,
                    audit.map(check -> check.verdict() == Verdict.FAIL)
                            .orElseGet(() -> Signature.fails(
                                    read.result(), hasTransactions(seed) ? "strict-serializable" : "linearizable")),
                    template);
        }
    }

    /** A key is dead if none of its requests succeeds in the last 15 seconds, while other keys work. */
    @ParameterizedTest
    @MethodSource("seeds")
    void deadKeys(long seed) {
        RandomStream random = new RandomStream(new Seed(seed).key("keys"));
        String text = store(seed).replace("clients: 4, ", "")
                + ", rate: 60/s, keys: 8}\nfaults: [{kill: {target: "
                + random.pick(List.of("n1", "[n1, n2]", "[n2, n3]"))
                + random.pick(List.of("", "", ", restart-after: 2s")) + "}, at: 3s}]";
        FinishedRun run = run(text, seed, RunOptions.DEFAULT);
        Map<String, Boolean> isAlive = new TreeMap<>();
        run.history().operations().stream()
                .filter(each -> each.invokedAt() > 10 * SECOND)
                .forEach(each ->
                        isAlive.merge("key " + key(each), each.outcome() == Operation.Outcome.OK, Boolean::logicalOr));
        List<String> dead = isAlive.keySet().stream()
                .filter(key -> !isAlive.getOrDefault(key, true) && isAlive.containsValue(true))
                .toList();
        assertEquals(dead, run.result().details().unrecovered(), text);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void nothingIsUnrecoveredAfterALongOutage(long seed) {
        String text = store(seed).replace("clients: 4, ", "") + ", rate: 60/s, keys: "
                + (seed / STORES.size() % 2 == 0 ? 100 : 10) + "}\nfaults: [{pause: {target: "
                + (seed % 3 == 0 ? "all" : "[n1, n2]") + "}, at: 13s, for: 6s}]";
        assertEquals(
                List.of(),
                run(text, seed, RunOptions.DEFAULT).result().details().unrecovered(),
                text);
    }

    /** Two clients hold the lock if the second announces it before the first has announced its release or its loss. */
    @ParameterizedTest
    @MethodSource("seeds")
    void twoHolders(long seed) {
        RandomStream random = new RandomStream(new Seed(seed).key("holders"));
        List<SystemProvider> locks = BuiltInSystems.all().stream()
                .filter(system -> SystemHooks.of(system).hasResource())
                .toList();
        SystemProvider lock = locks.get((int) (seed % locks.size()));
        String text =
                "system: {name: %s, options: {%s: 1s}}\nduration: 8s\nworkload: {name: critical-section, clients: 3, think: 10ms, options: {length: 1800ms}}\n"
                                .formatted(lock.name(), lock.name().equals("redlock") ? "ttl" : "lease")
                        + "faults: [{clock-drift: {target: all, by: %sppm}, at: 0s}, {partition: {target: {role: holder}}, every: 1s..2s, for: 1s}]"
                                .formatted(random.pick(List.of(1, 1_000_000)));
        Set<NodeId> holders = new TreeSet<>();
        Set<Integer> counts = new TreeSet<>();
        Observer oracle = new Observer() {
            @Override
            public void note(NodeId node, String event, String field, long value, long at) {
                switch (event) {
                    case "lock-acquired" -> holders.add(node);
                    case "lock-released", "lock-lost" -> holders.remove(node);
                    default -> {}
                }
                counts.add(holders.size());
            }
        };
        RunResult result = run(text, seed, RunOptions.LEAN.observer(oracle)).result();
        assertEquals(counts.contains(2), Signature.fails(result, "mutual-exclusion"), text);
    }
}
