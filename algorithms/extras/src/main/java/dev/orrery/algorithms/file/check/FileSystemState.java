package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.file.BlockId;
import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.Extent;
import dev.orrery.algorithms.file.MetadataServer;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** All servers of a run, for checks and reports: the latest names that any metadata server has, and the blocks on each disk. */
public final class FileSystemState {
    /** The number of earlier incarnations of a server that are kept. */
    private static final int MAX_EARLIER = 8;

    /** The latest incarnation of each metadata server. */
    private final Map<NodeId, MetadataServer> metadata = new TreeMap<>();
    /** The incarnation, running or not, that had applied the most at the latest look. After a restart, a server goes back to its snapshot. */
    private @Nullable MetadataServer furthest;
    /** The latest incarnation of each block server. */
    private final Map<NodeId, BlockServer> blocks = new TreeMap<>();
    /** The latest incarnation that has read its disk: if it is down now, the disk still has its blocks. */
    private final Map<NodeId, BlockServer> disks = new TreeMap<>();

    /** The incarnations before {@link #disks}, the latest first, for explanations. */
    private final Map<NodeId, Deque<BlockServer>> earlier = new TreeMap<>();

    /** The block servers whose latest incarnation is not in {@link #disks} yet. */
    private final Set<NodeId> starting = new TreeSet<>();

    private final Set<NodeId> down = new TreeSet<>();
    /** The servers whose disks have been wiped or removed since they last read them. */
    private final Set<NodeId> lost = new TreeSet<>();

    /** Whether all metadata servers were without their disks at a time when a file had data. */
    private boolean hasLostAllMetadata;

    /** A block of a file, with its first byte there. */
    public record FileBlock(String path, long offset, long size, BlockId id) {}

    /** Returns whether a process is a server of the file system. */
    static boolean concerns(Process process) {
        return process instanceof MetadataServer || process instanceof BlockServer;
    }

    /** Adds the new process of a server. */
    public void booted(NodeId node, Process process) {
        down.remove(node);
        if (process instanceof MetadataServer server) {
            findFurthest();
            metadata.put(node, server);
            lost.remove(node);
        } else if (process instanceof BlockServer server) {
            disk(node);
            blocks.put(node, server);
            starting.add(node);
        }
    }

    /** Returns whether servers are in zones, which may differ in size. */
    boolean hasZones() {
        return blocks.values().stream().anyMatch(BlockServer::isInZone);
    }

    /** Returns the number of block servers. */
    int servers() {
        return blocks.size();
    }

    /** Records that a server is down. */
    public void down(NodeId node) {
        down.add(node);
    }

    void diskLost(NodeId node) {
        disk(node);
        lost.add(node);
        Namespace names = lost.containsAll(metadata.keySet()) ? names() : null;
        hasLostAllMetadata |= names != null
                && blocks.values().stream()
                        .limit(1)
                        .anyMatch(server ->
                                !blocks(names, server.options().blockBytes()).isEmpty());
    }

    boolean hasLostAllMetadata() {
        return hasLostAllMetadata;
    }

    boolean isLost(NodeId node) {
        return lost.contains(node);
    }

    /** Returns the names of the metadata server that has applied the longest part of the log; null if none has started. */
    public @Nullable Namespace names() {
        findFurthest();
        return furthest == null ? null : furthest.namespace();
    }

    private void findFurthest() {
        for (MetadataServer server : metadata.values()) {
            if (furthest == null
                    || server.raft().lastApplied() > furthest.raft().lastApplied()) {
                furthest = server;
            }
        }
    }

    /** Returns the processes that know what is on the disk of each block server. */
    public Map<NodeId, BlockServer> disks() {
        List.copyOf(starting).forEach(this::disk);
        return disks;
    }

    /** Returns the process that knows what is on the disk of a block server; null if none has read it yet. */
    @Nullable
    BlockServer disk(NodeId node) {
        BlockServer server = starting.contains(node) ? blocks.get(node) : null;
        if (server != null && server.isRunning()) {
            starting.remove(node);
            lost.remove(node);
            BlockServer before = disks.put(node, server);
            if (before != null) {
                Deque<BlockServer> all = earlier.computeIfAbsent(node, first -> new ArrayDeque<>());
                all.addFirst(before);
                if (all.size() > MAX_EARLIER) {
                    all.removeLast();
                }
            }
        }
        return disks.get(node);
    }

    /** Returns how servers have lost their copies of a block, in words, such as {@code n4 and n6 freed their copies, since …}. */
    List<String> losses(BlockId id) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        disks().forEach((node, server) -> {
            String loss = loss(node, id);
            if (loss != null) {
                byReason.computeIfAbsent(loss, first -> new ArrayList<>()).add(node.name());
            }
        });
        List<String> losses = new ArrayList<>();
        byReason.forEach((reason, nodes) -> losses.add(Counted.listed(nodes)
                + reason.replace("COPIES", nodes.size() == 1 ? "its replica" : "their replicas")));
        return losses;
    }

    private @Nullable String loss(NodeId node, BlockId id) {
        boolean isEmpty = false;
        BlockServer latest = disks.get(node);
        for (BlockServer each : incarnations(node)) {
            String reason = each.removalReason(id);
            if (reason != null) {
                return " freed COPIES because " + reason;
            }
            if (each.store().contains(id)) {
                return each.equals(latest)
                        ? (isLost(node) ? " lost the disk with COPIES" : " went down with COPIES")
                        : " had a replica but restarted " + (isEmpty ? "with an empty disk" : "without it");
            }
            isEmpty = each.store().recovered() == 0;
        }
        return null;
    }

    /** Returns the incarnations of a server, the latest first. */
    private List<BlockServer> incarnations(NodeId node) {
        List<BlockServer> all = new ArrayList<>();
        BlockServer latest = disks.get(node);
        if (latest != null) {
            all.add(latest);
        }
        all.addAll(earlier.getOrDefault(node, new ArrayDeque<>()));
        return all;
    }

    /** Returns the block servers that are up and have read their disks. */
    public Map<NodeId, BlockServer> running() {
        Map<NodeId, BlockServer> running = new TreeMap<>(disks());
        running.keySet().removeAll(down);
        running.keySet().removeAll(starting);
        return running;
    }

    /** Returns the blocks of all files. */
    static List<FileBlock> blocks(Namespace names, long blockBytes) {
        List<FileBlock> all = new ArrayList<>();
        names.forEachFile((path, extents) -> {
            long offset = 0;
            for (Extent extent : extents) {
                long inExtent = 0;
                long skipped = extent.skipped();
                for (BlockId id : extent.blocks()) {
                    long size = Math.min(blockBytes - skipped, extent.bytes() - inExtent);
                    all.add(new FileBlock(path, offset + inExtent, size, id));
                    inExtent += size;
                    skipped = 0;
                }
                offset += extent.bytes();
            }
        });
        return all;
    }

    /** Returns the number of copies of each block on some servers. */
    static Map<BlockId, Integer> copies(Map<NodeId, BlockServer> servers) {
        Map<BlockId, Integer> copies = new LinkedHashMap<>();
        servers.values().forEach(server -> server.store().ids().forEach(id -> copies.merge(id, 1, Integer::sum)));
        return copies;
    }
}
