package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Vote;
import dev.orrery.algorithms.statemachine.ReplicaStorage;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotStore;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The persistent state of a server (§2.5, §3): its promise, its accepted proposals and the last chosen instance, in memory and in
 * {@link ReplicaStorage}; and the latest snapshot.
 */
final class StableState extends ReplicaStorage<Snapshot> {
    private static final String FILE = "paxos-log";
    private static final String SNAPSHOT_FILE = "paxos-snapshot";

    /** Whether changes are written to the disk; if not, they count as durable at once. */
    private final boolean remembers;

    private final Instances instances = new Instances();
    private @Nullable Ballot promised;
    /** The instances that changed since they were last recorded. */
    private final TreeSet<Long> unwritten = new TreeSet<>();

    StableState(Host host, boolean remembers, ReplicaStorage.Listener listener) {
        super(host, FILE, new SnapshotStore<>(host.disk(), SNAPSHOT_FILE, Snapshot::read, Snapshot::bytes), listener);
        this.remembers = remembers;
    }

    @Override
    protected boolean recover(List<byte[]> found) {
        Snapshot snapshot = snapshot();
        instances.discard(snapshot == null ? 0 : snapshot.lastInstance());
        for (byte[] record : found) {
            if (!replay(StateRecord.decode(record))) {
                return false;
            }
        }
        return true;
    }

    @Override
    protected void recordChanges(WriteAheadLog log) {
        log.append(nextRecord());
    }

    @Override
    protected byte[] wholeRecord() {
        for (long instance = instances.firstInstance(); instance <= instances.lastInstance(); instance++) {
            unwritten.add(instance);
        }
        return nextRecord();
    }

    private byte[] nextRecord() {
        byte[] record = unwritten().encode();
        unwritten.clear();
        return record;
    }

    /** Applies a record, and returns whether it fits the state so far. */
    private boolean replay(StateRecord record) {
        if (record.firstInstance() > instances.firstInstance()) {
            return false;
        }
        promised = record.promised();
        for (Vote vote : record.votes()) {
            if (vote.instance() >= instances.firstInstance()) {
                instances.put(vote.instance(), vote.proposal());
            }
        }
        instances.chooseThrough(Math.max(record.chosenThrough(), instances.firstInstance() - 1));
        return true;
    }

    /** Discards the instances up to one, or none if that is 0 or less; the {@link #snapshot} includes them. */
    void discard(long last) {
        if (last >= instances.firstInstance()) {
            instances.discard(last);
            unwritten.headSet(last, true).clear();
            if (!isBlank()) {
                discarded();
            }
        }
    }

    /** The highest number that was promised, or null if none. */
    @Nullable
    Ballot promised() {
        return promised;
    }

    Instances instances() {
        return instances;
    }

    /** Raises the promise, as far as the rules allow. */
    void promise(Ballot ballot) {
        if (!ballot.equals(promised)) {
            promised = ballot;
            changed();
        }
    }

    /** Sets the proposal of an instance, unless it is the same. */
    void put(long instance, Proposal proposal) {
        if (!proposal.equals(instances.proposal(instance))) {
            instances.put(instance, proposal);
            unwritten.add(instance);
            changed();
        }
    }

    /** Marks the proposals up to an instance as chosen. No answer depends on the durability of this. */
    void chooseThrough(long instance) {
        instances.chooseThrough(instance);
        changed();
    }

    /** Marks the disk as set up, so that it is no longer blank. */
    void setUp() {
        changed();
        demand();
    }

    @Override
    public boolean isDurable(long change) {
        return !remembers || super.isDurable(change);
    }

    private StateRecord unwritten() {
        if (!remembers) {
            return new StateRecord(null, 1, 0, List.of());
        }
        List<Vote> votes = new ArrayList<>();
        for (long instance : unwritten) {
            Proposal proposal = instances.proposal(instance);
            if (proposal != null) {
                votes.add(new Vote(instance, proposal));
            }
        }
        return new StateRecord(promised, instances.firstInstance(), instances.chosenThrough(), votes);
    }
}
