package dev.orrery.algorithms.dynamo.kv;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The workload {@code mv-register}: registers that hold the values of all concurrent writes.
 */
public final class MultiValueRegister implements WorkloadProvider, WorkloadHooks {

    @Override
    public String name() {
        return "mv-register";
    }

    @Override
    public String description() {
        return "Clients read, write and delete multi-value registers, one for each key (Shapiro et al., 2011): a read"
                + " returns all values that no write has replaced. Each value is written only once in a run.";
    }

    @Override
    public OperationMix mix() {
        return OperationMix.of("read", 60).and("write", 35).and("delete", 5);
    }

    @Override
    public List<Invocation> plannable() {
        return List.of(
                new Invocation("read", 3L, null),
                new Invocation("write", 3L, "a1"),
                new Invocation("delete", 3L, null));
    }

    @Override
    public List<Check> checks(Options options) {
        return List.of(new Check.OnHistory(
                OnlyWrittenValues.NAME,
                "Every value that a client reads was written to that key by an operation that started before the"
                        + " read ended. A violation means that the store has invented a value or mixed up two keys.",
                OnlyWrittenValues::new));
    }

    @Override
    public boolean usesKeyNames() {
        return true;
    }

    @Override
    public boolean hasIndependentRequests(Options options) {
        return true;
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        return (client, ordinal, random) -> next(config, client, ordinal, random);
    }

    private static Invocation next(WorkloadConfig config, int client, long ordinal, RandomStream random) {
        String f = config.mix().pick(random);
        Object key = config.keys().key(random.next());
        Long fresh = 1 + client + ordinal * config.clients();
        return new Invocation(f, key, f.equals("write") ? fresh : null);
    }

    /** Each value read had been written to the same key before the read completed. */
    private static final class OnlyWrittenValues implements HistoryCheck {
        static final String NAME = "only-written-values";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public CheckResult check(History history) {
            Map<List<@Nullable Object>, Operation> writes = new LinkedHashMap<>();
            for (Operation operation : history.operations()) {
                Object value = operation.input();
                if (operation.f().equals("write") && value != null && operation.outcome() != Outcome.FAIL) {
                    writes.putIfAbsent(written(operation, value), operation);
                }
            }
            long seen = 0;
            for (Operation read : history.operations()) {
                if (!read.f().equals("read") || read.outcome() != Outcome.OK) {
                    continue;
                }
                for (Object value : values(read.output())) {
                    seen++;
                    Operation write = writes.get(written(read, value));
                    if (write == null || write.invokedAt() > read.completedAt()) {
                        return CheckResult.fail(
                                        NAME,
                                        read.client() + " read " + value + " from key " + read.key()
                                                + ", but no client had written it to that key",
                                        List.of(read.index()))
                                .ofKind(NAME);
                    }
                }
            }
            return seen == 0
                    ? CheckResult.inconclusive(NAME, "no value was read")
                    : CheckResult.pass(NAME, Counted.of(seen, "value") + " read");
        }

        private static List<@Nullable Object> written(Operation operation, Object value) {
            return Arrays.asList(operation.key(), value);
        }

        private static List<?> values(@Nullable Object answer) {
            if (answer == null) {
                return List.of();
            }
            return answer instanceof List<?> siblings ? siblings : List.of(answer);
        }
    }
}
