package dev.orrery.scenarios.study.lock;

import dev.orrery.algorithms.lock.central.CentralLock;
import dev.orrery.algorithms.lock.redlock.Redlock;
import dev.orrery.scenarios.study.lock.LockTrial.Setting;
import dev.orrery.sim.Observer;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.Durations;
import java.util.Map;

/**
 * A fault at a random time while a client is in its critical section. The client stays there for up to nine tenths of
 * its lease.
 */
enum LockIncident {
    /** The wall clocks of all Redlock stores jump, which determine when keys expire. */
    CLOCK_JUMP {
        @Override
        Setting setting(boolean fencing) {
            return withClients(new Redlock(), 5, Map.of("ttl", LEASE, "fencing", Boolean.toString(fencing)));
        }

        @Override
        long apply(LockTrial trial, NodeId holder, long size) {
            trial.lockServers().forEach(store -> trial.simulation().jumpClock(store, size));
            return 0;
        }
    },
    /** The holder pauses, and continues without checking whether its lease has expired. */
    PAUSE {
        @Override
        Setting setting(boolean fencing) {
            return withClients(
                    new CentralLock(),
                    1,
                    Map.of("lease", LEASE, "mutant", "L01", "fencing", Boolean.toString(fencing)));
        }

        @Override
        long apply(LockTrial trial, NodeId holder, long size) {
            trial.simulation().pause(holder);
            trial.simulation()
                    .at(
                            trial.simulation().now() + size,
                            () -> trial.simulation().resume(holder));
            return size;
        }
    };

    /** The duration of a lease, in nanoseconds. */
    static final long LEASE_NANOS = 1_000_000_000;

    private static final String LEASE = Durations.format(LEASE_NANOS);
    private static final long MS = 1_000_000;
    private static final int CLIENTS = 3;
    private static final long MAX_SECTION_NANOS = 900 * MS;

    /** The time after an incident until all late messages have arrived, in nanoseconds. */
    private static final long SETTLING_NANOS = 3_000 * MS;

    /** Returns the lock and its clients. */
    abstract Setting setting(boolean fencing);

    /** Applies the fault, and returns its duration in nanoseconds. */
    abstract long apply(LockTrial trial, NodeId holder, long size);

    private static Setting withClients(SystemProvider system, int servers, Map<String, String> options) {
        return new Setting(
                system,
                options,
                servers + 1,
                CLIENTS,
                Distribution.uniform(MS, 5 * MS),
                Distribution.exponential(50 * MS),
                "100ms..900ms",
                0);
    }

    /**
     * The violations after an incident.
     *
     * @param holder whether two clients held the lock at the same time, each by its own clock
     * @param resource whether the resource accepted a write that overwrote an update unseen by the writer
     */
    record Damage(boolean holder, boolean resource) {}

    /** Runs one incident with a size in nanoseconds, and returns the violations. */
    Damage damage(Seed seed, boolean fencing, long size) {
        LockTrial trial = run(seed, fencing, size);
        return new Damage(trial.violated("mutual-exclusion"), trial.violated("mutual-exclusion-at-resource"));
    }

    /** Runs one incident. */
    LockTrial run(Seed seed, boolean fencing, long size) {
        RandomStream times = new RandomStream(seed.key("incident"));
        LockTrial trial = new LockTrial(seed, setting(fencing), new Observer() {});
        long end = trial.simulation().now();
        NodeId holder = null;
        // The time is random among those at which a client holds the lock.
        while (holder == null) {
            end += times.between(1, MAX_SECTION_NANOS);
            trial.simulation().runUntil(end);
            holder = trial.clients().stream()
                    .filter(client -> trial.simulation().role(client).equals("holder"))
                    .findFirst()
                    .orElse(null);
        }
        trial.simulation().runUntil(end + apply(trial, holder, size) + SETTLING_NANOS);
        return trial;
    }
}
