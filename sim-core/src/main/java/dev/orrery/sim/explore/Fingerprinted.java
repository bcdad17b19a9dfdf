package dev.orrery.sim.explore;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A process, a client or an invariant whose state can be compared by a fingerprint. Two instances of a class with the same fingerprint
 * must behave in the same way from then on, whatever events they receive.
 */
@API(status = STABLE, since = "0.1.0")
public interface Fingerprinted {
    /**
     * Adds everything on which later behaviour depends, and nothing else. If something is missing, the search may treat different
     * states as one and miss violations; anything superfluous adds states.
     */
    void fingerprint(Fingerprint into);
}
