package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.CatchUp;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.SnapshotPart;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotAssembly;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.node.NodeId;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Log compaction and snapshot transfer (as Raft §7). Snapshots of the state machine are taken at multiples of a given number of
 * instances, which are then discarded. Learners that request discarded instances receive the snapshot in parts.
 */
final class Snapshots {
    private final MultiPaxosServer server;
    private final StableState state;
    private final SnapshotOptions options;
    private final BiConsumer<NodeId, Snapshot> install;
    private final SnapshotAssembly assembly = new SnapshotAssembly();
    /** The snapshot that each learner is being sent; a newer one does not replace it before the transfer ends. */
    private final Map<NodeId, Snapshot> underWay = new TreeMap<>();

    /** @param install called with a received snapshot, when it is durable, and the server that sent it */
    Snapshots(MultiPaxosServer server, StableState state, BiConsumer<NodeId, Snapshot> install) {
        this.server = server;
        this.install = install;
        this.state = state;
        this.options = server.options().snapshots();
    }

    /** Takes a snapshot if one is due after an applied instance, unless the previous one is still being written. */
    void applied(long instance, Applier applier) {
        if (options.after() == 0 || instance % options.after() != 0 || state.isSaving()) {
            return;
        }
        Snapshot snapshot = Snapshot.of(instance, applier.snapshot());
        server.processed(snapshot.bytes().length);
        if (snapshot.bytes().length > options.maxSize()) {
            server.note("snapshot-too-large", "bytes", snapshot.bytes().length);
        } else {
            state.save(snapshot, error -> taken(snapshot, error));
        }
    }

    private void taken(Snapshot snapshot, @Nullable DiskError error) {
        if (error == null) {
            server.note("snapshot-taken", "index", snapshot.lastInstance());
            state.discard(snapshot.lastInstance() - options.keep());
            state.flush();
        } else {
            server.diskFailed();
        }
    }

    /** Returns the next part of a snapshot for a learner that requests discarded instances. */
    SnapshotPart part(NodeId learner, CatchUp request) {
        Snapshot sending = underWay.get(learner);
        if (sending == null || sending.lastInstance() != request.snapshot()) {
            sending = Objects.requireNonNull(state.snapshot(), "instances were discarded without a snapshot");
            underWay.put(learner, sending);
        }
        boolean resumes = sending.lastInstance() == request.snapshot() && request.received() <= sending.bytes().length;
        return SnapshotPart.of(sending, resumes ? request.received() : 0, options.chunkSize(), server.commitIndex());
    }

    /** Ends the transfer to a learner that does not need a snapshot, or no longer. */
    void isServed(NodeId learner) {
        underWay.remove(learner);
    }

    /** Returns the next request, which includes the progress of the transfer. */
    CatchUp request() {
        return new CatchUp(server.commitIndex() + 1, assembly.lastIncludedIndex(), assembly.received());
    }

    /** Handles a part of a snapshot, and returns whether the next one can be requested at once. */
    boolean receive(NodeId source, SnapshotPart part) {
        if (part.lastIncludedIndex() <= server.commitIndex()) {
            assembly.clear();
            return true;
        }
        if (!part.isWhole()) {
            server.note("chunk-refused", "offset", part.offset());
            return false;
        }
        if (part.length() > options.maxSize()) {
            server.note("snapshot-too-large", "bytes", part.length());
            return false;
        }
        int before = assembly.received();
        assembly.add(part);
        if (assembly.isComplete()) {
            complete(source);
            return false;
        }
        return assembly.received() != before;
    }

    private void complete(NodeId source) {
        if (state.isSaving()) {
            return;
        }
        try {
            Snapshot snapshot = Snapshot.read(assembly.bytes());
            state.save(snapshot, error -> received(source, snapshot, error));
        } catch (IllegalArgumentException notWhole) {
            assembly.clear();
            server.note("chunk-refused", "offset", 0);
        }
    }

    private void received(NodeId source, Snapshot snapshot, @Nullable DiskError error) {
        // After a failure, the last part is requested again, which starts another attempt.
        if (error == null) {
            assembly.clear();
            install.accept(source, snapshot);
        } else {
            server.diskFailed();
        }
    }
}
