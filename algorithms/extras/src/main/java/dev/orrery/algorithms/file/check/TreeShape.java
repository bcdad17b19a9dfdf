package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Each name leads to something, everything has one name, and nothing is below itself. */
final class TreeShape extends FileInvariant {
    static final String NAME = "tree-shape";

    private long size;
    private boolean hadNames;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    @Nullable
    String check(Namespace names, Map<NodeId, BlockServer> disks) {
        size = names.size();
        hadNames |= size > 0;
        return violated(names.flaw());
    }

    @Override
    public String evidence() {
        return Counted.of(size, "name") + " at the end";
    }

    @Override
    public @Nullable String notExercised() {
        return hadNames ? null : "no file or directory existed";
    }
}
