package dev.orrery.algorithms.file.load;

import dev.orrery.algorithms.dynamo.load.RequestShares;
import dev.orrery.algorithms.file.BlockId;
import dev.orrery.algorithms.file.BlockRing;
import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.sim.Observer;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A recorder of how evenly the ring spreads blocks and requests over the block servers. It does not influence the run. */
public final class BlockBalance {
    private final RequestShares requests = new RequestShares();

    /** The latest incarnation of each block server, running or not. */
    private final Map<NodeId, BlockServer> servers = new TreeMap<>();

    private final List<LoadBalance.Change> changes = new ArrayList<>();
    private @Nullable BlockRing latest;

    /** Returns the observer that the run must notify. */
    public Observer observer() {
        return requests;
    }

    /** Records a block server that boots. */
    public void booted(NodeId node, BlockServer server) {
        servers.put(node, server);
        requests.booted(node, 1, server::requests);
    }

    /** Records a ring that a server or client uses. The first use of a newer ring is a membership change. */
    public void used(BlockRing ring) {
        BlockRing before = latest;
        if (before != null && ring.view().epoch() <= before.view().epoch()) {
            return;
        }
        latest = ring;
        if (before != null && !before.view().members().equals(ring.view().members())) {
            changes.add(change(before, ring));
        }
    }

    private LoadBalance.Change change(BlockRing before, BlockRing after) {
        List<NodeId> joined = FileLoad.without(after.view(), before.view());
        List<NodeId> left = FileLoad.without(before.view(), after.view());
        long replicas = 0;
        long moved = 0;
        long lost = 0;
        for (BlockId block : blocks()) {
            List<NodeId> earlier = before.owners(block);
            for (NodeId owner : after.owners(block)) {
                replicas++;
                moved += earlier.contains(owner) ? 0 : 1;
            }
            lost += earlier.stream().filter(left::contains).count();
        }
        List<String> names = new ArrayList<>();
        joined.forEach(node -> names.add("+" + node));
        left.forEach(node -> names.add("-" + node));
        long gained =
                replicas * joined.size() / Math.max(1, after.view().members().size());
        return new LoadBalance.Change(
                String.join(" ", names),
                replicas,
                moved,
                Math.max(Math.min(lost, moved), gained),
                /* isIncomplete= */ false);
    }

    private Set<BlockId> blocks() {
        Set<BlockId> blocks = new LinkedHashSet<>();
        servers.values().forEach(server -> blocks.addAll(server.store().ids()));
        return blocks;
    }

    /** Returns the load of each block server; null if no server has learned the ring yet. */
    public @Nullable LoadBalance balance() {
        BlockRing ring = latest;
        if (ring == null) {
            return null;
        }
        Map<NodeId, Long> owned = new TreeMap<>();
        blocks().forEach(block -> ring.owners(block).forEach(owner -> owned.merge(owner, 1L, Long::sum)));
        return new LoadBalance("blocks", requests.servers(ring.ownership(), owned), changes);
    }
}
