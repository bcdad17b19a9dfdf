package dev.orrery.scenarios.export;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Lists the keys of a history, and selects the operations on one of them. Each key is an independent object. */
public final class HistoryKeys {
    /** The maximum number of keys in a message. */
    private static final int MAX_NAMED = 10;

    private HistoryKeys() {}

    /** Returns all keys in the order of their first use; empty if the history has a single object without key. */
    public static List<Object> of(History history) {
        Set<Object> keys = new LinkedHashSet<>();
        for (Operation operation : history.operations()) {
            if (operation.key() != null) {
                keys.add(operation.key());
            }
        }
        return List.copyOf(keys);
    }

    /**
     * Returns the operations on one key as the history of a single object.
     *
     * @param name the text of the key, such as {@code x} or {@code 5}
     * @throws IllegalArgumentException if no key or several keys have this text
     */
    public static History select(History history, String name) {
        List<Object> keys = of(history);
        List<Object> named =
                keys.stream().filter(key -> Keyword.nameOf(key).equals(name)).toList();
        if (keys.isEmpty()) {
            throw new IllegalArgumentException("this history has no keys: all operations are on one object");
        }
        if (named.size() != 1) {
            throw new IllegalArgumentException(
                    named.isEmpty()
                            ? "this history has no key " + name + "; its keys are "
                                    + Counted.first(
                                            MAX_NAMED,
                                            keys.stream().map(Keyword::nameOf).toList())
                            : "several keys match " + name + ", perhaps a number and a string");
        }
        return select(history, named.get(0));
    }

    private static History select(History history, Object key) {
        History selected = history.withoutEvents();
        Map<Integer, Integer> newIndices = new LinkedHashMap<>();
        for (History.Event event : history.events()) {
            Operation operation = event.operation();
            if (key.equals(operation.key())) {
                if (event.invocation()) {
                    newIndices.put(operation.index(), invoke(operation, selected));
                } else {
                    complete(operation, Objects.requireNonNull(newIndices.get(operation.index())), selected);
                }
            }
        }
        newIndices.forEach((oldIndex, index) -> {
            if (history.placeOf(oldIndex) != History.NOWHERE) {
                selected.tookEffect(index, history.placeOf(oldIndex));
            }
            if (history.isFinal(oldIndex)) {
                selected.markFinal(index);
            }
        });
        return selected;
    }

    private static int invoke(Operation operation, History selected) {
        return selected.invoke(
                operation.process(),
                operation.client(),
                operation.f(),
                null,
                operation.input(),
                operation.intendedAt(),
                operation.invokedAt());
    }

    private static void complete(Operation operation, int index, History selected) {
        String error = Objects.requireNonNullElse(operation.error(), "");
        switch (operation.outcome()) {
            case OK -> selected.ok(index, operation.output(), operation.completedAt());
            case FAIL -> selected.fail(index, error, operation.completedAt());
            case INFO, OPEN -> selected.info(index, error, operation.completedAt());
        }
    }
}
