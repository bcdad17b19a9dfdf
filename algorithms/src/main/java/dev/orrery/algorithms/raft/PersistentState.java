package dev.orrery.algorithms.raft;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.statemachine.ReplicaStorage;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotStore;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The persistent state of Figure 2: {@code currentTerm}, {@code votedFor} and the log, in memory and in {@link ReplicaStorage};
 * and the latest snapshot (§7). Term, vote and entries share a record, so that they change together or not at all.
 *
 * <p>If the recovered log overlaps the snapshot, the server crashed before truncating or replacing it; the entries that the
 * snapshot includes are then discarded.
 */
public final class PersistentState extends ReplicaStorage<Snapshot> {
    static final String FILE = "raft-log";
    static final String SNAPSHOT_FILE = "raft-snapshot";

    private final RaftRules rules;
    private final StateRecords records = new StateRecords();
    private final RaftLog log = new RaftLog();

    private long currentTerm;
    private @Nullable NodeId votedFor;
    private long writtenTerm;

    /** The first entry whose present version has not been written to the disk. */
    private long firstUnwritten = 1;

    private long syncingIndex;
    private long durableIndex;

    PersistentState(Host host, RaftRules rules, ReplicaStorage.Listener listener) {
        super(host, FILE, new SnapshotStore<>(host.disk(), SNAPSHOT_FILE, Snapshot::read, Snapshot::bytes), listener);
        this.rules = rules;
    }

    @Override
    protected boolean recover(List<byte[]> found) {
        for (byte[] record : found) {
            StateRecords.TermAndVote last = StateRecords.replay(record, log);
            currentTerm = last.currentTerm();
            votedFor = last.votedFor();
        }
        writtenTerm = currentTerm;
        Snapshot snapshot = snapshot();
        if (log.firstIndex() > 1 && (snapshot == null || snapshot.lastIncludedIndex() < log.firstIndex() - 1)) {
            return false;
        }
        if (snapshot != null) {
            reconcile(snapshot);
        }
        firstUnwritten = log.lastIndex() + 1;
        durableIndex = log.lastIndex();
        return true;
    }

    @Override
    protected void recordChanges(WriteAheadLog file) {
        rules.writeTermAndVote(writtenTerm, currentTerm, votedFor, (term, vote) -> {
            ByteWriter record = records.record(term, vote, log, firstUnwritten);
            file.append(record.buffer(), record.size());
        });
        recorded();
    }

    @Override
    protected byte[] wholeRecord() {
        byte[] record =
                records.record(currentTerm, votedFor, log, log.firstIndex()).toByteArray();
        recorded();
        return record;
    }

    private void recorded() {
        writtenTerm = currentTerm;
        firstUnwritten = log.lastIndex() + 1;
        syncingIndex = log.lastIndex();
    }

    @Override
    protected void recordSynced() {
        holds(syncingIndex <= log.lastIndex(), "only entries of the log are durable");
        durableIndex = syncingIndex;
    }

    /** Adapts log and term to the snapshot, after a crash between writing the snapshot and writing them. */
    private void reconcile(Snapshot snapshot) {
        if (!log.matches(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm())) {
            log.restart(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm());
            discarded();
        }
        if (snapshot.lastIncludedTerm() > currentTerm) {
            currentTerm = snapshot.lastIncludedTerm();
            votedFor = null;
            discarded();
        }
    }

    /** Discards the entries up to an index, or none if that is 0 or less; the {@link #snapshot} includes them. */
    void discard(long lastDiscarded) {
        if (lastDiscarded >= log.firstIndex()) {
            Snapshot latest = snapshot();
            holds(
                    latest != null && latest.lastIncludedIndex() >= lastDiscarded,
                    "a snapshot includes all entries that the log discards");
            log.discard(lastDiscarded);
            firstUnwritten = Math.max(firstUnwritten, log.firstIndex());
            discarded();
        }
    }

    /** Replaces the whole log by the {@link #snapshot}, which was received from another server. */
    void restart(long lastIncludedIndex, long lastIncludedTerm) {
        log.restart(lastIncludedIndex, lastIncludedTerm);
        firstUnwritten = log.firstIndex();
        durableIndex = lastIncludedIndex;
        syncingIndex = lastIncludedIndex;
        discarded();
        changed();
    }

    /** The latest term that the server has seen, 0 at first. */
    public long currentTerm() {
        return currentTerm;
    }

    /** The candidate that received the vote in the current term, or null if none. */
    public @Nullable NodeId votedFor() {
        return votedFor;
    }

    public RaftLog log() {
        return log;
    }

    /** Starts a term, with a vote or without one. */
    void startTerm(long term, @Nullable NodeId vote) {
        holds(term > currentTerm, "terms never go back");
        currentTerm = term;
        votedFor = vote;
        changed();
    }

    /** Votes in the current term; null discards the vote, which correct servers never do. */
    public void vote(@Nullable NodeId candidate) {
        holds(candidate == null || votedFor == null || candidate.equals(votedFor), "a server has one vote in a term");
        votedFor = candidate;
        changed();
    }

    void append(Entry entry) {
        log.append(entry);
        changed();
    }

    /** Deletes the entries after an index. */
    void truncate(long lastKept) {
        log.truncate(lastKept);
        firstUnwritten = Math.min(firstUnwritten, lastKept + 1);
        durableIndex = Math.min(durableIndex, lastKept);
        syncingIndex = Math.min(syncingIndex, lastKept);
        changed();
    }

    /** The index up to which the present log is durable. */
    public long durableIndex() {
        return durableIndex;
    }
}
