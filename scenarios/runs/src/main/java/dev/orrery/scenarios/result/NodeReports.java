package dev.orrery.scenarios.result;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import java.util.List;
import org.apiguardian.api.API;

/**
 * The roles and states that nodes reported, in the order of time.
 *
 * @param roles the changes of roles
 * @param states the changes of reported numbers
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record NodeReports(List<RoleChange> roles, List<StateChange> states) {

    /** No reports, also for runs that do not record them. */
    public static final NodeReports NONE = new NodeReports(List.of(), List.of());

    /** Copies the lists. */
    public NodeReports {
        roles = List.copyOf(roles);
        states = List.copyOf(states);
    }

    /** A new role of a node, and the virtual time in nanoseconds from which it holds. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public record RoleChange(long at, String node, String role) {}

    /** A new value of a reported number, and the virtual time in nanoseconds from which it holds. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public record StateChange(long at, String node, String name, long value) {}
}
