package dev.orrery.sim.check.model;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.Operation;
import java.util.Collection;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A model of a set. The operations {@code add} (also called {@code broadcast}), {@code remove} and {@code contains} each take an element.
 * {@code contains} returns true or false, and {@code read} returns all elements in any order, or null for an empty set. An add or remove
 * may return true if it changed the set and false if it did not. Any other response to an add or remove is ignored.
 */
@API(status = STABLE, since = "0.2.0")
public final class SetModel implements BundledModel<PersistentBag> {

    @Override
    public PersistentBag initial() {
        return PersistentBag.EMPTY;
    }

    @Override
    public @Nullable PersistentBag step(PersistentBag set, Operation operation) {
        return switch (operation.f()) {
            case "add", "broadcast" -> {
                Object element = OperationReader.requireInput(operation);
                boolean isPresent = set.contains(element);
                yield !allowsChange(operation, !isPresent) ? null : isPresent ? set : set.with(element);
            }
            case "remove" -> {
                Object element = OperationReader.requireInput(operation);
                boolean isPresent = set.contains(element);
                yield !allowsChange(operation, isPresent) ? null : isPresent ? set.without(element) : set;
            }
            case "contains" ->
                OperationReader.allowsAnswer(operation, set.contains(OperationReader.requireInput(operation)))
                        ? set
                        : null;
            case "read" ->
                !OperationReader.wasAnswered(operation) || set.containsExactly(elements(operation)) ? set : null;
            default -> throw OperationReader.unsupported(operation, "set");
        };
    }

    @Override
    public boolean isAlwaysLegal(Operation operation) {
        return isUnconditionalAdd(operation);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return switch (operation.f()) {
            case "read", "contains" -> true;
            default -> OperationReader.wasRefused(operation);
        };
    }

    @Override
    public boolean commute(Operation one, Operation other) {
        boolean bothRead = isReadOnly(one) && isReadOnly(other);
        boolean haveDifferentElements = hasElement(one)
                && hasElement(other)
                && !OperationReader.requireInput(one).equals(OperationReader.requireInput(other));
        boolean bothAdd = isUnconditionalAdd(one) && isUnconditionalAdd(other);
        return bothRead || haveDifferentElements || bothAdd;
    }

    private static boolean hasElement(Operation operation) {
        return !operation.f().equals("read");
    }

    private static boolean isUnconditionalAdd(Operation operation) {
        boolean adds = operation.f().equals("add") || operation.f().equals("broadcast");
        return adds && !(OperationReader.wasAnswered(operation) && operation.output() instanceof Boolean);
    }

    /** Whether the answer of an add or a remove allows that it changed the set, or that it did not. */
    private static boolean allowsChange(Operation operation, boolean changes) {
        return !(OperationReader.wasAnswered(operation) && operation.output() instanceof Boolean answer)
                || answer == changes;
    }

    private static Collection<?> elements(Operation operation) {
        if (operation.output() == null) {
            return List.of();
        }
        if (operation.output() instanceof Collection<?> elements) {
            return elements;
        }
        throw new IllegalArgumentException("operation " + operation.index() + " reads a set but returned "
                + operation.output() + ", which is not a collection");
    }
}
