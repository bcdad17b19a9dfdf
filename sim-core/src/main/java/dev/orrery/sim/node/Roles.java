package dev.orrery.sim.node;

import java.util.List;

/** The {@linkplain Host#role roles} that faults, metrics and reports recognise in every system. */
public final class Roles {
    /** The roles of a node that leads the others. */
    public static final List<String> LEADERS = List.of("leader", "primary");

    private Roles() {}
}
