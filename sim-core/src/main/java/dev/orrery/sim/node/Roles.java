package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.util.List;
import org.apiguardian.api.API;

/** The {@linkplain Host#role roles} that faults, metrics and reports recognise in every system. */
@API(status = INTERNAL)
public final class Roles {
    /** The roles of a node that leads the others. */
    public static final List<String> LEADERS = List.of("leader", "primary");

    private Roles() {}
}
