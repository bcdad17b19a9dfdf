package dev.orrery.sim.workload.register;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.BundledWorkload;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.RotatingKeys;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The workload {@code register}: independent registers, one for each key, that must be linearizable. */
public final class Register extends BundledWorkload {
    private static final Option<Long> STEPS = Option.count(
            "linearizable-steps",
            2_000_000,
            1,
            1_000_000_000_000L,
            "Maximum number of steps in the search for a legal order. If the search needs more, the"
                    + " verdict is inconclusive.");

    /** Creates the provider. */
    public Register() {
        super(
                "register",
                "Clients read, write, compare-and-set and delete independent registers, one per key. Each value"
                        + " is written only once per run, so the value that a read returns identifies the write.",
                OperationMix.of("read", 60).and("write", 30).and("cas", 10).and("delete", 0),
                List.of(STEPS, RotatingKeys.WRITES_PER_KEY));
    }

    @Override
    public List<Invocation> plannable() {
        return List.of(
                new Invocation("read", 3L, null),
                new Invocation("write", 3L, 7L),
                new Invocation("cas", 3L, new CompareAndSet(7L, 8L)),
                new Invocation("delete", 3L, null));
    }

    @Override
    public List<Check> checks(Options options) {
        return List.of(new Check.OnHistory(
                "linearizable",
                "For each key, a single order of all operations explains every response and respects"
                        + " real time: an operation that completed before another was invoked comes first (Herlihy"
                        + " and Wing, 1990). An operation with an unknown outcome may have taken effect at any"
                        + " time after its invocation, or never. A violation means that a client saw a stale, lost"
                        + " or invented value. The result lists a few operations that are illegal on their own,"
                        + " and why each order of them fails. The same data is in result.json under explanation."
                        + " If the system reports where its operations took effect, that order is tried first, and"
                        + " accepted only if it explains every response. --blind ignores the reported order.",
                () -> new LinearizabilityCheck(new KeyValueModel(), options.get(STEPS))));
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
        return new RegisterWorkload(config);
    }

    /**
     * Reads, writes and compare-and-sets of independent registers. Each value is written once in a run, so that a read identifies the write it saw.
     * A compare-and-set expects the value that its own client saw last, so it succeeds if no other client has changed it since.
     */
    private static final class RegisterWorkload implements Workload {
        /** The value expected by a client that has not seen a value of the key; no register ever has it. */
        private static final Long NEVER_WRITTEN = 0L;

        private final WorkloadConfig config;
        private final RotatingKeys keys;
        private final List<Map<Object, Long>> seen = new ArrayList<>();

        RegisterWorkload(WorkloadConfig config) {
            this.config = config;
            keys = new RotatingKeys(config);
            for (int client = 0; client < config.clients(); client++) {
                seen.add(new LinkedHashMap<>());
            }
        }

        @Override
        public Invocation next(int client, long ordinal, RandomStream random) {
            String f = config.mix().pick(random);
            Object key = keys.rotates()
                    ? (Object) keys.use(config.keys().sample(random.next()), !f.equals("read"))
                    : config.keys().key(random.next());
            Long fresh = 1 + client + ordinal * config.clients();
            return switch (f) {
                case "write" -> new Invocation(f, key, fresh);
                case "cas" ->
                    new Invocation(f, key, new CompareAndSet(seen.get(client).getOrDefault(key, NEVER_WRITTEN), fresh));
                default -> new Invocation(f, key, null);
            };
        }

        @Override
        public void answered(int client, Invocation invocation, @Nullable Object answer) {
            Object value = switch (invocation.f()) {
                case "read" -> answer;
                case "write" -> invocation.value();
                case "cas" ->
                    Boolean.TRUE.equals(answer) && invocation.value() instanceof CompareAndSet change
                            ? change.to()
                            : null;
                default -> NEVER_WRITTEN;
            };
            Object key = invocation.key();
            if (key != null && value instanceof Long number) {
                seen.get(client).put(key, number);
            }
        }
    }
}
