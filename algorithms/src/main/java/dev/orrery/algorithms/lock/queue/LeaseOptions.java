package dev.orrery.algorithms.lock.queue;

import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.Durations;

/** The options of all locks with leases. */
public final class LeaseOptions {
    /** The duration of a lease. */
    public static final Option<Long> LEASE = Option.duration(
                    "lease",
                    "10s",
                    "Time for which a client keeps the lock, or its position in the queue, without a keep-alive. By default,"
                            + " a client sends three keep-alives per lease.")
            .varied(AnyDuration.SAFE);
    /** The bound on clock drift. */
    public static final Option<Long> DRIFT = Option.count(
            "drift-bound-ppm",
            10_000,
            0,
            500_000,
            "Maximum drift of a server's clock relative to a client's, in parts per million. Clients shorten their"
                    + " lease by this amount.");

    /** The time after which a holder gives the lock up. */
    public static final Option<Long> RENEWAL_TIMEOUT = timeOrNone(
                    "renewal-timeout",
                    "Time without a response to a keep-alive after which a holder gives up the lock. With 0s, it retries"
                            + " until its lease expires, so it keeps the lock through short outages.")
            .varied(AnyDuration.SAFE);

    /** The interval between a holder's keep-alives. */
    public static final Option<Long> RENEWAL_INTERVAL = timeOrNone(
                    "renewal-interval",
                    "The interval between a holder's keep-alives. With 0s, it sends three per lease.")
            .varied(AnyDuration.SAFE);

    /** The interval at which servers look for expired sessions. */
    public static final Option<Long> EXPIRY_INTERVAL = timeOrNone(
                    "expiry-interval",
                    "The interval at which the leader looks for expired sessions. A session outlasts its lease by two to three intervals. With 0s, it"
                            + " is a tenth of the lease.")
            .varied(AnyDuration.LIVE);

    /** The time for which a lock rests. */
    public static final Option<Long> LOCK_DELAY = timeOrNone(
                    "lock-delay",
                    "Time for which the lock is not granted after its holder's session expires, because that client may"
                            + " still be working. Consul waits for 15s.")
            .varied(AnyDuration.LIVE);

    private LeaseOptions() {}

    private static Option<Long> timeOrNone(String name, String description) {
        return Option.parsed(name, "0s", description, Durations::parse);
    }

    /** Returns the configured lease, with which a holder tries to renew it until it ends. */
    public static Lease lease(Options options) {
        return new Lease(options.get(LEASE), options.get(DRIFT), 0, 0);
    }

    /** Returns the configured lease of a lock that has {@link #RENEWAL_TIMEOUT} and {@link #RENEWAL_INTERVAL}. */
    public static Lease renewedLease(Options options) {
        return new Lease(
                options.get(LEASE), options.get(DRIFT), options.get(RENEWAL_TIMEOUT), options.get(RENEWAL_INTERVAL));
    }
}
