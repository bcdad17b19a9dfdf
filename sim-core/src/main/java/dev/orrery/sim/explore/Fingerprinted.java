package dev.orrery.sim.explore;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A process, client or invariant whose state can be compared by fingerprint. Two instances of a class that have the same fingerprint must
 * behave identically for any future events.
 */
@API(status = STABLE, since = "0.1.0")
public interface Fingerprinted {
    /**
     * Adds all state that affects future behaviour, and nothing else. If you omit something, the search may merge different states and miss
     * violations. If you add too much, the search has more states to visit.
     */
    void fingerprint(Fingerprint into);
}
