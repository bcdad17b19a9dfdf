package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Parameters.require;
import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * The permanent damage by a nemesis that an algorithm has to survive. A fault that exceeds it is held back and reported.
 *
 * @param wiped maximum number of servers whose disk is wiped; at least 0, by default 0, because the promises of a quorum are void once
 *     one of its members has lost its memory
 * @param damaged maximum number of servers whose durable data was changed (bit rot, misdirected writes, failed syncs), including wiped
 *     ones; -1, the default, for a minority
 * @param lost maximum number of servers that are permanently down, including damaged ones; -1, the default, for a minority
 */
@API(status = STABLE, since = "0.1.0")
public record Budget(int wiped, int damaged, int lost) {
    /** Allows no wipe, and damage and loss of a minority. */
    public static final Budget MINORITY = new Budget(0, -1, -1);

    /** Creates a budget after checking its numbers. */
    public Budget {
        require(wiped >= 0, "the number of wiped servers must be at least 0, not " + wiped);
        require(damaged >= -1, "the number of damaged servers must be at least 0, not " + damaged);
        require(lost >= -1, "the number of lost servers must be at least 0, not " + lost);
    }
}
