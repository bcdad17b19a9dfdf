package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;

/**
 * A service provider for checks that are independent of any system or workload. To add your own checks, register an implementation with
 * {@link java.util.ServiceLoader}.
 */
@API(status = STABLE, since = "0.1.0")
public interface CheckProvider {

    /** Returns the checks. A check runs only in scenarios that list it. */
    List<Check> checks();
}
