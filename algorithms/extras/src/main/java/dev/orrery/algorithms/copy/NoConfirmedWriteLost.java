package dev.orrery.algorithms.copy;

import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import org.jspecify.annotations.Nullable;

/** The invariant that no acknowledged write is lost. It fails when a server discards such a write, or at the end of the run. */
final class NoConfirmedWriteLost extends BundledInvariant {
    private @Nullable ConfirmedWrites writes;
    private boolean hasEnded;

    @Override
    public String name() {
        return "no-confirmed-write-lost";
    }

    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        if (!(process instanceof CopyServer server)) {
            return null;
        }
        writes = server.confirmed;
        return server.lost().isEmpty() ? null : violated("discarded-write", node + " discarded " + server.lost());
    }

    @Override
    public @Nullable String ended() {
        hasEnded = true;
        String lost = writes == null ? "" : writes.describeLost();
        return lost.isEmpty() ? null : violated("missing-write", "the cluster lacks " + lost);
    }

    @Override
    public String evidence() {
        return writes == null ? "" : "the cluster has all " + writes.count() + " acknowledged writes";
    }

    @Override
    public @Nullable String notExercised() {
        if (!hasEnded) {
            return "the run stopped before the final audit";
        }
        return writes != null && writes.wereAtRisk() ? null : "the primary neither changed nor restarted";
    }
}
