package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.dynamo.load.Balance;
import dev.orrery.algorithms.file.BlockId;
import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.FileOptions;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.sim.node.NodeId;
import java.util.Collection;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Each block server has about the same amount of data. */
public final class BalancedLoad extends FileInvariant {
    static final String NAME = "balanced-load";

    /** The probability that a correct ring is reported: one in a million. */
    private static final double CHANCE = 1e-6;
    /** The probability that a server is outside of the range in words. */
    private static final double LIKELY = 0.01;
    /** The number of blocks per server below which chance decides. */
    private static final long MIN_BLOCKS = 50;

    /** One block in so many may be on its way at any time. */
    private static final long MANY = 50;

    private static final double MEGABYTE = 1e6;
    private static final String STILL_COPYING = "blocks were still being copied at the end";

    private String evidence = "";
    private @Nullable String notCompared =
            "too few blocks to compare: the check needs " + MIN_BLOCKS + " per server on two or more servers";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    @Nullable
    String check(Namespace names, Map<NodeId, BlockServer> disks) {
        return null;
    }

    /** Compares the servers at the end, unless blocks are still moving. */
    @Override
    public @Nullable String ended() {
        Namespace names = state().names();
        Map<NodeId, BlockServer> members = state().running();
        members.keySet().removeIf(server -> names == null || !names.view().has(server));
        long blocks = members.values().stream()
                .mapToLong(server -> server.store().ids().size())
                .sum();
        if (state().hasZones()) {
            notCompared = "servers in zones are not compared";
            return null;
        }
        if (names == null || members.size() < 2 || blocks < MIN_BLOCKS * members.size()) {
            return null;
        }
        if (members.values().stream().anyMatch(server -> server.store().isFull())) {
            notCompared = "a disk was full";
            return null;
        }
        if (isMoving(names, members, blocks)) {
            notCompared = STILL_COPYING;
            return null;
        }

        LongSummaryStatistics bytes = members.values().stream()
                .mapToLong(server -> server.store().bytes())
                .summaryStatistics();
        // Copies even out the load on most rings, but not where the points of a server lie next to each other.
        String violation = compare(bytes, expected(members.values()), expected(members.values(), 1));
        if (violation != null && lacksCopies(members, blocks)) {
            notCompared = STILL_COPYING;
            return null;
        }
        notCompared = null;
        return violation;
    }

    /**
     * Compares the bytes on the servers with the expected range; returns the violation, or null.
     *
     * @param balance the distribution on a typical ring
     * @param possible the distribution on the worst correct ring
     */
    @Nullable
    String compare(LongSummaryStatistics bytes, Balance balance, Balance possible) {
        evidence = String.format(
                Locale.ROOT,
                "%.1f to %.1f MB per server; the expected range for this ring is %.1f to %.1f MB",
                bytes.getMin() / MEGABYTE,
                bytes.getMax() / MEGABYTE,
                balance.low(LIKELY) / MEGABYTE,
                balance.high(LIKELY) / MEGABYTE);

        return bytes.getMax() > possible.high(CHANCE) || bytes.getMin() < possible.low(CHANCE) ? evidence : null;
    }

    /** Returns whether many stored blocks lack copies, including those of deleted files, which a server that lost its disk no longer has. */
    private static boolean lacksCopies(Map<NodeId, BlockServer> members, long blocks) {
        int wanted = members.values().iterator().next().options().copies();
        return MANY
                        * FileSystemState.copies(members).values().stream()
                                .filter(copies -> copies < wanted)
                                .count()
                > blocks;
    }

    /** Returns whether more blocks than those that clients are writing lack copies, or are on servers that do not own them any more. */
    private static boolean isMoving(Namespace names, Map<NodeId, BlockServer> members, long blocks) {
        if (members.values().stream()
                .anyMatch(server -> server.epoch() != names.view().epoch())) {
            return true;
        }
        Map<BlockId, Integer> copies = FileSystemState.copies(members);
        int wanted = members.values().iterator().next().options().copies();
        long incomplete = FileSystemState.blocks(names, 1L << 62).stream()
                .filter(block -> copies.getOrDefault(block.id(), 0) < wanted)
                .count();
        long leaving =
                members.values().stream().mapToLong(BlockServer::leavingBlocks).sum();
        return MANY * (incomplete + leaving) > blocks;
    }

    /**
     * Returns the expected distribution of bytes over some servers. With N servers of V points, R copies and b blocks on a server, whose sizes have
     * the coefficient of variation c, CV² = (N - 1) / (NV + 1) / R + (1 + c²) / b.
     */
    public static Balance expected(Collection<BlockServer> servers) {
        return expected(servers, servers.iterator().next().options().copies());
    }

    private static Balance expected(Collection<BlockServer> servers, int copies) {
        FileOptions options = servers.iterator().next().options();
        double n = servers.size();
        double blocks = 0;
        double bytes = 0;
        double squares = 0;
        for (BlockServer server : servers) {
            blocks += server.store().ids().size();
            bytes += server.store().bytes();
            squares += server.store().squaredBytes();
        }
        double onRing = (n - 1) / (n * options.vnodes() + 1) / copies;
        // The mean of the squared sizes is 1 + c² times the square of their mean.
        double byBlocks = bytes == 0 ? 0 : squares * n / (bytes * bytes);
        return new Balance(blocks == 0 ? 0 : bytes / n, onRing + byBlocks, servers.size());
    }

    @Override
    public String evidence() {
        return evidence;
    }

    @Override
    public @Nullable String notExercised() {
        return notCompared;
    }
}
