package dev.orrery.sim.check.unambiguous;

import dev.orrery.sim.collection.IntArrays;
import dev.orrery.sim.history.Interval;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The writer and the readers of each value of a register. Values are numbered as they occur; {@link #INITIAL} is the empty
 * initial state. Operations are positions in the list.
 */
final class RegisterClusters {
    static final int NONE = -1;
    static final int INITIAL = 0;

    private final Map<Optional<Object>, Integer> numbers = new LinkedHashMap<>();

    /** For each operation, the value that it reads or writes, or {@link #NONE}. */
    private final int[] values;

    /** For each value, the operation that writes it, and the value that this one expects if it is a compare-and-set. */
    private int[] writers = new int[16];

    private int[] sources = new int[16];
    private int size;

    RegisterClusters(int operations) {
        values = IntArrays.filled(operations, NONE);
        number(null);
    }

    void read(int operation, @Nullable Object value) {
        values[operation] = number(value);
    }

    /** Adds a write; returns false if another operation writes this value too. */
    boolean write(int operation, Object value) {
        int number = number(value);
        if (writers[number] != NONE) {
            return false;
        }
        values[operation] = number;
        writers[number] = operation;
        return true;
    }

    /** Records that the writer of {@code to} is a compare-and-set that expects {@code from}. */
    void link(@Nullable Object from, @Nullable Object to) {
        int source = number(from);
        sources[number(to)] = source;
    }

    private int number(@Nullable Object value) {
        Integer known = numbers.putIfAbsent(Optional.ofNullable(value), size);
        if (known != null) {
            return known;
        }
        if (size == writers.length) {
            writers = Arrays.copyOf(writers, 2 * size);
            sources = Arrays.copyOf(sources, 2 * size);
        }
        writers[size] = NONE;
        sources[size] = NONE;
        return size++;
    }

    /** The number of values. */
    int size() {
        return size;
    }

    int value(int operation) {
        return values[operation];
    }

    int writer(int value) {
        return writers[value];
    }

    /** The value that the writer of this value expects, or {@link #NONE}. */
    int source(int value) {
        return sources[value];
    }

    boolean isWriter(int operation) {
        return values[operation] != NONE && writers[values[operation]] == operation;
    }

    /** For each value, whether the register certainly held it, since an operation that wrote or found it was answered. */
    boolean[] occurred(List<Interval> object) {
        boolean[] occurred = new boolean[size];
        for (int i = 0; i < values.length; i++) {
            if (object.get(i).isAnswered()) {
                occurred[values[i]] = true;
                if (isWriter(i) && sources[values[i]] != NONE) {
                    occurred[sources[values[i]]] = true;
                }
            }
        }
        return occurred;
    }

    /** A compare-and-set of unknown outcome whose value occurred, or {@link #NONE}. */
    int unsureLink(List<Interval> object) {
        boolean[] occurred = occurred(object);
        for (int value = 0; value < size; value++) {
            if (occurred[value]
                    && sources[value] != NONE
                    && !object.get(writers[value]).isAnswered()) {
                return writers[value];
            }
        }
        return NONE;
    }
}
