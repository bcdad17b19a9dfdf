package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;

/** Checks that belong to no system or workload, found by {@link java.util.ServiceLoader}. Users can add their own. */
@API(status = STABLE, since = "0.1.0")
public interface CheckProvider {

    /** The checks. Each runs only in scenarios that name it. */
    List<Check> checks();
}
