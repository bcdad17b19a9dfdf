package dev.orrery.sim.explore;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.trace.RecordShapes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A 64-bit hash of a state, built by adding the parts of the state in order.
 *
 * <p>For symmetry reduction, the hash is also computed with the nodes permuted, so that each {@link NodeId} is replaced by its counterpart.
 * Always add node IDs as {@code NodeId} objects, not as indices or names.
 */
@API(status = STABLE, since = "0.1.0")
public final class Fingerprint {
    private static final long BEGIN = 0x4F52524552590001L;
    private static final long NOTHING = 0x6E6F6E65;

    private final RecordShapes shapes;
    private final NodePermutation permutation;
    private long hash = BEGIN;

    Fingerprint(RecordShapes shapes, NodePermutation permutation) {
        this.shapes = shapes;
        this.permutation = permutation;
    }

    /** Adds a number. */
    public Fingerprint number(long number) {
        hash = Mix.mix64(Long.rotateLeft(hash, 23) * 0x9E3779B97F4A7C15L + number);
        return this;
    }

    /** Adds a boolean. */
    public Fingerprint flag(boolean flag) {
        return number(flag ? 1 : 0);
    }

    /**
     * Adds a value of a type that messages can contain: a number, string, enum, node ID, byte array, record, list of these, or null.
     *
     * @throws IllegalArgumentException if the value has any other type
     */
    public Fingerprint value(@Nullable Object value) {
        switch (value) {
            case null -> number(NOTHING);
            case NodeId node -> number(permutation.of(node.index()));
            case Number number -> number(number.longValue());
            case Boolean flag -> flag(flag);
            case CharSequence text -> number(Mix.hash(text.toString()));
            case Enum<?> word -> number(Mix.hash(word.name()));
            case byte[] bytes ->
                number(bytes.length).number(Arrays.hashCode(bytes)).number(Mix.hash(Arrays.toString(bytes)));
            case List<?> list -> {
                number(list.size());
                list.forEach(this::value);
            }
            case Record record -> record(record);
            default ->
                throw new IllegalArgumentException("a fingerprint cannot contain a "
                        + value.getClass().getName() + ": add its fields as numbers, strings, records or lists");
        }
        return this;
    }

    private void record(Record record) {
        number(Mix.hash(record.getClass().getName()));
        for (RecordShapes.Component component : shapes.of(record.getClass())) {
            value(component.of(record));
        }
    }

    /**
     * Adds elements whose order does not matter, such as the votes of several nodes.
     *
     * @param each adds one element to a separate fingerprint
     */
    public <T> Fingerprint unordered(Iterable<T> elements, BiConsumer<Fingerprint, T> each) {
        long sum = 0;
        for (T element : elements) {
            Fingerprint one = new Fingerprint(shapes, permutation);
            each.accept(one, element);
            sum += one.hash();
        }
        return number(sum);
    }

    /** Adds a map, ignoring the order of its entries. */
    public Fingerprint map(Map<?, ?> map) {
        return unordered(
                map.entrySet(), (into, entry) -> into.value(entry.getKey()).value(entry.getValue()));
    }

    /** Adds the fingerprint of a component, or its class name if it is not {@link Fingerprinted}. */
    public Fingerprint part(@Nullable Object part) {
        if (part instanceof Fingerprinted known) {
            known.fingerprint(this);
        } else {
            number(part == null ? NOTHING : Mix.hash(part.getClass().getName()));
        }
        return this;
    }

    long hash() {
        return hash;
    }
}
