package com.example.microraft;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.system.Invocation;
import io.microraft.statemachine.StateMachine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The replicated application: registers by key. Its operations are the invocations of the clients. */
final class Registers implements StateMachine {
    private static final Invocation NEW_TERM = new Invocation("new-term", null, null);

    private TreeMap<Object, Object> values = new TreeMap<>();

    /** Returns the values by key. */
    Map<Object, Object> values() {
        return values;
    }

    @Override
    public @Nullable Object runOperation(long commitIndex, Object operation) {
        Invocation invocation = (Invocation) operation;
        Object key = Objects.requireNonNullElse(invocation.key(), "register");
        if (invocation.value() instanceof CompareAndSet cas) {
            boolean equal = Objects.equals(values.get(key), cas.from());
            if (equal && cas.to() != null) {
                values.put(key, cas.to());
            }
            return equal;
        }
        if (invocation.f().equals("write")) {
            values.put(key, Objects.requireNonNull(invocation.value()));
        }
        return invocation.f().equals("read") ? values.get(key) : null;
    }

    @Override
    public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
        chunks.accept(new TreeMap<>(values));
    }

    @Override
    @SuppressWarnings("unchecked") // Each chunk is a map taken above.
    public void installSnapshot(long commitIndex, List<Object> chunks) {
        values = new TreeMap<>((Map<Object, Object>) chunks.get(0));
    }

    @Override
    public Object getNewTermOperation() {
        return NEW_TERM;
    }
}
