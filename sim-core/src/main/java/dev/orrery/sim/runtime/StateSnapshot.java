package dev.orrery.sim.runtime;

import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.trace.StateChanges;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The state that a process has shown last, from which its changes are computed. */
final class StateSnapshot implements StatePanel {
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private @Nullable StateChanges changes;
    private long updates;

    /** A value, with the number of the update that showed it last. */
    private static final class Entry {
        private @Nullable Object value;
        private boolean highlighted;
        private long lastUpdate;
    }

    /** Asks a process for its state; returns the differences from the last time, or null if there are none. */
    @Nullable
    StateChanges update(Process process, BiConsumer<Process, StatePanel> reader) {
        changes = null;
        updates++;
        reader.accept(process, this);
        for (Iterator<Map.Entry<String, Entry>> all = entries.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<String, Entry> entry = all.next();
            if (entry.getValue().lastUpdate != updates) {
                all.remove();
                changes().put(entry.getKey(), null, false);
            }
        }
        return changes;
    }

    @Override
    public void show(String name, @Nullable Object value) {
        set(name, value, false);
    }

    @Override
    public void highlight(String name, @Nullable Object value) {
        set(name, value, true);
    }

    private void set(String name, @Nullable Object value, boolean highlighted) {
        if (value == null) {
            return;
        }
        Entry entry = entries.computeIfAbsent(name, first -> new Entry());
        entry.lastUpdate = updates;
        if (!value.equals(entry.value) || highlighted != entry.highlighted) {
            entry.value = value;
            entry.highlighted = highlighted;
            changes().put(name, value, highlighted);
        }
    }

    private StateChanges changes() {
        if (changes == null) {
            changes = new StateChanges();
        }
        return changes;
    }
}
