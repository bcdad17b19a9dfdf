package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotChunk;
import dev.orrery.sim.node.Message;
import java.util.Arrays;
import java.util.List;

/** The messages between servers. */
public sealed interface MultiPaxosMessage extends Message {
    /** The approximate size of a message's header and numbers on the wire, in bytes. */
    int HEADER = 56;

    /** Returns the approximate size of a value on the wire, in bytes. */
    static int sizeOf(Object value) {
        return 9 + (value instanceof Command command ? command.size() : ByteWriter.sizeOf(null));
    }

    /** Returns the approximate size of a proposal on the wire, in bytes. */
    static int sizeOf(Proposal proposal) {
        return 16 + sizeOf(proposal.value());
    }

    /**
     * Refuses numbers that no server sends, as a receiver refuses a message that was damaged on its way.
     *
     * @throws IllegalArgumentException if one is negative
     */
    private static void requireNotNegative(long first, long second) {
        if ((first | second) < 0) {
            throw new IllegalArgumentException("rounds and instances must not be negative: " + first + ", " + second);
        }
    }

    @Override
    default int size() {
        return HEADER;
    }

    /**
     * Requests a pre-vote: whether an acceptor would promise, before the sender raises its own promise. The receiver's state
     * stays as it is.
     *
     * @param round the one that phase 1 would have
     */
    record Canvass(long round) implements MultiPaxosMessage {
        /** Refuses negative numbers. */
        public Canvass {
            requireNotNegative(round, 0);
        }
    }

    /**
     * An acceptor's answer to a {@link Canvass}. It is not a promise.
     *
     * @param asked the round of the request
     * @param promisedRound the round of the acceptor's promise, 0 if none: the sender needs a greater one
     * @param granted whether the acceptor would promise: it hears from no leader
     */
    record CanvassReply(long asked, long promisedRound, boolean granted) implements MultiPaxosMessage {
        /** Refuses negative numbers. */
        public CanvassReply {
            requireNotNegative(asked, promisedRound);
        }
    }

    /**
     * Phase 1(a) of all instances at once, from one on (§3: "executes phase 1 of instances 135–137 and of all instances greater
     * than 139").
     *
     * @param ballot the number under which the sender would lead
     * @param firstInstance the first one that the sender does not know to be chosen
     */
    record Prepare(Ballot ballot, long firstInstance) implements MultiPaxosMessage {
        /** Refuses negative numbers. */
        public Prepare {
            requireNotNegative(ballot.round(), firstInstance - 1);
        }
    }

    /**
     * Phase 1(b) of all instances at once: the acceptor accepts no proposal below the ballot any more. The promise is durable
     * before this is sent.
     *
     * @param ballot that of the prepare request
     * @param chosenThrough the last instance up to which the acceptor knows all chosen values; the sender has to learn them
     *     before it leads
     * @param accepted the proposals that the acceptor has accepted in later instances
     */
    record Promise(Ballot ballot, long chosenThrough, List<Vote> accepted) implements MultiPaxosMessage {
        /** Refuses negative numbers. */
        public Promise {
            requireNotNegative(ballot.round(), chosenThrough);
        }

        @Override
        public int size() {
            int size = HEADER;
            for (Vote vote : accepted) {
                size += 8 + sizeOf(vote.proposal());
            }
            return size;
        }
    }

    /**
     * Phase 2(a) of consecutive instances; without values, a heartbeat. It also reports which instances are chosen, since the
     * leader is the distinguished learner, which informs the others (§2.3).
     *
     * @param ballot the number under which the leader leads
     * @param firstInstance that of the first value
     * @param values the proposed values, each a command or a no-op
     * @param chosenThrough the last instance up to which the leader knows all values to be chosen
     */
    record Accept(Ballot ballot, long firstInstance, List<Object> values, long chosenThrough)
            implements MultiPaxosMessage {
        /** Refuses negative numbers. */
        public Accept {
            requireNotNegative(ballot.round(), firstInstance - 1);
            requireNotNegative(chosenThrough, 0);
        }

        @Override
        public int size() {
            int size = HEADER;
            for (Object value : values) {
                size += sizeOf(value);
            }
            return size;
        }
    }

    /**
     * Phase 2(b) of consecutive instances: the acceptor has accepted the proposals there. They are durable before this is sent.
     *
     * @param ballot that of the accept request
     * @param firstInstance the first one
     * @param count the number of instances; fewer than the request had values if the acceptor lags too far behind for the rest
     */
    record Accepted(Ballot ballot, long firstInstance, long count) implements MultiPaxosMessage {
        /** Refuses negative numbers. */
        public Accepted {
            requireNotNegative(ballot.round(), firstInstance - 1);
            requireNotNegative(count, 0);
        }
    }

    /**
     * An acceptor's refusal of a request, since it has promised a higher ballot (van Renesse and Altinbuken, Paxos Made
     * Moderately Complex, §2.2: preempted).
     *
     * @param ballot that of the request
     * @param promised that of the acceptor's promise
     */
    record Preempted(Ballot ballot, Ballot promised) implements MultiPaxosMessage {
        /** Refuses negative numbers. */
        public Preempted {
            requireNotNegative(ballot.round(), promised.round());
        }
    }

    /**
     * Requests chosen values. A receiver that keeps only a snapshot of them sends it part by part; a transfer resumes where it
     * stopped, also from another server.
     *
     * @param firstInstance the first one whose value the sender does not know
     * @param snapshot the last instance of the snapshot of which the sender has the beginning, 0 if none
     * @param received the number of bytes of it that the sender has
     */
    record CatchUp(long firstInstance, long snapshot, int received) implements MultiPaxosMessage {
        /** Refuses negative numbers. */
        public CatchUp {
            requireNotNegative(firstInstance - 1, snapshot);
            requireNotNegative(received, 0);
        }
    }

    /**
     * The chosen values of consecutive instances.
     *
     * @param firstInstance the first one
     * @param chosen the value of each, with a number under which it was accepted
     * @param chosenThrough the last instance up to which the sender knows all chosen values
     */
    record Decided(long firstInstance, List<Proposal> chosen, long chosenThrough) implements MultiPaxosMessage {
        /** Refuses negative numbers. */
        public Decided {
            requireNotNegative(firstInstance - 1, chosenThrough);
        }

        @Override
        public int size() {
            int size = HEADER;
            for (Proposal proposal : chosen) {
                size += sizeOf(proposal);
            }
            return size;
        }
    }

    /**
     * A part of a snapshot, sent instead of chosen values that the sender has already discarded.
     *
     * @param lastIncludedIndex the last instance that the snapshot includes
     * @param snapshot the snapshot's own checksum
     * @param length of the whole snapshot, in bytes
     * @param offset position of the part in the snapshot, in bytes
     * @param data the bytes of the part, never written to
     * @param chosenThrough the last instance up to which the sender knows all chosen values
     * @param checksum the CRC32C of all fields before it
     */
    // Parts are never compared, so an array does no harm.
    @SuppressWarnings("ArrayRecordComponent")
    record SnapshotPart(
            long lastIncludedIndex, int snapshot, int length, int offset, byte[] data, long chosenThrough, int checksum)
            implements MultiPaxosMessage, SnapshotChunk {

        /** Refuses negative numbers. */
        public SnapshotPart {
            requireNotNegative(lastIncludedIndex, chosenThrough);
            requireNotNegative(length, offset);
        }

        /** Creates the part that begins at an offset; it is empty if the snapshot ends there. */
        static SnapshotPart of(Snapshot whole, int offset, int maxBytes, long chosenThrough) {
            byte[] all = whole.bytes();
            byte[] data = Arrays.copyOfRange(all, offset, (int) Math.min(all.length, (long) offset + maxBytes));
            SnapshotPart part = new SnapshotPart(
                    whole.lastInstance(), whole.checksum(), all.length, offset, data, chosenThrough, 0);
            return new SnapshotPart(
                    part.lastIncludedIndex,
                    part.snapshot,
                    part.length,
                    offset,
                    data,
                    chosenThrough,
                    part.checksumWith(chosenThrough));
        }

        /** Whether the part arrived undamaged. */
        boolean isWhole() {
            return checksum == checksumWith(chosenThrough) && fits();
        }

        @Override
        public int size() {
            return HEADER + data.length;
        }
    }

    /**
     * An acceptor's vote at one instance.
     *
     * @param instance from 1
     * @param proposal the highest-numbered proposal that it has accepted there
     */
    public record Vote(long instance, Proposal proposal) {}

    /** A command that leaves the state unchanged, proposed at instances without a known value (§3). */
    public enum NoOp {
        /** The only value. */
        NO_OP
    }
}
