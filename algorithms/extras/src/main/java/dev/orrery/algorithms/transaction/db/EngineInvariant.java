package dev.orrery.algorithms.transaction.db;

import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An invariant of the entries in a list of each server that only grows. Each entry is checked once.
 *
 * @param <E> the entries
 */
abstract class EngineInvariant<E> extends BundledInvariant {
    private final String name;
    private final Function<TransactionEngine, List<E>> list;
    private final NewEntries entries = new NewEntries();
    private long checked;

    EngineInvariant(String name, Function<TransactionEngine, List<E>> list) {
        this.name = name;
        this.list = list;
    }

    /** Checks an entry; returns the violation, or null. */
    abstract @Nullable String check(NodeId node, E entry);

    /** Returns the number of entries that were checked. */
    final long checked() {
        return checked;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final boolean concerns(Process process) {
        return process instanceof TransactionProcess;
    }

    @Override
    public final @Nullable String afterEvent(NodeId node, Process process) {
        TransactionEngine engine = ((TransactionProcess) process).engine();
        if (engine == null) {
            return null;
        }
        List<E> all = list.apply(engine);
        String violation = null;
        for (E entry = entries.next(node, engine, all); entry != null && violation == null; ) {
            checked++;
            violation = check(node, entry);
            entry = entries.next(node, engine, all);
        }
        return violation;
    }
}
