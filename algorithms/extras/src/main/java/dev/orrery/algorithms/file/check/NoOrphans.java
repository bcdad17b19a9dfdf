package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.file.BlockId;
import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.FileOptions;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.algorithms.file.check.FileSystemState.FileBlock;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.time.Durations;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** After the heal, blocks that no file has are freed in time. */
final class NoOrphans extends FileInvariant {
    static final String NAME = "no-orphans";

    /** Blocks are freed once they are older than the grace, in the next round or, if the metadata servers have no leader, in the one after it. */
    private static final int ROUNDS = 4;

    /** By server and block without a file: the time from which on it was seen there, by the clock of the server. */
    private final Map<NodeId, Map<BlockId, Long>> orphans = new TreeMap<>();

    /** By server: the highest number of blocks that it had since the heal. */
    private final Map<NodeId, Long> mostBlocks = new TreeMap<>();

    /** The server by whose clock the blocks are looked at, and the next time for that in nanoseconds. */
    private @Nullable NodeId timekeeper;

    private long nextLook = Long.MIN_VALUE;
    private long checked;
    private boolean hadBlocks;
    /** By server: the time of the first look after the heal, by its clock. */
    private final Map<NodeId, Long> firstLooks = new TreeMap<>();

    private boolean hadTime;

    @Override
    public String name() {
        return NAME;
    }

    /** Looks once in each grace period. Between rarer looks, a block may have been added to a file and removed again. */
    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        if (!isHealed || !(process instanceof BlockServer server)) {
            return null;
        }
        timekeeper = timekeeper == null ? node : timekeeper;
        if (!node.equals(timekeeper) || server.now() < nextLook) {
            return null;
        }
        nextLook = server.now() + server.options().grace();
        return ended();
    }

    @Override
    @Nullable
    String check(Namespace names, Map<NodeId, BlockServer> disks) {
        if (!isHealed) {
            return null;
        }
        Set<BlockId> used = new LinkedHashSet<>();
        FileSystemState.blocks(names, 1).stream().map(FileBlock::id).forEach(used::add);
        for (Map.Entry<NodeId, BlockServer> each : state().running().entrySet()) {
            BlockServer server = each.getValue();
            long allowed = allowed(each.getKey(), server);
            Map<BlockId, Long> before = orphans.getOrDefault(each.getKey(), Collections.emptyMap());
            Map<BlockId, Long> now = new LinkedHashMap<>();
            for (BlockId id : server.store().ids()) {
                if (!used.contains(id)) {
                    long since = before.getOrDefault(id, server.now());
                    if (server.now() - since > allowed) {
                        return each.getKey() + " still has block " + id
                                + ", which has belonged to no file for longer than " + Durations.format(allowed);
                    }
                    now.put(id, since);
                }
            }
            checked += before.size();
            long watched = server.now() - firstLooks.computeIfAbsent(each.getKey(), first -> server.now());
            hadBlocks |= !server.store().ids().isEmpty();
            hadTime |= hadBlocks && (now.isEmpty() || watched > allowed);
            orphans.put(each.getKey(), now);
        }
        return null;
    }

    /** Returns the time that a server has to free a block. With thousands of blocks, it needs the rest of one round and the whole next one. */
    private long allowed(NodeId node, BlockServer server) {
        long blocks = mostBlocks.merge(node, (long) server.store().ids().size(), Math::max);
        FileOptions options = server.options();
        return Math.max(within, Math.max(ROUNDS * options.grace(), 2 * options.collectingRound(blocks)));
    }

    @Override
    public String evidence() {
        long left = orphans.values().stream().mapToLong(Map::size).sum();
        return checked == 0
                ? "no block was orphaned"
                : Counted.of(left, "block") + " orphaned on servers, none for long";
    }

    @Override
    public @Nullable String notExercised() {
        if (!isHealed) {
            return "the run ended without a heal";
        }
        if (hadTime) {
            return null;
        }
        return hadBlocks
                ? "the run ended while servers still had time to free unused blocks"
                : "no server had a block after the heal";
    }
}
