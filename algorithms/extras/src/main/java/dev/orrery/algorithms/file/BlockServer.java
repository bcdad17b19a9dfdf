package dev.orrery.algorithms.file;

import dev.orrery.algorithms.file.FileMessage.Compare;
import dev.orrery.algorithms.file.FileMessage.Differences;
import dev.orrery.algorithms.file.FileMessage.Fetch;
import dev.orrery.algorithms.file.FileMessage.Fetched;
import dev.orrery.algorithms.file.FileMessage.Heartbeat;
import dev.orrery.algorithms.file.FileMessage.Held;
import dev.orrery.algorithms.file.FileMessage.NewView;
import dev.orrery.algorithms.file.FileMessage.Offer;
import dev.orrery.algorithms.file.FileMessage.Outcome;
import dev.orrery.algorithms.file.FileMessage.Renewal;
import dev.orrery.algorithms.file.FileMessage.Store;
import dev.orrery.algorithms.file.FileMessage.Stored;
import dev.orrery.algorithms.file.FileMessage.Unused;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.node.Timer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A block server: stores blocks for clients, and keeps copies with the other owners. It learns who they are from the metadata servers. */
public final class BlockServer implements Process {
    /** The maximum number of removed blocks whose reason is remembered, for explanations, and of changes that checks can still ask for. */
    private static final int REMEMBERED = 10_000;

    private final Host host;
    private final FileOptions options;
    private final List<NodeId> metadataServers;
    private final Function<View, BlockRing> rings;
    private final BlockStore store;
    private final CopyKeeper copies;
    private final Collector collector;
    private final Timer heartbeat;
    /** By block that was removed: the reason. */
    private final Map<BlockId, String> removed = new LinkedHashMap<>();

    /** The latest blocks that were added or removed, in order. */
    private final List<BlockId> changed = new ArrayList<>();

    private long changes;
    private long requests;
    private @Nullable BlockRing ring;

    /** @param rings returns the ring of a view */
    public BlockServer(
            Host host,
            List<NodeId> metadataServers,
            FileOptions options,
            FileRules rules,
            Function<View, BlockRing> rings) {
        this.host = host;
        this.options = options;
        this.metadataServers = metadataServers;
        this.rings = rings;
        store = new BlockStore(host, rules, new BlockStore.Listener() {
            @Override
            public void added(BlockId id) {
                keeper().added(id);
                changed(id);
            }

            @Override
            public void removed(BlockId id, String why) {
                keeper().removed(id);
                remember(id, why);
            }
        });
        copies = new CopyKeeper(host, store, options, rules);
        collector = new Collector(host, store, copies, metadataServers, options, rules);
        heartbeat = host.timer("heartbeat", this::heartbeat);
    }

    private CopyKeeper keeper() {
        return copies;
    }

    private void remember(BlockId id, String why) {
        changed(id);
        removed.remove(id);
        removed.put(id, why);
        if (removed.size() > REMEMBERED) {
            removed.remove(removed.keySet().iterator().next());
        }
    }

    private void changed(BlockId id) {
        changes++;
        changed.add(id);
        if (changed.size() > 2 * REMEMBERED) {
            changed.subList(0, REMEMBERED).clear();
        }
    }

    @Override
    public void start() {
        host.role("recovering");
        store.open(() -> {
            host.role("block-server");
            heartbeat();
            copies.start();
            collector.start();
        });
    }

    private void heartbeat() {
        heartbeat.set(options.heartbeatEvery());
        Heartbeat beat = new Heartbeat(epoch());
        metadataServers.forEach(server -> host.send(server, beat));
    }

    @Override
    public void receive(NodeId from, Message message) {
        switch (message) {
            case NewView newer -> {
                if (ring == null || newer.view().epoch() > ring.view().epoch()) {
                    ring = rings.apply(newer.view());
                    host.state("epoch", newer.view().epoch());
                    copies.useRing(ring);
                }
            }
            case Unused unused -> copies.free(unused.ids());
            default -> collector.receive(from, message);
        }
    }

    @Override
    public void receive(NodeId from, Message request, Reply reply) {
        if (!store.isOpen()) {
            return;
        }
        if (!(request instanceof FileMessage known)) {
            return;
        }
        switch (known) {
            case Store write -> {
                requests++;
                if (write.block().isWhole()) {
                    store.put(write.block(), outcome -> reply.with(new Stored(outcome)));
                } else {
                    reply.with(new Stored(Outcome.FAILED));
                }
            }
            case Fetch read -> {
                requests++;
                store.get(read.id(), block -> reply.with(new Fetched(block)));
            }
            case Compare compare -> copies.compared(from, compare, reply);
            case Offer offer -> copies.offered(from, offer, reply);
            case Stored _, Fetched _, Heartbeat _, NewView _, Renewal _, Differences _, Unused _, Held _ -> {}
        }
    }

    @Override
    public void describe(StatePanel panel) {
        panel.show("blocks", store.ids().size());
        panel.show("bytes", store.bytes());
        panel.show("epoch", epoch());
    }

    /** Returns the blocks on the disk of this server. */
    public BlockStore store() {
        return store;
    }

    /** Returns whether the server has found the blocks on its disk. */
    public boolean isRunning() {
        return store.isOpen();
    }

    /** Returns the epoch of the view that the server uses; 0 if it has none yet. */
    public long epoch() {
        return ring == null ? 0 : ring.view().epoch();
    }

    /** Returns the number of blocks that will move to other servers, since these own them now. */
    public int leavingBlocks() {
        return copies.surplus();
    }

    /** Returns the number of requests for blocks, from clients and servers. */
    public long requests() {
        return requests;
    }

    /** Returns the number of times that this incarnation has added or removed a block. */
    public long changes() {
        return changes;
    }

    /** Returns the blocks that were added or removed after the first {@code number} changes; the latest ones if there are too many. */
    public List<BlockId> changedAfter(long number) {
        int last = changed.size();
        return List.copyOf(changed.subList((int) Math.max(0, last - (changes - number)), last));
    }

    /** Returns the reason why this incarnation has removed a block, as a sentence without its subject; null if it has not, or long ago. */
    public @Nullable String removalReason(BlockId id) {
        return removed.get(id);
    }

    /** Returns whether the server is in a zone. */
    public boolean isInZone() {
        return !host.zone().isEmpty();
    }

    /** Returns the time by this server's monotonic clock, in nanoseconds. */
    public long now() {
        return host.clock().monotonic();
    }

    /** Returns the options of the file system. */
    public FileOptions options() {
        return options;
    }
}
