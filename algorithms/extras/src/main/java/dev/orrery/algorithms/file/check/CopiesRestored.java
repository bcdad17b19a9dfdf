package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.file.BlockId;
import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.algorithms.file.check.FileSystemState.FileBlock;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.time.Durations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** After the heal, each block has all its copies again in time. */
final class CopiesRestored extends FileInvariant {
    static final String NAME = "copies-restored";

    /** By block with too few copies: the time from which on it was seen so, by the clock of any server. */
    private Map<BlockId, Long> incomplete = new LinkedHashMap<>();

    private final MissingCopies missing = new MissingCopies(state());
    private long blocks;
    /** The time of the first look after the heal, in nanoseconds. */
    private long firstLook = Long.MAX_VALUE;

    private boolean hadTime;

    @Override
    public String name() {
        return NAME;
    }

    /** Looks more often than the check needs, to measure for how long copies are missing. */
    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        if (process instanceof BlockServer server) {
            missing.sample(server.now());
        }
        return super.afterEvent(node, process);
    }

    @Override
    @Nullable
    String check(Namespace names, Map<NodeId, BlockServer> disks) {
        if (!isHealed) {
            return null;
        }
        Map<NodeId, BlockServer> running = state().running();
        running.keySet().removeIf(server -> !names.view().has(server));
        if (running.isEmpty()) {
            return null;
        }
        BlockServer any = running.values().iterator().next();
        Map<BlockId, Integer> copies = FileSystemState.copies(running);
        long withSpace = running.values().stream()
                .filter(server -> !server.store().isFull())
                .count();
        Map<BlockId, Long> now = new LinkedHashMap<>();
        List<FileBlock> all = FileSystemState.blocks(names, any.options().blockBytes());
        for (FileBlock block : all) {
            int count = copies.getOrDefault(block.id(), 0);
            if (count < Math.min(any.options().copies(), withSpace)) {
                long since = incomplete.getOrDefault(block.id(), any.now());
                if (any.now() - since > within) {
                    return "the block at byte " + block.offset() + " of " + block.path() + " has had "
                            + count + " instead of "
                            + any.options().copies() + " replicas for longer than "
                            + Durations.format(within);
                }
                now.put(block.id(), since);
            }
        }
        blocks = all.size();
        firstLook = Math.min(firstLook, any.now());
        hadTime |= !all.isEmpty() && (now.isEmpty() || any.now() - firstLook > within);
        incomplete = now;
        return null;
    }

    @Override
    public String evidence() {
        String times = missing.total() == 0
                ? "no block was under-replicated for long"
                : "some blocks were under-replicated for " + Durations.brief(missing.total()) + ", at most "
                        + Durations.brief(missing.longest()) + " at a time";
        return times + "; " + atEnd();
    }

    @Override
    public @Nullable String notExercised() {
        if (!isHealed) {
            return "the run ended without a heal";
        }
        if (hadTime) {
            return null;
        }
        return blocks == 0
                ? "no file had data after the heal"
                : "the run ended while blocks still had time to be re-replicated";
    }

    private String atEnd() {
        return incomplete.isEmpty()
                ? "all " + Counted.of(blocks, "block") + " were fully replicated at the end"
                : Counted.of(incomplete.size(), "block") + " of " + blocks
                        + " lacked a replica at the end, none for long";
    }
}
