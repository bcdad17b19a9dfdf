package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.PaxosRules;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accept;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accepted;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Preempted;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Prepare;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Promise;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The acceptor of all instances (§2.2, §3), which makes one promise for all of them. */
final class Acceptor {
    private final Host host;
    private final PaxosRules rules;
    private final StableState state;
    private final Outbox outbox;

    Acceptor(Host host, PaxosRules rules, StableState state, Outbox outbox) {
        this.host = host;
        this.rules = rules;
        this.state = state;
        this.outbox = outbox;
    }

    /** Handles a prepare request (phase 1(b)), and returns whether it has promised. */
    boolean prepare(NodeId candidate, Prepare request) {
        Ballot ballot = request.ballot();
        Ballot promised = state.promised();
        if (promised != null && !rules.promises(promised, ballot)) {
            outbox.now(candidate, new Preempted(ballot, promised));
            return false;
        }
        promise(ballot);
        Instances instances = state.instances();
        outbox.whenDurable(
                candidate,
                new Promise(ballot, instances.chosenThrough(), instances.votesFrom(request.firstInstance())),
                List.of(new Announcement.Promised(ballot)));
        return true;
    }

    /** Handles an accept request (phase 2(b)), and returns whether it has accepted. */
    boolean accept(NodeId leader, Accept request) {
        Ballot ballot = request.ballot();
        Ballot promised = state.promised();
        if (promised != null && !rules.accepts(promised, ballot)) {
            outbox.now(leader, new Preempted(ballot, promised));
            return false;
        }
        promise(rules.promisedByAccepting(promised, ballot));
        List<Announcement> votes = new ArrayList<>();
        Instances instances = state.instances();
        long instance = request.firstInstance();
        for (Object value : request.values()) {
            if (instances.isTooFar(instance)) {
                break;
            }
            // Where a value is known to be chosen, leaders propose the same one.
            if (instance > instances.chosenThrough()) {
                Proposal proposal = new Proposal(ballot, value);
                replace(instance, proposal);
                votes.add(new Announcement.AcceptedProposal(instance, proposal));
            }
            instance++;
        }
        outbox.whenDurable(
                leader, new Accepted(ballot, request.firstInstance(), instance - request.firstInstance()), votes);
        return true;
    }

    private void promise(Ballot ballot) {
        state.promise(ballot);
        host.state("term", ballot.round());
    }

    private void replace(long instance, Proposal proposal) {
        Proposal before = state.instances().proposal(instance);
        if (before != null && !Objects.equals(before.value(), proposal.value())) {
            host.note("entry-overwritten", "index", instance);
        }
        state.put(instance, proposal);
    }
}
