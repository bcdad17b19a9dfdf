package dev.orrery.algorithms.transaction.commit;

import dev.orrery.algorithms.transaction.commit.CommitMessage.Accepted;
import dev.orrery.algorithms.transaction.commit.CommitMessage.BeginCommit;
import dev.orrery.algorithms.transaction.commit.CommitMessage.Collect;
import dev.orrery.algorithms.transaction.commit.CommitMessage.Outcome;
import dev.orrery.algorithms.transaction.commit.CommitMessage.Prepare;
import dev.orrery.algorithms.transaction.commit.CommitMessage.Promise;
import dev.orrery.algorithms.transaction.commit.CommitMessage.Propose;
import dev.orrery.algorithms.transaction.commit.CommitMessage.Vote;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Timer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node of Paxos Commit (Gray and Lamport, <i>Consensus on Transaction Commit</i>, ACM TODS 2006, §4): a resource manager, an acceptor, or both.
 * Acceptors also lead, the first one at the beginning. If they hear no outcome, the next one asks the others what they have accepted, and decides to
 * abort for each manager without a vote.
 *
 * <p>A node keeps its state in memory, so it must not return after a crash.
 */
public final class PaxosCommit implements Process {
    private final Host host;
    private final CommitGroup group;
    /** The place among the managers; -1 if this node is none. */
    private final int manager;

    private final boolean votesToCommit;
    private final long patienceNanos;
    private final Timer takeOver;

    private boolean hasVoted;
    private @Nullable Boolean outcome;

    // Of an acceptor.
    private long promised;
    private final Map<Integer, Vote> accepted = new TreeMap<>();

    // Of a leader, or of a manager that learns from acceptors.
    private long ballot;
    private final Map<NodeId, Promise> promises = new TreeMap<>();
    private final Map<NodeId, Accepted> reports = new TreeMap<>();

    /**
     * Creates a node.
     *
     * @param votesToCommit whether the manager on this node can commit
     * @param patienceNanos time without an outcome after which another acceptor leads, in nanoseconds; longer than a commit
     */
    public PaxosCommit(Host host, CommitGroup group, boolean votesToCommit, long patienceNanos) {
        this.host = host;
        this.group = group;
        this.votesToCommit = votesToCommit;
        this.patienceNanos = patienceNanos;
        manager = group.managers().indexOf(host.self());
        takeOver = host.timer("take-over", this::lead);
    }

    @Override
    public void start() {
        int acceptor = group.acceptors().indexOf(host.self());
        if (acceptor >= 0 && group.acceptors().size() > 1) {
            takeOver.set((acceptor + 1) * patienceNanos);
        }
        if (manager == 0) {
            host.after("begin-commit", 0, this::begin);
        }
    }

    private void begin() {
        hasVoted = true;
        Vote vote = new Vote(manager, 0, votesToCommit);
        send(group.acceptors().get(0), new BeginCommit(vote));
        group.acceptors().subList(1, group.majority()).forEach(other -> send(other, new Propose(0, List.of(vote))));
    }

    /** Sends a message to another node, or handles it at once on this one. */
    private void send(NodeId to, CommitMessage message) {
        if (to.equals(host.self())) {
            receive(to, message);
        } else {
            host.send(to, message);
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (!(message instanceof CommitMessage known)) {
            return;
        }
        switch (known) {
            case BeginCommit begin -> {
                group.managers().subList(1, group.managers().size()).forEach(other -> send(other, new Prepare()));
                accept(new Propose(0, List.of(begin.vote())));
            }
            case Prepare _ -> vote();
            case Propose proposal -> accept(proposal);
            case Accepted report -> learn(from, report);
            case Collect question -> promise(from, question);
            case Promise promise -> propose(from, promise);
            case Outcome decision -> end(decision.isCommitted());
        }
    }

    /** Votes, as a manager, in ballot 0 of its own instance. F + 1 acceptors are enough while none fails. */
    private void vote() {
        if (!hasVoted && outcome == null) {
            hasVoted = true;
            Propose proposal = new Propose(0, List.of(new Vote(manager, 0, votesToCommit)));
            group.acceptors().subList(0, group.majority()).forEach(acceptor -> send(acceptor, proposal));
        }
    }

    /** Accepts values, and reports them as soon as there is one for each manager. */
    private void accept(Propose proposal) {
        if (proposal.ballot() < promised) {
            return;
        }
        promised = proposal.ballot();
        proposal.votes().forEach(vote -> accepted.put(vote.manager(), vote));
        boolean isComplete = accepted.size() == group.managers().size()
                && accepted.values().stream().allMatch(vote -> vote.ballot() == promised);
        if (isComplete) {
            Accepted report = new Accepted(promised, new ArrayList<>(accepted.values()));
            if (promised == 0 && group.isFaster()) {
                group.managers().forEach(learner -> send(learner, report));
            } else {
                send(leader(promised), report);
            }
        }
    }

    private NodeId leader(long ofBallot) {
        return group.acceptors().get((int) (ofBallot % group.acceptors().size()));
    }

    /** Decides when a majority of acceptors has accepted the same ballot: to commit if all managers are prepared. */
    private void learn(NodeId from, Accepted report) {
        if (report.ballot() != ballot || outcome != null) {
            return;
        }
        reports.put(from, report);
        if (reports.size() >= group.majority()) {
            boolean isCommitted = report.votes().stream().allMatch(Vote::isPrepared);
            if (ballot > 0 || !group.isFaster()) {
                group.managers().forEach(other -> send(other, new Outcome(isCommitted)));
            }
            end(isCommitted);
        }
    }

    private void end(boolean isCommitted) {
        if (outcome == null) {
            outcome = isCommitted;
            host.note(isCommitted ? "committed" : "aborted");
        }
    }

    /** Begins the next ballot of this acceptor, since there is no outcome yet. Managers may lack it even if this node knows one. */
    private void lead() {
        int acceptors = group.acceptors().size();
        long own = group.acceptors().indexOf(host.self());
        ballot = (Math.max(ballot, promised) / acceptors + 1) * acceptors + own;
        promises.clear();
        reports.clear();
        takeOver.set(acceptors * patienceNanos);
        if (outcome != null) {
            group.managers().forEach(other -> send(other, new Outcome(outcome)));
            return;
        }
        group.acceptors().forEach(other -> send(other, new Collect(ballot)));
    }

    private void promise(NodeId from, Collect question) {
        if (question.ballot() > promised) {
            promised = question.ballot();
            send(from, new Promise(promised, new ArrayList<>(accepted.values())));
        }
    }

    /** Proposes for each instance the value of the highest ballot, or to abort if no acceptor of a majority has any. */
    private void propose(NodeId from, Promise promise) {
        if (promise.ballot() != ballot || promises.size() >= group.majority()) {
            return;
        }
        promises.put(from, promise);
        if (promises.size() == group.majority()) {
            Map<Integer, Vote> latest = new TreeMap<>();
            promises.values().stream()
                    .map(Promise::votes)
                    .flatMap(Collection::stream)
                    .forEach(vote -> latest.merge(
                            vote.manager(), vote, (one, other) -> one.ballot() >= other.ballot() ? one : other));
            List<Vote> votes = new ArrayList<>();
            for (int i = 0; i < group.managers().size(); i++) {
                Vote vote = latest.get(i);
                votes.add(new Vote(i, ballot, vote != null && vote.isPrepared()));
            }
            group.acceptors().forEach(other -> send(other, new Propose(ballot, votes)));
        }
    }

    /** Returns whether the transaction committed, as far as this node knows; null if it has no outcome here. */
    public @Nullable Boolean outcome() {
        return outcome;
    }
}
