package dev.orrery.algorithms.paxos.check;

import dev.orrery.sim.check.Check;
import java.util.List;

/** The properties of Paxos as scenarios name them. */
public final class PaxosChecks {
    private PaxosChecks() {}

    /** Returns all checks of single-decree Paxos. */
    public static List<Check> all() {
        return List.of(
                new Check.OnNodes(
                        "agreement",
                        "Only one value is chosen, by a majority of acceptors that have accepted the same proposal,"
                                + " and a process never learns that a value was chosen unless it was (Lamport, Paxos"
                                + " Made Simple, 2001, §2.1). A violation means that two majorities chose different"
                                + " values.",
                        Agreement::new),
                new Check.OnNodes(
                        "validity",
                        "Only a value that has been proposed may be chosen (Paxos Made Simple, §2.1).",
                        Validity::new),
                new Check.OnNodes(
                        "promise-monotonic",
                        "The ballots of an acceptor's promise and of its accepted proposal never decrease, even"
                                + " across a crash, and the promise is at least as high as the accepted proposal"
                                + " (Paxos Made Simple, §2.2 and §2.5). A violation means that the acceptor could"
                                + " help to choose a second value.",
                        PromiseMonotonic::new));
    }
}
