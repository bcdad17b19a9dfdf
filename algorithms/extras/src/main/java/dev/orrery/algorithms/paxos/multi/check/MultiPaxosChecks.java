package dev.orrery.algorithms.paxos.multi.check;

import dev.orrery.algorithms.statemachine.check.ReplicaChecks;
import dev.orrery.sim.check.Check;
import java.util.ArrayList;
import java.util.List;

/** The properties of Multi-Paxos as scenarios name them. */
public final class MultiPaxosChecks {
    private MultiPaxosChecks() {}

    /** Returns all checks of Multi-Paxos. */
    public static List<Check> all() {
        List<Check> checks = new ArrayList<>(List.of(
                new Check.OnNodes(
                        "agreement",
                        "At each instance, only one value is chosen, by a phase-2 quorum that has accepted the same"
                                + " proposal, and a server never learns that a value was chosen unless it was"
                                + " (Lamport, Paxos Made Simple, 2001, §2.1). A violation means that two quorums"
                                + " chose different values.",
                        Agreement::new),
                new Check.OnNodes(
                        "validity",
                        "Only a value that has been proposed may be chosen: a client's command, or a no-op"
                                + " (Paxos Made Simple, §2.1 and §3).",
                        Validity::new),
                new Check.OnNodes(
                        "promise-monotonic",
                        "An acceptor never promises or accepts a ballot lower than one that it has already"
                                + " announced, even across a crash (Paxos Made Simple, §2.2 and §2.5). A violation"
                                + " means that the acceptor could help to choose a second value.",
                        PromiseMonotonic::new),
                new Check.OnNodes(
                        "one-leader-per-ballot",
                        "Each ballot has at most one leader, which is elected only once (Paxos Made Simple, §2.5)."
                                + " Two leaders with the same ballot may propose different values with the same"
                                + " number.",
                        OneLeaderPerBallot::new),
                new Check.OnNodes(
                        "state-machine-safety",
                        "If a server has applied a value at some instance, no other server ever applies a different"
                                + " value there (Paxos Made Simple, §3; the name is from Raft, Fig. 3). A violation"
                                + " means that replicas have diverged permanently.",
                        StateMachineSafety::new)));
        checks.addAll(ReplicaChecks.all());
        return checks;
    }
}
