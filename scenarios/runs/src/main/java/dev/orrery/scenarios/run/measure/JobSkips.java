package dev.orrery.scenarios.run.measure;

import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.Request.Outcome;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.LockStep;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The normal skips of a scheduled job: attempts that were rejected while another client was using the lock. */
final class JobSkips {
    private JobSkips() {}

    /** Returns the ledger in which skips are successful requests. An attempt that met a dead holder's lock still fails. */
    static RequestLedger asSuccesses(RequestLedger ledger, WaitingRequests waiting) {
        List<ExecutedFault> faults = waiting.faults;
        Predicate<Request> isFailedTry =
                request -> waiting.lockStep(request.name()) == LockStep.TRY && request.outcome() == Outcome.FAILED;
        // By time, the latest end of the holders' steps that had started by then.
        NavigableMap<Long, Long> busyUntil = new TreeMap<>();
        long latest = 0;
        for (Request step : ledger.sent()) {
            if (step.succeeded() || step.outcome() == Outcome.IN_PROGRESS || step.outcome() == Outcome.CANCELLED) {
                latest = Math.max(latest, step.endedAt());
                busyUntil.put(step.sentAt(), latest);
            }
        }
        // Some locks never reject an attempt, so each skip is a timeout.
        // After a fault, a timeout may also mean that the lock was unreachable.
        boolean rejects = ledger.sent().stream().anyMatch(each -> isFailedTry.test(each) && !each.timedOut());
        long firstFault = faults.isEmpty() ? Long.MAX_VALUE : faults.get(0).at();
        return ledger.map(request -> {
            Map.Entry<Long, Long> busy = busyUntil.floorEntry(request.endedAt());
            boolean isSkip = isFailedTry.test(request)
                    && (!request.timedOut() || (!rejects && request.endedAt() < firstFault))
                    && busy != null
                    && busy.getValue() >= request.sentAt();
            return isSkip
                    ? request.ending(request.endedAt(), Outcome.OK, request.timedOut() ? request.serviceTime() : 0)
                    : request;
        });
    }
}
