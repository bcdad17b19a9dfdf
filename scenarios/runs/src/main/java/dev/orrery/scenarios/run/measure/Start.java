package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import java.util.List;

/** The time before a system gives its normal service, such as its first election. Times are in virtual nanoseconds. */
final class Start {
    private Start() {}

    /**
     * Returns the end of the warm-up, or else the first success. An earlier fault ends the start too, because it may be the reason why
     * nothing had succeeded. A condition that lasts from time 0 until after that success is not such a reason.
     */
    static long endOf(PlayedRun played, boolean isElection) {
        if (played.scenario().warmUp() != Scenario.UNTIL_FIRST_SUCCESS) {
            return played.origin() + played.scenario().warmUp();
        }
        long firstSuccess = lateFirstSuccess(played.clients().ledger().all(), played.measuredUntil(), isElection);
        return played.faults().effective().stream()
                .filter(fault -> fault.at() > 0 || fault.activeUntil() <= firstSuccess)
                .mapToLong(ExecutedFault::at)
                .reduce(firstSuccess, Math::min);
    }

    /** Returns the time of the first success; 0 if the system served at once, because that took at most twice the later median. */
    private static long lateFirstSuccess(List<Request> requests, long until, boolean isElection) {
        long firstDue = Long.MAX_VALUE;
        long firstSuccess = until;
        for (Request request : requests) {
            firstDue = Math.min(firstDue, request.dueAt());
            firstSuccess = request.succeeded() ? Math.min(firstSuccess, request.endedAt()) : firstSuccess;
        }
        long later = 0;
        long muchFaster = 0;
        for (Request request : requests) {
            if (request.succeeded() && request.dueAt() >= firstSuccess && request.dueAt() < until) {
                later++;
                // A leader's term has no latency to compare with, so only an outage is slow beside it.
                long slow = isElection && request.workNanos() > 0 ? Outages.MIN_NANOS : 2 * request.latency();
                muchFaster += slow < firstSuccess - firstDue ? 1 : 0;
            }
        }
        return 2 * muchFaster > later ? firstSuccess : 0;
    }
}
