package dev.orrery.scenarios.run.observe;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import org.jspecify.annotations.Nullable;

/**
 * The options of a run that do not change its events: how it is observed, recorded and checked.
 *
 * @param keepGoing whether the run continues after the first violation
 * @param paranoid whether to detect messages that are changed after they were sent; makes a run several times slower
 * @param reports whether the result contains the roles, states and metrics that the nodes reported
 * @param recording how events are recorded
 * @param progress receives the progress in virtual nanoseconds, and may cancel the run and its checks
 * @param maxEvents the number of events after which the run is interrupted, at the next report of its progress
 * @param observer receives the reports of the nodes; null for none
 * @param reseeding changes the seed during the run, the only one of these options that changes events; null for none
 * @param blind whether checks use only the clients' observations; otherwise they first try the linearization points that
 *     the system reports, which is faster and changes no verdict
 * @param runsOn whether the run may continue after the scenario's duration; false repeats a recording that ended there
 */
public record RunOptions(
        boolean keepGoing,
        boolean paranoid,
        boolean reports,
        Recording recording,
        Progress progress,
        long maxEvents,
        @Nullable Observer observer,
        @Nullable Reseeding reseeding,
        boolean blind,
        boolean runsOn) {

    /**
     * A change of the seed during a run.
     *
     * @param afterEvent the last event with the original seed, as counted by the digest; 0 for none
     * @param seed the seed of all later events
     */
    public record Reseeding(long afterEvent, Seed seed) {}

    /** The options for one of very many runs: it ends at the first violation, and records as little as possible. */
    public static final RunOptions LEAN = new RunOptions(
            false, false, false, new Recording.Off(), Progress.NONE, Long.MAX_VALUE, null, null, false, true);

    /** The options for a single run, whose result is shown to a user. */
    public static final RunOptions DEFAULT = new RunOptions(
            false, false, true, new Recording.Off(), Progress.NONE, Long.MAX_VALUE, null, null, false, true);

    /** Returns these options with another choice whether the run continues after a violation. */
    public RunOptions keepGoing(boolean continueAfterViolation) {
        return new RunOptions(
                continueAfterViolation,
                paranoid,
                reports,
                recording,
                progress,
                maxEvents,
                observer,
                reseeding,
                blind,
                runsOn);
    }

    /** Returns these options with another choice whether changed messages are detected. */
    public RunOptions paranoid(boolean watchMessages) {
        return new RunOptions(
                keepGoing, watchMessages, reports, recording, progress, maxEvents, observer, reseeding, blind, runsOn);
    }

    /** Returns these options with another recording. */
    public RunOptions recording(Recording other) {
        return new RunOptions(
                keepGoing, paranoid, reports, other, progress, maxEvents, observer, reseeding, blind, runsOn);
    }

    /** Returns these options with another receiver of the progress. */
    public RunOptions progress(Progress other) {
        return new RunOptions(
                keepGoing, paranoid, reports, recording, other, maxEvents, observer, reseeding, blind, runsOn);
    }

    /** Returns these options with another maximum number of events. */
    public RunOptions maxEvents(long events) {
        return new RunOptions(
                keepGoing, paranoid, reports, recording, progress, events, observer, reseeding, blind, runsOn);
    }

    /**
     * Returns these options with an observer of the nodes' reports, which is for one run only, unless it can tell runs
     * apart.
     */
    public RunOptions observer(Observer other) {
        return new RunOptions(
                keepGoing, paranoid, reports, recording, progress, maxEvents, other, reseeding, blind, runsOn);
    }

    /** Returns these options with a change of the seed. */
    public RunOptions reseeding(Reseeding other) {
        return new RunOptions(
                keepGoing, paranoid, reports, recording, progress, maxEvents, observer, other, blind, runsOn);
    }

    /** Returns these options with another choice whether checks may use the linearization points that the system reports. */
    public RunOptions blind(boolean clientsOnly) {
        return new RunOptions(
                keepGoing, paranoid, reports, recording, progress, maxEvents, observer, reseeding, clientsOnly, runsOn);
    }

    /** Returns these options with another choice whether the run may continue after the scenario's duration. */
    public RunOptions runsOn(boolean pastDuration) {
        return new RunOptions(
                keepGoing, paranoid, reports, recording, progress, maxEvents, observer, reseeding, blind, pastDuration);
    }

    /** Returns a copy that records nothing for the figures of reports. */
    public RunOptions withoutReports() {
        return new RunOptions(
                keepGoing, paranoid, false, recording, progress, maxEvents, observer, reseeding, blind, runsOn);
    }
}
