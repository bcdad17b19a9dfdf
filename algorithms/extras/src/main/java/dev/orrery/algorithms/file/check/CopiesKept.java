package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.file.BlockId;
import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.BlockStore;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.algorithms.file.check.FileSystemState.FileBlock;
import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A server that frees a copy of a block leaves enough others. Checked at once, since others may be lost for good reasons later. */
final class CopiesKept extends BundledInvariant {
    static final String NAME = "copies-kept";

    private final FileSystemState state = new FileSystemState();
    /** By server: the number of changes of its latest incarnation that were checked. */
    private final Map<NodeId, Long> checked = new TreeMap<>();

    /** By server: the incarnation before the latest one, and the time at which that one booted, by its own clock. */
    private final Map<NodeId, BlockServer> earlier = new TreeMap<>();

    private final Map<NodeId, Long> bootedAt = new TreeMap<>();
    private long freed;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(Process process) {
        return FileSystemState.concerns(process);
    }

    @Override
    public void booted(NodeId node, Process process) {
        BlockServer before = state.disk(node);
        if (before != null && process instanceof BlockServer server) {
            earlier.put(node, before);
            bootedAt.put(node, server.now());
        }
        state.booted(node, process);
        checked.put(node, 0L);
    }

    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        if (!(process instanceof BlockServer server) || server.changes() == checked.getOrDefault(node, 0L)) {
            return null;
        }
        List<BlockId> removed = server.changedAfter(checked.getOrDefault(node, 0L)).stream()
                .filter(id -> !server.store().contains(id))
                .toList();
        checked.put(node, server.changes());
        return removed.isEmpty() ? null : check(node, server, removed);
    }

    private @Nullable String check(NodeId node, BlockServer server, List<BlockId> removed) {
        Namespace names = state.names();
        Map<NodeId, BlockServer> disks = state.disks();
        for (BlockId id : removed) {
            String reason = server.removalReason(id);
            if (names != null && names.uses(id) && !BlockStore.DAMAGED.equals(reason)) {
                long left = disks.keySet().stream()
                        .filter(other -> !other.equals(node) && hasOrHad(other, id, server))
                        .limit(server.options().writeQuorum())
                        .count();
                if (left < server.options().writeQuorum()) {
                    return node + " freed its replica of a block of " + path(id, names) + " because " + reason + "; "
                            + left
                            + (left == 1 ? " replica is" : " replicas are") + " left instead of at least "
                            + server.options().writeQuorum();
                }
            }
            freed++;
        }
        return null;
    }

    /** Returns whether a server has a block, or may have had it when it was asked, and has lost its disk since. */
    private boolean hasOrHad(NodeId node, BlockId id, BlockServer asking) {
        BlockServer now = state.disk(node);
        BlockServer before = earlier.get(node);
        long justNow = asking.now() - 2 * asking.options().blockTimeout();
        return (now != null && now.store().contains(id))
                || (before != null
                        && bootedAt.getOrDefault(node, 0L) > justNow
                        && before.store().contains(id));
    }

    private static String path(BlockId id, Namespace names) {
        return FileSystemState.blocks(names, 1).stream()
                .filter(block -> block.id().equals(id))
                .map(FileBlock::path)
                .findFirst()
                .orElse("a removed file");
    }

    @Override
    public String evidence() {
        return Counted.of(freed, "replica") + " freed";
    }

    @Override
    public @Nullable String notExercised() {
        return freed == 0 ? "no server freed a copy" : null;
    }
}
