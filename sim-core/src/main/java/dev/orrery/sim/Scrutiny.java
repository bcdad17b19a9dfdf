package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * The monitoring of a run. It changes neither the events nor the digest, only whether a run continues after a violation.
 *
 * @param keepGoing whether the run continues after the first violation of an invariant
 * @param sweepEvery number of events between two checks of the expensive part of the invariants, at least 1; the end of the run
 *     always has one more check
 * @param traceEvents number of latest events that the trace keeps in memory; 0 for no trace
 * @param portraits whether the trace records the state that processes show
 * @param paranoid whether messages are checked for changes after they were sent; a run then takes several times as long
 */
@API(status = STABLE, since = "0.1.0")
public record Scrutiny(boolean keepGoing, int sweepEvery, int traceEvents, boolean portraits, boolean paranoid) {
    /** Ends at the first violation, runs expensive checks every 10,000 events, and keeps no trace. */
    public static final Scrutiny DEFAULT = new Scrutiny(false, 10_000, 0, false, false);

    /** Creates a configuration after checking its numbers. */
    public Scrutiny {
        if (sweepEvery < 1) {
            throw new IllegalArgumentException("check interval must be at least 1 event, not " + sweepEvery);
        }
        if (traceEvents < 0) {
            throw new IllegalArgumentException("number of traced events must not be negative, but is " + traceEvents);
        }
    }

    /** Returns a copy that continues after a violation. */
    public Scrutiny continueAfterViolation() {
        return new Scrutiny(true, sweepEvery, traceEvents, portraits, paranoid);
    }

    /** Returns a copy with another interval between expensive checks, in events. */
    public Scrutiny sweepingEvery(int events) {
        return new Scrutiny(keepGoing, events, traceEvents, portraits, paranoid);
    }

    /** Returns a copy with a trace that keeps this many events in memory. */
    public Scrutiny tracing(int events) {
        return new Scrutiny(keepGoing, sweepEvery, events, portraits, paranoid);
    }

    /** Returns a copy whose trace, if it has one, also records the state that processes show. */
    public Scrutiny recordState() {
        return new Scrutiny(keepGoing, sweepEvery, traceEvents, true, paranoid);
    }

    /** Returns a copy that detects messages changed after they were sent. */
    public Scrutiny detectMutation() {
        return new Scrutiny(keepGoing, sweepEvery, traceEvents, portraits, true);
    }

    /** Calls {@link #continueAfterViolation}, under its former name. */
    public Scrutiny goingOn() {
        return continueAfterViolation();
    }

    /** Calls {@link #recordState}, under its former name. */
    public Scrutiny portraying() {
        return recordState();
    }

    /** Calls {@link #detectMutation}, under its former name. */
    public Scrutiny suspecting() {
        return detectMutation();
    }
}
