package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The format in which changes of the persistent state are recorded: the new term and vote, and the log's entries from some index
 * on. They replace all entries of earlier records from that index on.
 *
 * <pre>
 *   term 8 | flags 1 | [vote: index 4, name] | [last discarded: index 8, term 8] | first index 8 | count 4 | entries
 * </pre>
 *
 * <p>Flag 1 marks a vote. Flag 2 marks a record that holds the whole log after discarded entries, which a snapshot includes (§7).
 */
final class StateRecords {
    private static final byte VOTE = 1;
    private static final byte DISCARDED = 2;

    private final ByteWriter out = new ByteWriter();

    /** The term and the vote in a record. */
    record TermAndVote(long currentTerm, @Nullable NodeId votedFor) {}

    /** Returns a record with the entries from an index to the log's end, in a buffer that the next call reuses. */
    ByteWriter record(long currentTerm, @Nullable NodeId votedFor, LogView log, long firstIndex) {
        out.clear();
        boolean whole = firstIndex == log.firstIndex() && firstIndex > 1;
        out.putLong(currentTerm);
        out.putByte((byte) ((votedFor == null ? 0 : VOTE) | (whole ? DISCARDED : 0)));
        if (votedFor != null) {
            out.putNode(votedFor);
        }
        if (whole) {
            out.putLong(firstIndex - 1);
            out.putLong(log.term(firstIndex - 1));
        }
        out.putLong(firstIndex);
        out.putInt((int) (log.lastIndex() + 1 - firstIndex));
        for (long index = firstIndex; index <= log.lastIndex(); index++) {
            log.entry(index).writeTo(out);
        }
        return out;
    }

    /** Applies a record to a log, and returns its term and vote. */
    static TermAndVote replay(byte[] record, RaftLog log) {
        ByteReader in = new ByteReader(record);
        long currentTerm = in.getLong();
        byte flags = in.getByte();
        NodeId votedFor = (flags & VOTE) == 0 ? null : in.getNode();
        if ((flags & DISCARDED) != 0) {
            log.restart(in.getLong(), in.getLong());
        }
        log.truncate(in.getLong() - 1);
        for (int left = in.getInt(); left > 0; left--) {
            log.append(Entry.readFrom(in));
        }
        return new TermAndVote(currentTerm, votedFor);
    }
}
