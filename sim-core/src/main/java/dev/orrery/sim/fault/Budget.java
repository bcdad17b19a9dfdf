package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Parameters.require;

/**
 * A limit on the permanent harm that a nemesis may cause, which the system is expected to survive. A fault that would exceed the budget is
 * skipped and reported.
 *
 * @param wiped maximum number of servers whose disk is wiped; at least 0, by default 0, because a quorum's guarantees no longer hold once a
 *     member has lost its data
 * @param damaged maximum number of servers whose durable data was corrupted (bit rot, misdirected writes, failed syncs), including wiped
 *     servers; -1, the default, for a minority
 * @param lost maximum number of servers that are permanently down, including corrupted servers; -1, the default, for a minority
 */
public record Budget(int wiped, int damaged, int lost) {
    /** A budget that allows no wipes, and allows a minority of the servers to be corrupted or lost. */
    public static final Budget MINORITY = new Budget(0, -1, -1);

    /** Creates a budget after checking its numbers. */
    public Budget {
        require(wiped >= 0, "the number of wiped servers must be at least 0, not " + wiped);
        require(damaged >= -1, "the number of damaged servers must be at least 0, not " + damaged);
        require(lost >= -1, "the number of lost servers must be at least 0, not " + lost);
    }
}
