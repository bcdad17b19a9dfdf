package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.request.Request;

/**
 * The time that a system gets to recover from its faults. Times are in virtual nanoseconds.
 *
 * @param from the time at which a fault last started or ended, or the last request from before then did; the end of the run while a
 *     temporary fault is active
 * @param length the time after that in which the system must work again
 * @param endedAt the end of the run so far
 */
record RecoveryTime(long from, long length, long endedAt) {
    /** The shortest time, which outlasts the default leases and failure detectors of the built-in systems. */
    private static final long MIN_NANOS = 30_000_000_000L;

    /** The multiple of a timer by which it may delay the recovery, as a lease does that a new leader starts again. */
    private static final int TIMER_FACTOR = 4;

    /** Returns the time of a run. It is at least the run's duration, because a backlog grows with that. */
    static RecoveryTime of(PlayedRun played) {
        Scenario scenario = played.scenario();
        Heal heal = scenario.faults().heal();
        long from = heal == null ? 0 : heal.at();
        for (ExecutedFault fault : played.faults().effective()) {
            from = Math.max(from, lastChange(fault, played));
        }
        // A client rightly waits for a request that a fault has swallowed. A standby has a longer timeout, and is meant
        // to wait.
        long lastFault = from;
        for (Request request : played.clients().ledger().all()) {
            if (request.wasSent()
                    && request.sentAt() <= lastFault
                    && request.timeout() <= scenario.workload().timeout()) {
                from = Math.max(from, request.endedAt());
            }
        }
        SystemSpec system = scenario.system();
        long timer = Math.min(Scenario.MAX_DURATION, system.longestDuration(system.options()::isChosen));
        long length = Math.max(Math.max(MIN_NANOS, scenario.duration()), TIMER_FACTOR * timer);
        return new RecoveryTime(
                from, heal == null ? length : Math.max(length, heal.convergeWithin()), played.endedAt());
    }

    /** Returns the time at which a fault last started or ended, or the end of the run if it is yet to end. */
    static long lastChange(ExecutedFault fault, PlayedRun played) {
        boolean willEnd = played.scenario().faults().heal() == null
                && fault.until() == ExecutedFault.NEVER
                && fault.isTemporary();
        return willEnd ? played.endedAt() : Math.max(fault.at(), fault.until());
    }

    /** Returns whether something that did not work between two times had its whole time to recover. */
    boolean isSpentBetween(long start, long end) {
        return end - Math.max(start, from) >= length;
    }

    /** Returns whether the run has waited for twice that time, so that a question which is still open stays open. */
    boolean isLongOver() {
        return (endedAt - from) / 2 >= length;
    }
}
