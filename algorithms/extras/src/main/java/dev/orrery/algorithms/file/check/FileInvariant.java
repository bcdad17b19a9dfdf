package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An invariant of the whole file system. It looks at all files and disks, so it does that rarely if there are many. */
abstract class FileInvariant extends BundledInvariant {
    /** The number of files, directories and copies of blocks for which the invariant is checked at each opportunity. */
    private static final int FEW = 1_000;

    /** The same for block servers. */
    private static final int FEW_SERVERS = 100;

    private static final long LOOK_NANOS = 1_000_000_000;

    private final FileSystemState state = new FileSystemState();
    private long skipped;
    private long nextLook;

    boolean isHealed;

    /** The nanoseconds that the heal allows for the recovery. */
    long within;

    /** Checks the file system; returns the violation, or null. */
    abstract @Nullable String check(Namespace names, Map<NodeId, BlockServer> disks);

    final FileSystemState state() {
        return state;
    }

    @Override
    public final boolean concerns(Process process) {
        return FileSystemState.concerns(process);
    }

    @Override
    public final void booted(NodeId node, Process process) {
        state.booted(node, process);
    }

    @Override
    public final void crashed(NodeId node) {
        state.down(node);
    }

    @Override
    public final void diskLost(NodeId node) {
        state.diskLost(node);
    }

    /** Checks by virtual time too, because a quiet run has few events. */
    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        if (!(process instanceof BlockServer server) || server.now() < nextLook) {
            return null;
        }
        nextLook = server.now() + LOOK_NANOS;
        return fullCheck();
    }

    @Override
    public final @Nullable String fullCheck() {
        if (++skipped * FEW_SERVERS < state.servers()) {
            return null;
        }
        Map<NodeId, BlockServer> disks = state.disks();
        long size = disks.values().stream()
                .mapToLong(server -> server.store().ids().size())
                .sum();
        return skipped * FEW < size ? null : checkNow(disks);
    }

    private @Nullable String checkNow(Map<NodeId, BlockServer> disks) {
        skipped = 0;
        Namespace names = state.names();
        return names == null ? null : check(names, disks);
    }

    @Override
    public @Nullable String ended() {
        return checkNow(disksAtEnd());
    }

    /** Returns the disks that count at the end of the run; by default all, including those of servers that are down. */
    Map<NodeId, BlockServer> disksAtEnd() {
        return state.disks();
    }

    @Override
    public void healed(List<NodeId> nodes, long withinNanos) {
        isHealed = true;
        within = withinNanos;
    }

    /** These invariants use the heal only to wait for repairs. */
    @Override
    public boolean isLiveness() {
        return false;
    }
}
