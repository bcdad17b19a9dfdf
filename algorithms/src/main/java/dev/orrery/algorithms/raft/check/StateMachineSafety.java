package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.Entry;
import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.algorithms.raft.Snapshot;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * State Machine Safety: if a server has applied a log entry at a given index to its state machine, no other server will
 * ever apply a different log entry for the same index (Fig. 3; §5.4.3).
 *
 * <p>An incarnation of a server does not apply an entry twice either.
 *
 * <p>Snapshots of the same index are compared with each other, since a server that installs one skips the entries before it.
 */
final class StateMachineSafety extends RaftInvariant<StateMachineSafety.Memory> {
    /** By index, the entry that was applied there first. */
    private final List<Entry> applied = new ArrayList<>();

    /** By index, the server that applied the entry there first. */
    private final List<NodeId> appliedBy = new ArrayList<>();

    /** By index, the snapshot that was taken there first. */
    private final Map<Long, Taken> taken = new TreeMap<>();

    private long compared;

    static final class Memory {
        long lastApplied;

        @Nullable
        Snapshot snapshot;
    }

    private record Taken(Snapshot snapshot, NodeId server) {}

    StateMachineSafety() {
        super("state-machine-safety", RaftChanges.APPLIED, Memory::new);
    }

    /** The state machine is volatile: after a restart, all entries are applied again. */
    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        if (memory.snapshot != server.snapshot()) {
            memory.snapshot = server.snapshot();
            String violation = compare(node, memory.snapshot);
            if (violation != null) {
                return violation;
            }
        }
        // Entries that a snapshot replaces were checked with it.
        memory.lastApplied = Math.max(memory.lastApplied, server.log().firstIndex() - 1);
        if (server.lastApplied() < memory.lastApplied) {
            return violated(
                    "applied-twice",
                    node + " had applied everything up to index " + memory.lastApplied + ", but went back to "
                            + server.lastApplied() + ", so it applies the later entries twice");
        }
        while (memory.lastApplied < server.lastApplied()) {
            long index = ++memory.lastApplied;
            String violation = compare(node, index, server.log().entry(index));
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    /** Compares a snapshot with the first one of the same index: the same entries lead to the same state. */
    private @Nullable String compare(NodeId node, @Nullable Snapshot snapshot) {
        if (snapshot == null) {
            return null;
        }
        long index = snapshot.lastIncludedIndex();
        Taken first = taken.putIfAbsent(index, new Taken(snapshot, node));
        if (first != null && first.snapshot().checksum() != snapshot.checksum()) {
            return violated(
                    "different-snapshot",
                    node + " has a snapshot of index " + index + " that differs from " + first.server() + "'s");
        }
        if (index <= applied.size()) {
            Entry last = applied.get((int) index - 1);
            if (last.term() != snapshot.lastIncludedTerm()) {
                return violated(
                        "snapshot-contradicts-log",
                        node + " has a snapshot that ends with an entry of term " + snapshot.lastIncludedTerm()
                                + " at index " + index + ", where " + appliedBy.get((int) index - 1) + " had applied "
                                + inWords(last));
            }
        }
        return null;
    }

    // Servers usually share the leader's entry, and comparing commands is slow.
    @SuppressWarnings("ReferenceEquality")
    private @Nullable String compare(NodeId node, long index, Entry entry) {
        if (index > applied.size()) {
            applied.add(entry);
            appliedBy.add(node);
            return null;
        }
        compared++;
        Entry first = applied.get((int) index - 1);
        if (first == entry || first.equals(entry)) {
            return null;
        }
        return violated(
                "different-entry",
                node + " applied " + inWords(entry) + " at index " + index + ", where " + appliedBy.get((int) index - 1)
                        + " had applied " + inWords(first));
    }

    private static String inWords(Entry entry) {
        return entry.content() + " of term " + entry.term();
    }

    @Override
    public String evidence() {
        return Counted.of(applied.size(), "entry", "entries") + " applied, compared " + Counted.times(compared)
                + " across servers and restarts"
                + (taken.isEmpty() ? "" : "; snapshots at " + Counted.of(taken.size(), "index", "indices"));
    }

    @Override
    public @Nullable String notExercised() {
        return compared == 0 ? "no entry was applied by a second server" : null;
    }
}
