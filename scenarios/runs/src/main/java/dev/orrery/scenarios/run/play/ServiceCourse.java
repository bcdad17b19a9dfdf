package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The record of how far a run with services got. Times are in nanoseconds.
 *
 * @param failure why the run ended early; null if nothing failed
 * @param unseenPaths the paths that the failed program looked for, but that are not mounted
 * @param readyAt when the services were first ready; -1 if they never were
 * @param ranUntil when the command {@code run} finished; -1 if it did not
 * @param hasTestPassed whether all commands of the test have succeeded
 * @param isComplete whether all phases have succeeded
 * @param lateExits the exits after the test had passed
 * @param takenRoles the roles that any node has had
 * @param history what the test recorded; null if the scenario names no such file
 */
public record ServiceCourse(
        @Nullable Failure failure,
        String unseenPaths,
        long readyAt,
        long ranUntil,
        boolean hasTestPassed,
        boolean isComplete,
        List<ProcessExit> lateExits,
        Set<String> takenRoles,
        @Nullable TestHistory history)
        implements Course {

    /** The reason why the run ended early. */
    public record Failure(StandingCheck check, String message, NodeId node, long at) {}
}
