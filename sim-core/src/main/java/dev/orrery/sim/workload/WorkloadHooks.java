package dev.orrery.sim.workload;

import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.history.History;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Options;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The internal extensions of a {@link WorkloadProvider}, with which the bundled workloads describe their transactions, locks and pace. */
public interface WorkloadHooks {
    /** The defaults of all hooks. */
    WorkloadHooks DEFAULTS = new WorkloadHooks() {};

    /** Returns the hooks that a provider implements, or else the defaults. */
    static WorkloadHooks of(WorkloadProvider provider) {
        return provider instanceof WorkloadHooks hooks ? hooks : DEFAULTS;
    }

    /**
     * Returns the name of the check that verifies a system's transaction guarantee. The default is null, which means that the workload's
     * operations are not transactions or cannot test the guarantee.
     *
     * @param promised a level that the system guarantees, such as {@code strict-serializable}, or another transaction check
     */
    default @Nullable String isolationCheck(String promised) {
        return null;
    }

    /** Returns whether its transactions have an {@link dev.orrery.sim.system.Interaction} with the given options. By default they have none. */
    default boolean isInteractive(Options options) {
        return false;
    }

    /** Returns whether the workload sends named keys to the system, using {@link dev.orrery.sim.random.KeyDistribution#key}. By default it does not. */
    default boolean usesKeyNames() {
        return false;
    }

    /** Returns whether the workload itself decides when clients invoke operations, so that a rate has no effect. By default it does not. */
    default boolean setsOwnPace() {
        return false;
    }

    /** Returns whether a longer timeout would change what the workload does, so that its default stays the same. By default it would not. */
    default boolean needsFixedTimeout() {
        return false;
    }

    /** Returns the keys under {@code workload} that have no effect on it, such as {@code keys} or {@code mix}. By default there are none. */
    default List<String> ignoredKeys() {
        return List.of();
    }

    /**
     * Returns the longest time in nanoseconds for which one request keeps all others waiting, as a critical section does. The default load
     * and timeout follow from it. The default is 0, for independent requests.
     */
    default long exclusiveNanos(Options options) {
        return 0;
    }

    /**
     * Returns the options with {@linkplain Options#withDefault defaults} that fit the rest of the scenario. By default they are unchanged.
     *
     * @param system the options of the system
     * @param durationNanos the length of the run in virtual nanoseconds
     */
    default Options fit(Options options, Options system, long durationNanos) {
        return options;
    }

    /** Returns a warning about options that do not fit the system's options, as a clause for the scenario's author. The default is null. */
    default @Nullable String doubt(Options options, Options system) {
        return null;
    }

    /**
     * Returns the data for the metrics of a workload on a lock, after a run; null, the default, if the workload has no such metrics.
     *
     * @param terms the terms of the lock's holders
     * @param endedAt the end of the run in virtual nanoseconds
     */
    default @Nullable LockUsage lockUsage(Options options, History history, List<LockTerm> terms, long endedAt) {
        return null;
    }

    /**
     * Returns the operations that a scenario can plan for a client and a time, in addition to the regular load. Each is an example with
     * arguments of the types that it needs: a {@code Long}, a {@code String}, a {@link dev.orrery.sim.history.CompareAndSet} or a list of
     * them. By default there are none.
     *
     * <p>If checks distinguish writes by their values and the load writes numbers, the example has a string as its value.
     */
    default List<Invocation> plannable() {
        return List.of();
    }

    /** Returns whether a run has clients. Without them, only the invariants of the servers judge it. The default is true. */
    default boolean hasClients() {
        return true;
    }
}
