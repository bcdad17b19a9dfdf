package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftMessage.TimeoutNow;
import dev.orrery.sim.node.NodeId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A leader's attempt to transfer its leadership (dissertation §3.10). It accepts no new commands, brings the target's log up to
 * date, and then requests that it start an election at once. After an election timeout it gives up.
 */
final class LeadershipTransfer {
    private final RaftServer server;
    private final Followers followers;
    private final Reads reads;
    /** The next leader; null if no transfer is in progress. */
    private @Nullable NodeId target;

    /** The target of the last request if it cannot lead, or null. */
    private @Nullable NodeId refused;

    private long deadline;
    private boolean resigning;

    LeadershipTransfer(RaftServer server, Followers followers, Reads reads) {
        this.server = server;
        this.followers = followers;
        this.reads = reads;
    }

    boolean isUnderWay() {
        return target != null;
    }

    /**
     * Starts a transfer that an operator requests. A target that cannot lead, such as a learner, is refused for good.
     *
     * @return whether the request is handled; false while another transfer is in progress
     */
    boolean transferTo(NodeId wanted) {
        refused = null;
        if (wanted.equals(server.self())) {
            return true;
        }
        Progress progress = followers.progress(wanted);
        if (progress == null || !server.membership().current().isVoter(wanted)) {
            refused = wanted;
            server.note("transfer-refused", "node", wanted.index());
            return true;
        }
        if (target != null) {
            return target.equals(wanted);
        }
        target = wanted;
        deadline =
                server.clock().monotonic() + server.options().electionTimeout().max();
        // A server that waits for its disk sends nothing. Its next heartbeat continues the transfer.
        if (!server.blockingStorage().isBlocked()) {
            handOver(progress);
        }
        return true;
    }

    /** Returns the reason why the latest request was refused, or null. */
    @Nullable
    String refusal(NodeId wanted) {
        return wanted.equals(refused) ? "it is not a voter" : null;
    }

    /** Requests that the target start its election, if it has all entries. */
    void handOver(Progress progress) {
        if (progress.follower.equals(target)
                && progress.matchIndex() == server.log().lastIndex()) {
            timeoutNow(progress);
        }
    }

    private void timeoutNow(Progress progress) {
        reads.giveUpLeases();
        // A stopping leader cannot wait for its successor, whose entries after the match index may conflict.
        long commit = Math.min(server.commitIndex(), progress.matchIndex());
        server.outbox().now(progress.follower, new TimeoutNow(server.currentTerm(), commit));
    }

    /**
     * Transfers leadership to the voter with the most complete log. This is tried once.
     *
     * @return whether a transfer is in progress
     */
    boolean toSuccessor() {
        if (!resigning) {
            resigning = true;
            successor().ifPresent(successor -> transferTo(successor.follower));
        }
        return isUnderWay();
    }

    /** Asks the voter with the most complete log to start an election, since this server ends and cannot bring it up to date. */
    void atOnce() {
        successor().ifPresent(this::timeoutNow);
    }

    private Optional<Progress> successor() {
        Configuration configuration = server.membership().current();
        return Arrays.stream(followers.all())
                .filter(progress -> configuration.isVoter(progress.follower))
                .max(Comparator.comparingLong(Progress::matchIndex));
    }

    /** Repeats the request to the target, since messages may be lost, or gives up after the deadline. */
    void supervise() {
        NodeId wanted = target;
        if (wanted == null) {
            return;
        }
        Progress progress = followers.progress(wanted);
        if (progress == null || server.clock().monotonic() >= deadline) {
            target = null;
            server.note("transfer-aborted", "term", server.currentTerm());
        } else {
            handOver(progress);
        }
    }
}
