package dev.orrery.algorithms.dynamo.load;

import dev.orrery.algorithms.dynamo.ring.PartitionTable;
import dev.orrery.sim.exhibit.Exhibit.Arc;
import dev.orrery.sim.exhibit.Exhibit.Circle;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ring before and after the first crash, which shows the servers that replace the crashed one. */
final class Takeover {
    private final List<Circle> circles = new ArrayList<>();

    void crashed(NodeId gone, long at, PartitionTable table, Collection<NodeId> up) {
        if (!circles.isEmpty() || table.view().diskOf(gone) == 0) {
            return;
        }
        List<NodeId> before = new ArrayList<>();
        List<NodeId> after = new ArrayList<>();
        for (int partition = 0; partition < table.partitions(); partition++) {
            List<NodeId> owners = table.owners(partition);
            before.add(first(owners, up, gone));
            after.add(first(owners, up, null));
        }
        circles.add(circle("before " + gone + " crashes at " + Durations.brief(at), before, after));
        circles.add(circle("after the crash", after, before));
    }

    /** Returns the first owner that is up, or that has just crashed; the first of all if none is. */
    private static NodeId first(List<NodeId> owners, Collection<NodeId> up, @Nullable NodeId just) {
        return owners.stream()
                .filter(owner -> up.contains(owner) || owner.equals(just))
                .findFirst()
                .orElse(owners.get(0));
    }

    /** Returns the ring with one arc for adjacent partitions of the same owner, unless only some of them change. */
    private static Circle circle(String title, List<NodeId> owners, List<NodeId> others) {
        List<Arc> arcs = new ArrayList<>();
        int count = owners.size();
        for (int partition = 0; partition < count; partition++) {
            Arc arc = new Arc(
                    (partition + 1.0) / count,
                    owners.get(partition).name(),
                    !owners.get(partition).equals(others.get(partition)));
            int last = arcs.size() - 1;
            if (last >= 0
                    && arcs.get(last).owner().equals(arc.owner())
                    && arcs.get(last).changed() == arc.changed()) {
                arcs.set(last, arc);
            } else {
                arcs.add(arc);
            }
        }
        return new Circle(title, arcs);
    }

    List<Circle> circles() {
        return List.copyOf(circles);
    }
}
