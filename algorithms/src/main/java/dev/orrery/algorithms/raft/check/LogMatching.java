package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.Entry;
import dev.orrery.algorithms.raft.LogView;
import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Log Matching: if two logs contain an entry with the same index and term, then the logs are identical in all entries up
 * through the given index (Fig. 3; §5.3).
 *
 * <p>By induction it holds if any two entries with the same index and term have the same command and predecessors of the same
 * term. So each entry is compared once, when it is added to a log, with the first one seen with its index and term.
 */
final class LogMatching extends RaftInvariant<LogMatching.Reader> {
    /** All entries ever seen, by index; one per term. */
    private final List<Seen> seen = new ArrayList<>();

    private long compared;

    /** An entry as it was first seen; {@code next} is one of another term at the same index. */
    private static final class Seen {
        final Entry entry;
        final long prevTerm;
        final NodeId server;

        @Nullable
        Seen next;

        Seen(Entry entry, long prevTerm, NodeId server) {
            this.entry = entry;
            this.prevTerm = prevTerm;
            this.server = server;
        }
    }

    LogMatching() {
        super("log-matching", RaftChanges.LOG, Reader::new);
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Reader reader) {
        LogView log = server.log();
        for (long index = reader.firstUnread(log); index <= log.lastIndex(); index++) {
            String violation = compare(node, index, log.entry(index), log.term(index - 1));
            if (violation != null) {
                return violation;
            }
        }
        reader.read(log);
        return null;
    }

    // Servers usually share the leader's entry, and comparing commands is slow.
    @SuppressWarnings("ReferenceEquality")
    private @Nullable String compare(NodeId node, long index, Entry entry, long prevTerm) {
        if (index > seen.size()) {
            seen.add(new Seen(entry, prevTerm, node));
            return null;
        }
        Seen other = seen.get((int) index - 1);
        while (other.entry.term() != entry.term()) {
            if (other.next == null) {
                other.next = new Seen(entry, prevTerm, node);
                return null;
            }
            other = other.next;
        }
        compared++;
        if (other.entry != entry && !other.entry.equals(entry)) {
            return violated(
                    "different-entry",
                    node + " and " + other.server + " both have an entry of term " + entry.term() + " at index " + index
                            + ", but it is " + entry.content() + " on " + node + " and " + other.entry.content()
                            + " on "
                            + other.server);
        }
        if (other.prevTerm != prevTerm) {
            return violated(
                    "different-predecessor",
                    node + " and " + other.server + " both have an entry of term " + entry.term() + " at index " + index
                            + ", but the entry before it is of term " + prevTerm + " on " + node + " and of term "
                            + other.prevTerm + " on " + other.server);
        }
        return null;
    }

    @Override
    public String evidence() {
        return Counted.of(compared, "entry was", "entries were") + " compared with another server's";
    }

    @Override
    public @Nullable String notExercised() {
        return compared == 0 ? "no entry reached a second log" : null;
    }

    /** The position up to which one server's log has been read, so that only new entries are read. */
    static final class Reader {
        private long readTo;
        private long truncations;

        /** Returns the first index whose entry is new or was replaced since it was read; the index after the log if there is none. */
        long firstUnread(LogView log) {
            if (log.truncations() != truncations) {
                // Only the place of the last truncation is known.
                readTo = log.truncations() == truncations + 1 ? Math.min(readTo, log.truncatedTo()) : 0;
                truncations = log.truncations();
            }
            return Math.max(readTo + 1, log.firstIndex());
        }

        /** Marks the whole log as read. */
        void read(LogView log) {
            readTo = log.lastIndex();
        }
    }
}
