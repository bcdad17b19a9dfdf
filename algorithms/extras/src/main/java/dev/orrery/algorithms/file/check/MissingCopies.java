package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.file.BlockId;
import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.sim.node.NodeId;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The blocks that lack copies on running servers, in samples over time. Blocks that lack one in a single sample are still being written. A sample looks
 * only at blocks that have changed since the one before, and at those that lacked a copy then.
 */
public final class MissingCopies {
    private static final long INTERVAL_NANOS = 250_000_000;

    private final FileSystemState state;
    /** The block servers that were running at the latest sample. */
    private Map<NodeId, BlockServer> servers = Collections.emptyMap();

    /** By running server, the number of its changes until the latest sample. */
    private final Map<NodeId, Long> changes = new TreeMap<>();

    /** The blocks with too few copies at the latest sample, also those that no file had. */
    private Set<BlockId> incomplete = Collections.emptySet();

    private long nextAt;
    private long incompleteSince = -1;
    private long total;
    private long longest;
    private Sample latest = new Sample(0, 0, 0);

    /**
     * A sample.
     *
     * @param at the time in nanoseconds
     * @param incomplete the number of blocks with too few copies
     * @param unreadable the number of blocks without any copy
     */
    public record Sample(long at, long incomplete, long unreadable) {}

    /** @param state the servers to look at */
    public MissingCopies(FileSystemState state) {
        this.state = state;
    }

    /** Takes a sample if it is time for one; otherwise returns null. */
    public @Nullable Sample sample(long now) {
        if (now < nextAt) {
            return null;
        }
        nextAt = now + INTERVAL_NANOS;
        Namespace names = state.names();
        Map<NodeId, BlockServer> running = state.running();
        if (names == null || running.isEmpty()) {
            return null;
        }
        int wanted = running.values().iterator().next().options().copies();
        Set<BlockId> before = incomplete;
        Set<BlockId> suspects = changedBlocks(running);
        suspects.addAll(before);
        incomplete = new LinkedHashSet<>();
        long lasting = 0;
        long unreadable = 0;
        for (BlockId id : suspects) {
            int copies = copies(id, running, wanted);
            boolean isUsed = names.uses(id);
            if (copies < wanted && (copies > 0 || isUsed)) {
                incomplete.add(id);
                if (isUsed && before.contains(id)) {
                    lasting++;
                    unreadable += copies == 0 ? 1 : 0;
                }
            }
        }
        add(lasting > 0, now);
        latest = new Sample(now, lasting, unreadable);
        return latest;
    }

    /** Returns the blocks that may have another number of copies than at the latest sample. */
    private Set<BlockId> changedBlocks(Map<NodeId, BlockServer> running) {
        Set<BlockId> changed = new LinkedHashSet<>();
        servers.forEach((node, server) -> {
            if (!server.equals(running.get(node))) {
                changed.addAll(server.store().ids());
                changes.remove(node);
            }
        });
        running.forEach((node, server) -> {
            changed.addAll(server.changedAfter(changes.getOrDefault(node, 0L)));
            changes.put(node, server.changes());
        });
        servers = running;
        return changed;
    }

    /** Counts the copies of a block, up to a maximum. */
    private static int copies(BlockId id, Map<NodeId, BlockServer> running, int max) {
        int copies = 0;
        for (BlockServer server : running.values()) {
            copies += server.store().contains(id) ? 1 : 0;
            if (copies == max) {
                break;
            }
        }
        return copies;
    }

    private void add(boolean isIncomplete, long now) {
        if (incompleteSince >= 0) {
            total += now - latest.at;
            longest = Math.max(longest, now - incompleteSince);
        }
        incompleteSince = !isIncomplete ? -1 : incompleteSince < 0 ? now : incompleteSince;
    }

    /** Returns the time in which some block lacked a copy, in nanoseconds. */
    long total() {
        return total;
    }

    /** Returns the longest time without interruption in which some block lacked a copy, in nanoseconds. */
    long longest() {
        return longest;
    }
}
