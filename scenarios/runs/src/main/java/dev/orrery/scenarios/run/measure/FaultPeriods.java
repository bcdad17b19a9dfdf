package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.system.LockStep;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The division of a run's requests and outages among its faults. Each belongs to one period. Times are in virtual nanoseconds. */
final class FaultPeriods {
    /** The number of requests from which a share, or a median, counts. */
    static final int MIN_REQUESTS = 10;

    /** The time without a failed or slow request that shows a recovery. Faults that start closer together share a period. */
    static final long QUIET = 1_000_000_000;

    /** The factor by which a fault must change the waits of hurt clients to have an effect of its own. */
    private static final double CLEAR_CHANGE = 1.5;

    final Period withoutFault = new Period();
    final List<Period> all = new ArrayList<>();
    private final MeasuredRequests metrics;
    private final long timeout;

    /** Whether requests are due whatever happens to earlier ones. Otherwise, a client that waits has not recovered. */
    private final boolean isOpenLoop;

    private final List<Request> byDueTime;
    private final @Nullable Period[] owners;

    /** The requests that failed or were slow, without background noise. */
    private final BitSet hurt = new BitSet();

    /** The wait that was unusually long before the first fault. A long fault raises the median of the whole run. */
    private long slowBeforeFaults = Long.MAX_VALUE;

    /** A fault, or several whose effects cannot be separated, and what the clients saw. */
    static final class Period {
        final List<ExecutedFault> faults = new ArrayList<>();
        final List<Request> requests = new ArrayList<>();
        final Map<String, Measured> zoneOutages = new TreeMap<>();

        /** The earlier faults that were active at its start. */
        List<ExecutedFault> during = List.of();

        long from;
        long until;

        /** The time before which its requests were due, including the recovery. */
        long reach;

        /** Whether later periods took some of the time before {@link #reach}. */
        boolean isInterrupted;

        /** Whether requests were still failing or slow at its start, because of faults that had ended. */
        boolean inheritsBacklog;

        @Nullable
        Measured recovery;

        @Nullable
        Measured longestOutage;

        /** Whether failed and slow requests had no other cause, so that their end shows the recovery. */
        private boolean isOnlyCause;

        /** The end of its last failed or slow request. */
        private long hurtUntil;

        Period add(ExecutedFault fault) {
            faults.add(fault);
            from = faults.get(0).at();
            until = Math.max(until, fault.activeUntil());
            reach = Math.max(reach, fault.until() == fault.at() ? fault.at() + QUIET : until);
            return this;
        }

        private boolean overlaps(Outage outage) {
            return from < outage.to() && outage.from() < Math.max(reach, hurtUntil);
        }
    }

    FaultPeriods(MeasuredRequests metrics, List<Outage> outages, Scenario scenario) {
        this.metrics = metrics;
        this.timeout = scenario.workload().timeout();
        isOpenLoop = scenario.workload().load() instanceof Load.Open
                && !scenario.system().hasServices();
        byDueTime = new ArrayList<>(metrics.ledger().all());
        byDueTime.sort(Comparator.comparingLong(Request::dueAt));
        owners = new @Nullable Period[byDueTime.size()];
        if (!metrics.faults().isEmpty()) {
            findHurtRequests(
                    metrics.faults().get(0).at(), !scenario.network().loss().isNever());
        }
        groupFaults(outages);
        findOtherCauses();
        for (int i = all.size() - 1; i >= 0; i--) {
            claim(all.get(i), i == 0 ? 0 : all.get(i - 1).from, outages);
        }
        for (int i = 0; i < owners.length; i++) {
            Objects.requireNonNullElse(owners[i], withoutFault).requests.add(byDueTime.get(i));
        }
    }

    private void groupFaults(List<Outage> outages) {
        List<ExecutedFault> active = new ArrayList<>();
        Period last = null;
        for (ExecutedFault fault : metrics.faults()) {
            active.removeIf(earlier -> earlier.activeUntil() <= fault.at());
            if (last == null || !isInseparable(last, fault.at(), outages)) {
                last = new Period();
                last.during = List.copyOf(active);
                all.add(last);
            }
            last.add(fault);
            active.add(fault);
        }
    }

    private boolean isInseparable(Period period, long next, List<Outage> outages) {
        return next < Math.min(period.reach, period.from + QUIET)
                || outages.stream().anyMatch(outage -> period.overlaps(outage) && isUnderWay(outage, next))
                || (next < period.until && staysHurt(next));
    }

    /** Returns whether over a tenth of the requests were hurt just before a time, and the next second was about as bad. */
    private boolean staysHurt(long time) {
        int first = indexAt(time - QUIET);
        int end = indexAt(time);
        if (10 * IntStream.range(first, end).filter(i -> isHurtBy(i, time)).count()
                <= Math.max(MIN_REQUESTS, end - first)) {
            return false;
        }
        double change = meanWait(time + QUIET) / meanWait(time);
        return change < CLEAR_CHANGE && change > 1 / CLEAR_CHANGE;
    }

    /** Returns how long the requests of the second before a time had waited for a success by then. */
    private double meanWait(long time) {
        return byDueTime.subList(indexAt(time - QUIET), indexAt(time)).stream()
                .mapToLong(
                        request -> (request.succeeded() ? Math.min(request.endedAt(), time) : time) - request.dueAt())
                .average()
                .orElse(0);
    }

    private boolean isHurtBy(int index, long time) {
        return hurt.get(index) && (byDueTime.get(index).endedAt() < time || isSlow(byDueTime.get(index), time));
    }

    /** An outage starts with the last response, which can be shortly before its fault. */
    private boolean isUnderWay(Outage outage, long time) {
        return time < outage.to() && (time - outage.from() >= QUIET || metrics.isUnusuallyLong(time - outage.from()));
    }

    /** Returns the requests in the second half of a time. The first half includes the startup, or a failover. */
    private IntStream secondHalf(long from, long until) {
        return IntStream.range(indexAt((from + until) / 2), indexAt(until));
    }

    /** If single requests are also hurt without a fault, for example by message loss, then no single request counts. A fault can leave a backlog for as long as it lasted. */
    private void findHurtRequests(long firstFault, boolean losesMessages) {
        List<Request> before = secondHalf(0, firstFault)
                .mapToObj(byDueTime::get)
                .filter(request -> request.endedAt() < firstFault)
                .toList();
        slowBeforeFaults = before.size() < MIN_REQUESTS ? Long.MAX_VALUE : Outages.unusualWait(before);
        long usual = before.stream()
                .mapToLong(request -> waitBy(request, firstFault))
                .max()
                .orElse(Long.MAX_VALUE);
        long longestBefore = usual;
        int from = 0;
        for (ExecutedFault fault : metrics.faults()) {
            int until = indexAt(fault.at());
            markHurt(from, until, longestBefore);
            longestBefore = Math.max(usual, longestNormalWait(fault.at()));
            from = until;
        }
        markHurt(from, owners.length, longestBefore);
        int[] single = hurt.stream()
                .filter(i -> hurt.get(Math.max(0, i - MIN_REQUESTS), i + MIN_REQUESTS + 1)
                                .cardinality()
                        == 1)
                .toArray();
        boolean isNoisy = IntStream.of(single)
                .mapToObj(byDueTime::get)
                .anyMatch(request -> request.dueAt() >= firstFault / 2
                        && metrics.faults().stream()
                                .noneMatch(fault -> fault.at() <= request.endedAt()
                                        && request.dueAt() - Math.max(QUIET, fault.activeUntil() - fault.at())
                                                < fault.activeUntil()));
        if (isNoisy || losesMessages) {
            IntStream.of(single).forEach(hurt::clear);
        }
    }

    /** Marks the hurt requests between two faults. Latencies that hover around the limit are no recovery, unless they did so before the fault. */
    private void markHurt(int from, int until, long longestBefore) {
        for (int i = from; i < until; i++) {
            long wait = waitBy(byDueTime.get(i), Long.MAX_VALUE);
            if (byDueTime.get(i).missed()
                    || isLong(wait)
                    || (wait > CLEAR_CHANGE * longestBefore
                            && hurt.length() > Math.max(0, i - MIN_REQUESTS)
                            && isLong(2 * wait))) {
                hurt.set(i);
            }
        }
    }

    /** Returns the longest wait of the requests that were not hurt, and ended in the second before a time. */
    private long longestNormalWait(long time) {
        return IntStream.range(indexAt(time - QUIET), indexAt(time))
                .filter(i -> !hurt.get(i) && byDueTime.get(i).endedAt() < time)
                .mapToLong(i -> waitBy(byDueTime.get(i), time))
                .max()
                .orElse(0);
    }

    /** Requests can also be hurt without any fault, or by an earlier fault that is still active. */
    private void findOtherCauses() {
        long hurtUntil = 0;
        for (int i = 0; i < all.size(); i++) {
            Period period = all.get(i);
            boolean isHurt = secondHalf(i == 0 ? 0 : all.get(i - 1).from, period.from)
                    .anyMatch(index -> isHurtBy(index, period.from));
            if (isHurt && i == 0) {
                return;
            }
            hurtUntil = isHurt ? Math.max(hurtUntil, all.get(i - 1).until) : 0;
            int firstOwn = hurt.nextSetBit(indexAt(Durations.plus(hurtUntil, QUIET)));
            period.isOnlyCause = hurtUntil <= period.from || (firstOwn >= 0 && firstOwn < indexAt(period.until));
        }
    }

    /** Gives a period the requests that no later period has, until it and its outages have ended, and requests no longer fail or are slow. */
    private void claim(Period period, long previous, List<Outage> outages) {
        int first = indexAt(period.from);
        long hurtUntil = claimInFlight(period, indexAt(previous), first);
        int nextHurt = hurt.nextSetBit(first);
        if (period.isOnlyCause
                || (hurtUntil == period.from
                        && (nextHurt < 0 || nextHurt >= indexAt(Durations.plus(period.reach, QUIET))))) {
            followRecovery(period, hurtUntil, first);
        }
        period.reach = outages.stream()
                .filter(outage -> period.overlaps(outage) && of(outage) == period)
                .mapToLong(Outage::to)
                .reduce(period.reach, Math::max);
        long takenFrom = Long.MAX_VALUE;
        for (int i = first, end = indexAt(period.reach); i < end; i++) {
            Period later = owners[i];
            if (later != null) {
                takenFrom = Math.min(takenFrom, later.from);
                continue;
            }
            owners[i] = period;
            if (takenFrom <= byDueTime.get(i).dueAt()) {
                period.isInterrupted = true;
                takenFrom = Long.MAX_VALUE;
            }
        }
        period.reach = Math.min(period.reach, takenFrom);
    }

    /** Claims the requests in flight at a period's start, unless they or the last completed request were already slow. Returns the end of the last hurt one. */
    private long claimInFlight(Period period, int from, int until) {
        long hurtUntil = period.from;
        int completed = until - 1;
        while (completed >= from && byDueTime.get(completed).endedAt() >= period.from) {
            completed--;
        }
        if (completed >= from && isSlow(byDueTime.get(completed), period.from)) {
            return hurtUntil;
        }
        for (int i = from; i < until; i++) {
            Request request = byDueTime.get(i);
            if (request.endedAt() >= period.from && !isSlow(request, period.from)) {
                owners[i] = period;
                hurtUntil = hurt.get(i) ? Math.max(hurtUntil, request.endedAt()) : hurtUntil;
            }
        }
        return hurtUntil;
    }

    private void followRecovery(Period period, long hurtUntil, int first) {
        long lastDue = period.from;
        long lastEnd = hurtUntil;
        long lastHealthy = -1;
        long proof = QUIET;
        long next = Long.MAX_VALUE;
        boolean isQuiet = lastEnd == period.from;
        for (int i = first; i < owners.length && lastHealthy - proof < Math.max(period.reach, lastEnd); i++) {
            Request request = byDueTime.get(i);
            Period later = owners[i];
            if (later != null) {
                if (request.dueAt() >= Math.max(period.reach, later.from)) {
                    next = Math.max(period.reach, later.from);
                    later.inheritsBacklog |= period.until <= later.from && lastEnd > later.from;
                    break;
                }
            } else if (hurt.get(i)) {
                // Rare failures need a longer time without any to show that they have stopped.
                proof = Math.max(proof, 2 * (request.dueAt() - lastDue));
                lastDue = request.dueAt();
                lastEnd = Math.max(lastEnd, request.endedAt());
                period.reach = Math.max(period.reach, lastDue + 1);
                isQuiet = false;
            } else if (request.succeeded()) {
                lastHealthy = request.dueAt();
                isQuiet |= lastHealthy - QUIET >= lastDue;
            }
        }
        period.reach = isQuiet ? period.reach : next;
        period.hurtUntil = Math.min(lastEnd, next);
        int normal = indexAt(lastDue + 1);
        long recoveredAt = isOpenLoop && normal < owners.length
                ? Math.min(lastEnd, byDueTime.get(normal).dueAt())
                : lastEnd;
        boolean isProven = isQuiet && lastHealthy - lastEnd >= (period.until <= lastHealthy ? 0 : proof);
        boolean wasHurt = !isQuiet || lastEnd > period.from;
        period.recovery = wasHurt || lastHealthy >= period.from
                ? new Measured(Math.min(recoveredAt, next) - period.from, wasHurt && !isProven)
                : null;
    }

    /** Returns the latest period that had started when an outage began, or else the first period that it overlaps. */
    Period of(Outage outage) {
        return all.stream()
                .filter(period -> period.overlaps(outage))
                .reduce((earlier, later) -> isUnderWay(outage, later.from) ? earlier : later)
                .orElse(withoutFault);
    }

    private int indexAt(long dueAt) {
        return Bisection.first(byDueTime.size(), index -> byDueTime.get(index).dueAt() >= dueAt);
    }

    private boolean isSlow(Request request, long time) {
        return isLong(waitBy(request, time));
    }

    private boolean isLong(long wait) {
        return wait >= slowBeforeFaults || metrics.isUnusuallyLong(wait);
    }

    /** Returns a request's wait by a time. A request with a longer timeout is meant to wait, and so is a contender for a lock once it has asked. */
    private long waitBy(Request request, long time) {
        long waited = metrics.lockStep(request.name()) == LockStep.ACQUIRE
                ? request.sentAt() - request.dueAt()
                : request.latency();
        return request.timeout() > timeout ? 0 : Math.min(waited, time - request.dueAt()) - request.workNanos();
    }
}
