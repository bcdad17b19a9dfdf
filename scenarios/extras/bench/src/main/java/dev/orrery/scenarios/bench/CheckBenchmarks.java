package dev.orrery.scenarios.bench;

import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.synthetic.AppendStore;
import dev.orrery.sim.history.synthetic.AtomicMutex;
import dev.orrery.sim.history.synthetic.AtomicObject;
import dev.orrery.sim.history.synthetic.AtomicQueue;
import dev.orrery.sim.history.synthetic.AtomicRegister;
import dev.orrery.sim.history.synthetic.AtomicRegister.Operations;
import dev.orrery.sim.history.synthetic.ConcurrentClients;
import dev.orrery.sim.history.synthetic.SerialLists;
import dev.orrery.sim.random.Probability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Checks of histories, each compared with one pass over the same history. For such histories other checkers take seconds or
 * give up. The correct verdicts are known; a check with another verdict is not measured.
 */
final class CheckBenchmarks {
    private static final long SEED = 42;
    private static final long STEPS = 100_000_000;
    private static final int VALUES = 5;

    private CheckBenchmarks() {}

    /** Histories with their correct verdicts. */
    private record Cases(Map<History, Outcome> verdicts) {
        static Cases of(History history, Outcome verdict) {
            return new Cases(Map.of(history, verdict));
        }

        Work checked(HistoryCheck check) {
            List<Map.Entry<History, Outcome>> cases = new ArrayList<>(verdicts.entrySet());
            return SweepBenchmarks.bySeed(number -> {
                Map.Entry<History, Outcome> one = cases.get((int) (number % cases.size()));
                require(one.getValue(), check.check(one.getKey()));
                return 1;
            });
        }

        Work pass() {
            return new HistoryPass(new ArrayList<>(verdicts.keySet()));
        }

        private static void require(Outcome expected, CheckResult result) {
            if (result.outcome() != expected) {
                throw new WrongVerdictException(
                        "the verdict was " + result.outcome() + " instead of " + expected + ": " + result.message());
            }
        }
    }

    static List<BenchmarkCase> all() {
        List<BenchmarkCase> benchmarks = new ArrayList<>();
        benchmarks.add(benchmark("cas-register 80 with crashes", "cas-register", 0.05, CheckBenchmarks::manySmall));
        benchmarks.add(benchmark(
                "cas-register 20 x 1000",
                "cas-register",
                100,
                () -> legal(new ConcurrentClients(20, 20_000), fewValues())));
        benchmarks.add(benchmark(
                "register 20 x 1000",
                "register",
                100,
                () -> legal(
                        new ConcurrentClients(20, 20_000), AtomicRegister.ofFewValues(Operations.READ_WRITE, VALUES))));
        benchmarks.add(benchmark(
                "mutex 20 x 1000, held twice",
                "mutex",
                100,
                () -> illegal(new ConcurrentClients(20, 20_000), new AtomicMutex().withErrorAfter(15_000))));
        benchmarks.add(benchmark(
                "queue 8 x 100", "queue", 100, () -> legal(new ConcurrentClients(8, 800), new AtomicQueue())));
        benchmarks.add(benchmark(
                "queue 4 x 1000", "queue", 100, () -> legal(new ConcurrentClients(4, 4_000), new AtomicQueue())));
        benchmarks.add(benchmark(
                "cas-register 5 x 200, 2% crash, wrong",
                "cas-register",
                100,
                () -> illegal(
                        new ConcurrentClients(5, 1_000, Probability.percent(2)),
                        fewValues().withErrorAfter(900))));
        benchmarks.add(benchmark(
                "register 1 M unique writes",
                "register",
                1_000,
                () -> legal(
                        new ConcurrentClients(20, 1_000_000),
                        AtomicRegister.ofUniqueValues(Operations.READ_WRITE, 0))));
        benchmarks.add(benchmark(
                "register 100 k on 100 keys",
                "key-value",
                60,
                () -> legal(
                        new ConcurrentClients(20, 100_000),
                        AtomicRegister.ofUniqueValues(Operations.READ_WRITE, 100))));
        benchmarks.add(benchmark(
                "text 50 clients, 1700 on 10 keys",
                "text",
                50,
                () -> legal(new ConcurrentClients(50, 1_700), new AppendStore(10))));
        benchmarks.add(benchmark(
                "list-append 100 k",
                "list-append",
                1_000,
                () -> legal(new ConcurrentClients(20, 100_000), new SerialLists())));
        benchmarks.add(benchmark(
                "list-append 10 k, wrong",
                "list-append",
                500,
                () -> illegal(new ConcurrentClients(20, 10_000), new SerialLists().withErrorAfter(5_000))));
        return benchmarks;
    }

    /**
     * Creates a benchmark of the strongest level of a model.
     *
     * @param maxMillis the goal for one history
     */
    private static BenchmarkCase benchmark(String name, String model, double maxMillis, Supplier<Cases> factory) {
        Supplier<Cases> cases = new Once(factory);
        return new BenchmarkCase(
                name,
                FigureUnit.MILLISECONDS,
                () -> {
                    HistoryChecker checker = HistoryChecker.named(model)
                            .orElseThrow(() -> new IllegalStateException("unknown model " + model));
                    return cases.get()
                            .checked(checker.maker().check(checker.levels().get(0), STEPS));
                },
                () -> cases.get().pass(),
                new Goal("value", maxMillis));
    }

    /** Histories that subject and baseline share, since they take time to create. */
    private static final class Once implements Supplier<Cases> {
        private final Supplier<Cases> factory;
        private final List<Cases> kept = new ArrayList<>(1);

        Once(Supplier<Cases> factory) {
            this.factory = factory;
        }

        @Override
        public Cases get() {
            if (kept.isEmpty()) {
                kept.add(factory.get());
            }
            return kept.get(0);
        }
    }

    /** Returns a thousand histories, as long as those of Jepsen's tests of etcd; every tenth violates the model. */
    private static Cases manySmall() {
        ConcurrentClients crowd = new ConcurrentClients(5, 80, Probability.percent(10));
        Cases cases = new Cases(new LinkedHashMap<>());
        for (long seed = 0; seed < 1_000; seed++) {
            boolean wrong = seed % 10 == 0;
            AtomicObject register = wrong ? fewValues().withErrorAfter(50) : fewValues();
            cases.verdicts().put(crowd.run(register, seed), wrong ? Outcome.FAIL : Outcome.PASS);
        }
        return cases;
    }

    private static AtomicRegister fewValues() {
        return AtomicRegister.ofFewValues(Operations.READ_WRITE_CAS, VALUES);
    }

    private static Cases legal(ConcurrentClients crowd, AtomicObject object) {
        return Cases.of(crowd.run(object, SEED), Outcome.PASS);
    }

    private static Cases illegal(ConcurrentClients crowd, AtomicObject object) {
        return Cases.of(crowd.run(object, SEED), Outcome.FAIL);
    }

    /** The baseline of checks: one pass over a history that reads all fields and keeps nothing. */
    private static final class HistoryPass implements Work {
        private final List<History> histories;
        private int next;
        private long seen;

        HistoryPass(List<History> histories) {
            this.histories = histories;
        }

        @Override
        public long run(long events) {
            for (long i = 0; i < events; i++) {
                History history = histories.get(next);
                next = (next + 1) % histories.size();
                for (History.Event event : history.events()) {
                    Operation operation = event.operation();
                    seen += event.invocation()
                            ? operation.invokedAt()
                                    + Objects.hashCode(operation.key())
                                    + Objects.hashCode(operation.input())
                            : operation.completedAt() + Objects.hashCode(operation.output());
                }
            }
            return seen == Long.MIN_VALUE ? 0 : events;
        }
    }
}
