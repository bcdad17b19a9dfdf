package dev.orrery.scenarios.result;

/**
 * The rank of a role, which decides how it is drawn. Ranks differ in height besides colour, so that a leader can be recognised
 * without colours.
 */
public enum RoleRank {
    /** A role that only one node should have at a time, such as leader or lock holder. */
    FIRST,
    /** A node that tries to become first, such as a candidate. */
    CONTENDING,
    /** A node that asks whether it could become first, such as a pre-candidate. */
    ASKING,
    /** Any other role. */
    OTHER,
    /** A node that is recovering or joining. */
    STARTING,
    /** A node that is not running. */
    DOWN,
    /** A node that is not a member, or has not reported a role yet. */
    UNKNOWN;

    /** Returns the rank of a role; {@link #OTHER} for an unknown one. */
    public static RoleRank of(String role) {
        return switch (role) {
            case "leader", "primary", "holder", "inside", "coordinator" -> FIRST;
            case "candidate", "proposer", "waiting" -> CONTENDING;
            case "pre-candidate" -> ASKING;
            case "recovering", "joining" -> STARTING;
            case Lane.DOWN -> DOWN;
            case "", "outsider" -> UNKNOWN;
            default -> OTHER;
        };
    }
}
