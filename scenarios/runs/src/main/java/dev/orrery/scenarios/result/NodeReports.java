package dev.orrery.scenarios.result;

import java.util.List;

/**
 * The roles and states that nodes reported, in chronological order.
 *
 * @param roles the role changes
 * @param states the changes of reported state values
 */
public record NodeReports(List<RoleChange> roles, List<StateChange> states) {

    /** No reports, also used for runs that do not record them. */
    public static final NodeReports NONE = new NodeReports(List.of(), List.of());

    /** Copies the lists. */
    public NodeReports {
        roles = List.copyOf(roles);
        states = List.copyOf(states);
    }

    /** A change of a node's role, with its virtual time in nanoseconds. */
    public record RoleChange(long at, String node, String role) {}

    /** A change of a reported state value, with its virtual time in nanoseconds. */
    public record StateChange(long at, String node, String name, long value) {}
}
