package dev.orrery.algorithms.raft;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.raft.RaftOptions.ReadOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions.ReadMode;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayDeque;

/**
 * Reads that a leader answers from its own state (dissertation §6.4). A read waits until a majority has confirmed a round of
 * heartbeats that started after the read arrived, and until the entries committed at its arrival are applied. Reads that arrive
 * during a round share the next one. With leases (§6.4.1), a confirmed round also covers later reads for some time.
 */
final class Reads {
    private static final long NO_LEASE = Long.MIN_VALUE;

    private final RaftServer server;
    private final ReadOptions options;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    /** The index of the first entry of the leader's term; all entries committed in earlier terms lie before it. */
    private final long firstOfTerm;

    /** The latest round, numbered from 1 in a term; {@link #confirmed} is the latest confirmed one. */
    private long round;

    private long confirmed;
    private long roundBegan;
    private long leaseUntil = NO_LEASE;
    private boolean leasesGivenUp;

    Reads(RaftServer server, long firstOfTerm) {
        this.server = server;
        this.options = server.options().reads();
        this.firstOfTerm = firstOfTerm;
    }

    private record Waiting(NodeId client, Command command, long readIndex, long round) {}

    /** Whether a command is answered from the leader's state instead of through the log. */
    boolean takes(Command command) {
        return isUsed() && server.isReadOnly(command);
    }

    /** Whether heartbeats are counted in rounds. */
    boolean isUsed() {
        return options.mode() == ReadMode.READ_INDEX || options.mode() == ReadMode.LEASE;
    }

    /** The current round of heartbeats, 0 before the first. */
    long round() {
        return round;
    }

    /** Answers a read at once under a lease, or queues it for the next round. */
    void request(NodeId client, Command command) {
        RaftRules rules = server.rules();
        long readIndex = rules.readIndex(server.commitIndex(), firstOfTerm);
        if (holdsLease() && server.lastApplied() >= readIndex) {
            server.sometimes("a leader answers a read under its lease");
            server.answerUnderLease(client, command);
        } else {
            waiting.add(new Waiting(client, command, readIndex, round + 1));
            if (server.membership().current().isJoint()) {
                server.sometimes("a read waits while two configurations are in force");
            }
        }
    }

    private boolean holdsLease() {
        return options.mode() == ReadMode.LEASE
                && !leasesGivenUp
                && server.rules().leaseHolds(server.clock().monotonic(), leaseUntil);
    }

    /** Gives up leases, because another server shall take over and may be elected at any time (§3.10). */
    void giveUpLeases() {
        leasesGivenUp = !server.bugs().keepsLeaseInTransfer();
    }

    /** Starts a round if one is needed and none is in progress. Returns whether it did. */
    boolean beginRound() {
        boolean wanted = !waiting.isEmpty() || options.mode() == ReadMode.LEASE;
        if (!wanted || confirmed < round) {
            return false;
        }
        round++;
        roundBegan = server.clock().monotonic();
        return true;
    }

    /** Records that a majority has confirmed a round, and answers its reads. */
    void confirmed(long byMajority) {
        holds(byMajority <= round, "only rounds that have begun are confirmed");
        if (byMajority == round && confirmed < round) {
            confirmed = round;
            leaseUntil = server.rules().leaseEnd(roundBegan, options.lease());
            answer();
        }
    }

    /** Whether reads wait for a round that has not started. */
    boolean wantsRound() {
        return !waiting.isEmpty() && waiting.getLast().round() > round && confirmed == round;
    }

    /** Answers the reads whose round is confirmed and whose index is applied. */
    void answer() {
        while (!waiting.isEmpty()
                && waiting.element().round() <= confirmed
                && waiting.element().readIndex() <= server.lastApplied()) {
            Waiting next = waiting.remove();
            server.sometimes("a leader answers a read after a round of heartbeats");
            server.replyFromState(next.client(), next.command());
        }
    }

    /** Refuses the waiting reads, because this server no longer leads. */
    void end() {
        while (!waiting.isEmpty()) {
            Waiting next = waiting.remove();
            server.reply(next.client(), ClientReply.notLeader(next.command().sequenceNum(), null));
        }
    }
}
