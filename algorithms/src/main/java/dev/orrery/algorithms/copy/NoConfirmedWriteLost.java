package dev.orrery.algorithms.copy;

import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** No server discards a write that a client was told to be done. */
final class NoConfirmedWriteLost implements Invariant {
    private final Set<NodeId> primaries = new TreeSet<>();
    private long discarded;
    private boolean hasRejoined;

    @Override
    public String name() {
        return "no-confirmed-write-lost";
    }

    @Override
    public @Nullable String touched(NodeId node, Process process) {
        if (!(process instanceof CopyServer server)) {
            return null;
        }
        if (server.isPrimary()) {
            primaries.add(node);
        }
        hasRejoined |= server.isFollowing() && primaries.contains(node);
        discarded = Math.max(discarded, server.discarded());
        String lost = server.lost();
        return lost.isEmpty() ? null : node + " discarded " + lost;
    }

    @Override
    public String evidence() {
        return discarded == 0 ? "no write was discarded" : "no discarded write had been acknowledged";
    }

    @Override
    public @Nullable String notExercised() {
        return hasRejoined || discarded > 0 ? null : "no former primary rejoined after a failover";
    }
}
