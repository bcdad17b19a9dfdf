package dev.orrery.algorithms.lock.section;

import dev.orrery.algorithms.lock.check.BoundedBypass;
import dev.orrery.algorithms.lock.check.DeadlockFree;
import dev.orrery.algorithms.lock.check.LockHistoryCheck;
import dev.orrery.algorithms.lock.check.TotalConserved;
import dev.orrery.algorithms.lock.section.Task.Transfer;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.model.LockModels.LockModel;
import dev.orrery.sim.check.model.LockModels.SemaphoreModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The workload {@code critical-section}: clients acquire a lock and use the resource that it protects. */
public final class CriticalSection implements WorkloadProvider, WorkloadHooks {
    private static final Option<DurationRange> LENGTH = Option.range(
                    "length", "10ms", "Time that a client works in its critical section, between reading and writing.")
            .varied(AnyDuration.SAFE);
    private static final long SECOND = 1_000_000_000;
    private static final String BANK = "bank";
    private static final String NOTHING = "nothing";
    private static final Option<String> GUARDS = Option.choice(
            "guards",
            "counter",
            List.of("counter", BANK, NOTHING),
            "The protected resource: a counter that clients increment, a bank in which they transfer money between accounts, or"
                    + " nothing, which is the default for a semaphore.");
    private static final Option<Boolean> EXTEND =
            Option.flag("extend", false, "Whether clients extend their lease between acquiring the lock and using it.");
    private static final Option<Boolean> REENTRY = Option.flag(
            "reentry",
            false,
            "Whether clients acquire the lock a second time before they use it. Requires a re-entrant lock.");
    private static final Option<Long> PERMITS = Option.count(
            "permits",
            1,
            1,
            1000,
            "Number of clients that may hold the lock at the same time: more than 1 for a semaphore."
                    + " If the system has permits, they are the default.");
    private static final Option<Long> PATIENCE = Option.duration(
            "patience",
            "10s",
            "Maximum time that clients may wait without any acquisition before the deadlock-free check fails."
                    + " The default grows to twice the system's lease, plus its delays and the length of the work,"
                    + " and starts when the last temporary fault has ended, and a lock service has its quorum.");
    private static final Option<Long> MAX_BYPASSES = Option.count(
            "most-bypasses",
            0,
            0,
            1_000_000,
            "Number of later requests that may overtake a waiting request before the bounded-bypass check fails. 0"
                    + " disables the check, because not every lock guarantees a bound.");
    private static final Option<Long> STEPS = Option.count(
            "linearizable-steps",
            2_000_000,
            1,
            1_000_000_000_000L,
            "Maximum number of steps in the search for a valid order. Beyond this limit, the verdict is"
                    + " inconclusive.");

    @Override
    public String name() {
        return "critical-section";
    }

    @Override
    public String description() {
        return "Clients acquire a lock, read the protected resource, work, write to it, release the lock, and pause."
                + " The try operation acquires the lock only if it is free.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(LENGTH, GUARDS, REENTRY, EXTEND, PERMITS, PATIENCE, MAX_BYPASSES, STEPS);
    }

    @Override
    public OperationMix mix() {
        return OperationMix.of("acquire", 1).and("try", 0);
    }

    @Override
    public long exclusiveNanos(Options options) {
        return options.get(LENGTH).max();
    }

    @Override
    public Options fit(Options options, Options system, long durationNanos) {
        // A failed holder blocks the lock for a lease, and a restarted or newly elected server can start that lease
        // again.
        long blocked = LongStream.of(
                        times(2, "lease", system),
                        times(2, "ttl", system),
                        times(1, "lock-delay", system),
                        times(3, "expiry-interval", system),
                        times(1, "token-timeout", system),
                        options.get(LENGTH).max())
                .reduce(0, Durations::plus);
        Options fitted = options.withDefault(
                PATIENCE, Durations.format(Math.max(PATIENCE.initialValue(), blocked / SECOND * SECOND)));
        return permits(system) > 1
                ? fitted.withDefault(PERMITS, Long.toString(permits(system))).withDefault(GUARDS, NOTHING)
                : fitted;
    }

    /** Returns a multiple of a system's option in nanoseconds; 0 if it has no duration with that name. */
    private static long times(int factor, String option, Options system) {
        try {
            return factor
                    * Math.min(
                            Long.MAX_VALUE / factor,
                            Durations.parse(system.texts().getOrDefault(option, "0s")));
        } catch (IllegalArgumentException noDuration) {
            return 0;
        }
    }

    private static long permits(Options system) {
        String permits = system.texts().getOrDefault(PERMITS.name(), "");
        return permits.matches("[0-9]{1,3}|1000") ? Long.parseLong(permits) : 1;
    }

    @Override
    public @Nullable String doubt(Options options, Options system) {
        if (options.get(PERMITS) != permits(system)) {
            return "'permits' is " + options.get(PERMITS) + " here, but the system grants " + permits(system)
                    + ": set it only in system.options of a lock that has it, such as raft-lock";
        }
        if (permits(system) > 1 && !options.get(GUARDS).equals(NOTHING)) {
            return "the holders of a semaphore overwrite each other's updates: remove 'guards'";
        }
        return options.get(REENTRY) && "false".equalsIgnoreCase(system.texts().get("reentrant"))
                ? "'reentry' needs a re-entrant lock: add 'reentrant: true' to system.options"
                : null;
    }

    /** Returns the acquisitions. The rest of the critical section follows from them. */
    @Override
    public List<Invocation> plannable() {
        return List.of(new Invocation("acquire", null, null), new Invocation("try", null, null));
    }

    @Override
    public List<Check> checks(Options options) {
        List<Check> checks = new ArrayList<>(List.of(
                new Check.OnHistory(
                        "linearizable",
                        "There is an order of all acquisitions and releases in which the lock is free when it is acquired, or"
                                + " held by the same client, and fencing tokens increase (Herlihy and Wing, 1990; the"
                                + " owner-aware, re-entrant and fenced mutexes of Jepsen's tests of Hazelcast). The lock of a"
                                + " client that crashed or lost it may have been released at any later time. A violation means"
                                + " that two clients held the lock at the same time, or that tokens decreased.",
                        () -> new LockHistoryCheck(model(options), options.get(STEPS))),
                new Check.OnHistory(
                        "deadlock-free",
                        "While clients request the lock, one of them acquires it within the workload's patience (Dijkstra 1965). A"
                                + " violation means a deadlock, a crashed holder whose lock never expires, or peers that wait"
                                + " for a crashed one.",
                        () -> new DeadlockFree(
                                options.get(PATIENCE),
                                options.isChosen(PATIENCE) ? Long.MAX_VALUE : PATIENCE.initialValue()))));
        if (options.get(MAX_BYPASSES) > 0) {
            checks.add(new Check.OnHistory(
                    "bounded-bypass",
                    "A waiting request is overtaken by no more later requests than the workload's most-bypasses"
                            + " option allows. A violation means that a client may starve, as with a lock that is"
                            + " granted to any client whose request arrives at the right moment. A client that is partitioned"
                            + " from the lock is overtaken too, even if the lock is fair.",
                    () -> new BoundedBypass(options.get(MAX_BYPASSES))));
        }
        if (options.get(GUARDS).equals(BANK)) {
            checks.add(new Check.OnHistory(
                    "total-conserved",
                    "Transfers under the lock do not change the total balance. A violation is a lost update: a"
                            + " client wrote a balance after its lock had passed to another client.",
                    () -> new TotalConserved(Transfer.ACCOUNTS * Transfer.OPENING_BALANCE)));
        }
        return checks;
    }

    @Override
    public List<Check> everyCheck() {
        Map<String, String> chosen = new LinkedHashMap<>();
        chosen.put(GUARDS.name(), BANK);
        chosen.put(MAX_BYPASSES.name(), "1");
        return checks(Options.of(options(), chosen));
    }

    private static Model<?> model(Options options) {
        if (options.get(PERMITS) > 1) {
            return new SemaphoreModel(options.get(PERMITS));
        }
        return options.get(REENTRY) ? LockModel.reentrantFenced() : LockModel.fenced();
    }

    private static String use(String guards) {
        return switch (guards) {
            case BANK -> "transfer";
            case NOTHING -> "hold";
            default -> "use";
        };
    }

    @Override
    public List<String> ignoredKeys() {
        return List.of("keys");
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        Options options = config.options();
        List<String> inside = new ArrayList<>();
        if (options.get(REENTRY)) {
            inside.add("acquire");
        }
        if (options.get(EXTEND)) {
            inside.add("extend");
        }
        inside.add(use(options.get(GUARDS)));
        return new CriticalSectionWorkload(config.clients(), config.mix(), inside, options.get(LENGTH));
    }
}
