package dev.orrery.scenarios.run;

import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.Request.Outcome;
import dev.orrery.sim.request.RequestLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The selection of the requests from which outages are computed. A lock is available while its holder works, even if that work never
 * completes. A long poll says nothing about availability, and a dead or paused client does not wait for the system.
 */
final class WaitingRequests {

    /** The maximum time that a holder's requests to the resource may add to work that the end of the run interrupts. */
    private static final long MAX_REQUEST_NANOS = 1_000_000_000;

    /** By client, the times at which it failed while it held a lock, in virtual nanoseconds. */
    private final Map<String, NavigableSet<Long>> failedHolders = new TreeMap<>();

    /** The clients that held a lock and were healthy when the run ended. */
    private final Set<String> holders = new TreeSet<>();

    /** By node, the faults that paused it. */
    private final Map<String, List<ExecutedFault>> pauses = new TreeMap<>();

    /** The times at which healthy holders released a lock, in virtual nanoseconds. */
    private final NavigableSet<Long> releases = new TreeSet<>();

    /** The times at which faults started or ended, in virtual nanoseconds. */
    private final NavigableSet<Long> faultChanges = new TreeSet<>();

    private final long handOverNanos;
    private final Predicate<Request> isNoEvidence;
    private final long endedAt;

    WaitingRequests(
            List<LockTerm> terms,
            long handOverNanos,
            List<ExecutedFault> faults,
            Predicate<Request> isNoEvidence,
            long endedAt) {
        this.handOverNanos = handOverNanos;
        this.isNoEvidence = isNoEvidence;
        this.endedAt = endedAt;
        for (ExecutedFault fault : faults) {
            faultChanges.addAll(List.of(fault.at(), fault.until()));
            if (fault.planned().fault().action() instanceof ProcessFault.Pause) {
                fault.nodes()
                        .forEach(node -> pauses.computeIfAbsent(node.name(), name -> new ArrayList<>())
                                .add(fault));
            }
        }
        for (LockTerm term : terms) {
            if (term.end() == LockTerm.End.RELEASED) {
                releases.add(term.until());
            }
            if (term.failed()) {
                failedHolders
                        .computeIfAbsent(term.client(), client -> new TreeSet<>())
                        .add(term.workedUntil());
            }
            if (term.workedUntil() == Long.MAX_VALUE) {
                holders.add(term.client());
            }
        }
    }

    List<Request> of(RequestLedger ledger) {
        List<Request> waiting = new ArrayList<>();
        for (Request request : ledger.sent()) {
            if (isNoEvidence.test(request)) {
                continue;
            }
            Request rest = withoutHandOver(workingUntilTheEnd(request));
            Long failedAt = failureDuringWork(request);
            if (failedAt != null) {
                waiting.add(request.from(request.sentAt()).ending(failedAt, Outcome.OK, failedAt - request.sentAt()));
                rest = request.from(failedAt).ending(request.endedAt(), request.outcome(), 0);
            }
            if ((rest.isFinished() || rest.endedAt() == endedAt) && !wasMostlyPaused(rest)) {
                // Until it was sent, its client either waited for an earlier request or did not run.
                waiting.add(rest.dueAt() == rest.sentAt() ? rest : rest.from(rest.sentAt()));
            }
        }
        return waiting;
    }

    /** Counts the time from a release to the next acquisition as work, if waiting clients were only between two attempts. */
    private Request withoutHandOver(Request request) {
        Long released = releases.floor(request.endedAt());
        if (released == null
                || !request.name().equals("acquire")
                || !(request.succeeded() || request.outcome() == Outcome.IN_PROGRESS)
                || request.endedAt() - released >= handOverNanos
                || !faultChanges.subSet(released, request.endedAt()).isEmpty()) {
            return request;
        }
        return request.from(Math.min(released, request.sentAt()))
                .ending(request.endedAt(), Outcome.OK, request.endedAt() - released);
    }

    private boolean wasMostlyPaused(Request request) {
        long paused = 0;
        for (ExecutedFault pause : pauses.getOrDefault(request.client(), List.of())) {
            long until = pause.until() == ExecutedFault.NEVER ? endedAt : pause.until();
            paused += Math.max(0, Math.min(until, request.endedAt()) - Math.max(pause.at(), request.sentAt()));
        }
        return 2 * paused > request.endedAt() - request.sentAt();
    }

    /** Counts a healthy holder's last request as work, if the run ended between that work and the response to its write. */
    private Request workingUntilTheEnd(Request request) {
        return !request.isFinished()
                        && holders.contains(request.client())
                        && request.serviceTime() > 0
                        && request.serviceTime() < Math.min(request.workNanos(), MAX_REQUEST_NANOS)
                ? request.from(request.sentAt()).ending(endedAt, request.outcome(), endedAt - request.sentAt())
                : request;
    }

    private @Nullable Long failureDuringWork(Request request) {
        NavigableSet<Long> failures = failedHolders.get(request.client());
        Long failedAt = failures == null ? null : failures.higher(request.sentAt());
        return failedAt == null || failedAt > Math.min(request.sentAt() + request.workNanos(), request.endedAt())
                ? null
                : failedAt;
    }
}
