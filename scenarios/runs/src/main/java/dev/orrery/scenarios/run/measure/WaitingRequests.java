package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.collection.Spans;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.Request.Outcome;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.LockStep;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The selection of the requests from which outages are computed. A lock is available while its holder works, even if that work never
 * completes. A long poll says nothing about availability, and a dead or paused client does not wait for the system.
 */
final class WaitingRequests {
    /** The number of critical sections that must fail in a row to make a lock unavailable. */
    private static final int MIN_IN_VAIN = 3;

    /** By client, the times at which it failed while it held a lock, in virtual nanoseconds. */
    private final Map<String, NavigableSet<Long>> failedHolders = new TreeMap<>();

    /** By request, the time at which its client started to work, in virtual nanoseconds. */
    private final Map<Integer, Long> workStarts;

    final boolean isLock;

    /** The terms of a lock's holders, in the order of their starts. */
    private final List<LockTerm> terms;

    /** The times at which healthy holders released a lock, in virtual nanoseconds and in ascending order. */
    private final long[] releases;

    /** The faults that had an effect. */
    final List<ExecutedFault> faults;

    final Spans<ExecutedFault> faultTimes;
    private final Spans<ExecutedFault> pauses;
    private final Stretches stretches;
    private final long handOverNanos;

    private final PlayedRun played;
    private final long endedAt;

    WaitingRequests(PlayedRun played) {
        this.played = played;
        workStarts = played.clients().workStarts();
        terms = played.system().hooks().lockTerms().stream()
                .sorted(Comparator.comparingLong(LockTerm::from))
                .toList();
        faults = played.faults().effective();
        isLock = !terms.isEmpty();
        handOverNanos =
                handOverNanos(played.scenario().system(), played.scenario().workload());
        endedAt = played.endedAt();
        stretches = new Stretches(faults, endedAt);
        faultTimes = new Spans<>(faults, ExecutedFault::at, ExecutedFault::activeUntil);
        pauses = new Spans<>(
                faults.stream()
                        .filter(fault -> fault.planned().fault().action() instanceof ProcessFault.Pause)
                        .toList(),
                ExecutedFault::at,
                ExecutedFault::activeUntil);
        releases = terms.stream()
                .filter(term -> term.end() == LockTerm.End.RELEASED)
                .mapToLong(LockTerm::until)
                .sorted()
                .toArray();
        for (LockTerm term : terms) {
            if (term.failed()) {
                failedHolders
                        .computeIfAbsent(term.client(), client -> new TreeSet<>())
                        .add(term.workedUntil());
            }
        }
    }

    List<Request> of(RequestLedger ledger) {
        List<Request> waiting = new ArrayList<>(ledger.all().size());
        BitSet futile = isLock ? futileWork(ledger) : new BitSet();
        long delayedRelease =
                isLock ? Outages.unusualWait(ledger.only(this::isRelease).sent()) : 0;
        Map<String, Long> workEnds = new LinkedHashMap<>();
        for (Request request : ledger.sent()) {
            if (isNoEvidence(request)) {
                continue;
            }
            // A delayed release does not end an outage, because the lock may not be granted yet.
            Request rest = isRelease(request) && request.serviceTime() >= delayedRelease
                    ? request.ending(request.endedAt(), Outcome.UNKNOWN, 0)
                    : withoutHandOver(request);
            Long reported = workStarts.get(request.index());
            if (reported != null) {
                workEnds.put(request.client(), endOfWork(request, reported));
            }
            // A leader's request can continue the work of an earlier request that timed out.
            long start = reported == null ? request.sentAt() : reported;
            long end = Math.min(workEnds.getOrDefault(request.client(), 0L), request.endedAt());
            if (isLock && request.workNanos() > 0 && !futile.get(request.index())) {
                if (request.succeeded() && reported != null && request.endedAt() - end < Outages.MIN_NANOS) {
                    waiting.add(request.from(request.sentAt()));
                    continue;
                } else if (end > start) {
                    waiting.add(request.from(request.sentAt()).ending(end, Outcome.OK, end - start));
                    rest = request.from(end).ending(request.endedAt(), request.outcome(), 0);
                } else {
                    rest = withoutWork(request);
                }
            }
            if (!rest.isFinished()
                    && rest.endedAt() < endedAt
                    && rest.serviceTime() - rest.workNanos() >= Outages.MIN_NANOS) {
                // Its client waited in vain until it was killed.
                rest = rest.ending(rest.endedAt(), Outcome.UNKNOWN, rest.workNanos());
            }
            if ((rest.isFinished() || rest.endedAt() == endedAt) && !wasMostlyPaused(rest)) {
                // Until it was sent, its client either waited for an earlier request or did not run.
                waiting.add(rest.dueAt() == rest.sentAt() ? rest : rest.from(rest.sentAt()));
            }
        }
        return waiting;
    }

    /** Omits the waits of the {@link CutOffClients}; empty if there are no such clients. */
    List<Request> withoutCutOffClients(List<Request> waiting) {
        return CutOffClients.without(waiting, stretches, played.faults()::principal);
    }

    /** Omits the attempts to acquire a lock that one client held for most of their wait, as the attempts of a standby. */
    List<Request> withoutLostRaces(List<Request> waiting) {
        return isLock ? waiting.stream().filter(request -> !lostRace(request)).toList() : waiting;
    }

    private boolean lostRace(Request request) {
        LockStep step = request.succeeded() ? null : lockStep(request.name());
        if (step != LockStep.ACQUIRE && step != LockStep.TRY) {
            return false;
        }
        LockTerm term = lastTermFrom(request.sentAt() + request.latency() / 2);
        return term != null
                && 2 * (Math.min(term.claimedUntil(), request.endedAt()) - Math.max(term.from(), request.sentAt()))
                        >= request.latency();
    }

    private @Nullable LockTerm lastTermFrom(long time) {
        int later = Bisection.first(terms.size(), index -> terms.get(index).from() > time);
        return later == 0 ? null : terms.get(later - 1);
    }

    /** Returns the time that the next client may take to notice a free lock: its longest retry delay, and a quarter more for messages. */
    private static long handOverNanos(SystemSpec system, WorkloadSpec workload) {
        if (workload.hooks().exclusiveNanos(workload.options()) == 0) {
            return 0;
        }
        long delay = system.lockRetryNanos();
        return Durations.plus(delay, delay / 4);
    }

    @Nullable
    LockStep lockStep(String f) {
        return played.scenario().system().hooks().lockStep(f);
    }

    /** Returns whether a request says nothing about availability. */
    private boolean isNoEvidence(Request request) {
        LockStep step = lockStep(request.name());
        return played.clients().isLongPoll().test(request.name())
                || ((step == LockStep.RELEASE || step == LockStep.EXTEND)
                        && Boolean.FALSE.equals(
                                played.history().get(request.index()).output()));
    }

    private boolean isRelease(Request request) {
        return isLock && request.succeeded() && lockStep(request.name()) == LockStep.RELEASE;
    }

    /** Counts the time from a release to the next acquisition as work, if waiting clients were only between two attempts. */
    private Request withoutHandOver(Request request) {
        if (handOverNanos == 0
                || lockStep(request.name()) != LockStep.ACQUIRE
                || !(request.succeeded() || request.outcome() == Outcome.IN_PROGRESS)) {
            return request;
        }
        int later = Bisection.first(releases.length, index -> releases[index] > request.endedAt());
        if (later == 0 || request.endedAt() - releases[later - 1] >= handOverNanos) {
            return request;
        }
        long released = releases[later - 1];
        return request.from(Math.min(released, request.sentAt()))
                .ending(request.endedAt(), Outcome.OK, request.endedAt() - released);
    }

    private boolean wasMostlyPaused(Request request) {
        long paused = 0;
        for (ExecutedFault fault : pauses.during(request.sentAt(), request.endedAt())) {
            if (fault.nodes().stream().anyMatch(node -> node.name().equals(request.client()))) {
                paused += Math.min(fault.activeUntil(), request.endedAt()) - Math.max(fault.at(), request.sentAt());
            }
        }
        return 2 * paused > request.endedAt() - request.sentAt();
    }

    /** Returns the indices of the work that failed several times in a row, which is no sign of an available lock. */
    private static BitSet futileWork(RequestLedger ledger) {
        BitSet futile = new BitSet();
        List<Integer> row = new ArrayList<>();
        for (Request work : ledger.only(request -> request.workNanos() > 0 && request.isFinished())
                .sent()) {
            row.add(work.index());
            if (work.succeeded()) {
                row.clear();
            } else if (row.size() > MIN_IN_VAIN) {
                // The first may have been healthy until a fault hit its write.
                row.remove(0);
                row.forEach(futile::set);
            }
        }
        return futile;
    }

    /** Returns a holder's request that only waited for the resource. It keeps 1 ns of work, so that it remains an attempt to work. */
    private Request withoutWork(Request request) {
        boolean waitedUntilTheEnd = !request.isFinished() && request.endedAt() == endedAt;
        return request.ending(request.endedAt(), waitedUntilTheEnd ? Outcome.UNKNOWN : request.outcome(), 1);
    }

    private long endOfWork(Request request, long start) {
        NavigableSet<Long> failures = failedHolders.get(request.client());
        Long failedAt = failures == null ? null : failures.ceiling(start);
        long end = start + request.workNanos();
        return failedAt == null ? end : Math.min(end, failedAt);
    }
}
