package dev.orrery.play.standin;

import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Stands for {@link java.util.concurrent.atomic.AtomicReferenceArray}: a page has one thread. */
public final class AtomicReferenceArray<E> {
    private final @Nullable Object[] elements;

    public AtomicReferenceArray(int length) {
        elements = new @Nullable Object[length];
    }

    public int length() {
        return elements.length;
    }

    @SuppressWarnings("unchecked")
    public @Nullable E get(int index) {
        return (E) elements[index];
    }

    public void set(int index, @Nullable E element) {
        elements[index] = element;
    }

    public @Nullable E getAndSet(int index, @Nullable E element) {
        E before = get(index);
        elements[index] = element;
        return before;
    }

    public boolean compareAndSet(int index, @Nullable E expected, @Nullable E element) {
        if (elements[index] != expected) {
            return false;
        }
        elements[index] = element;
        return true;
    }

    public @Nullable E accumulateAndGet(int index, @Nullable E element, BinaryOperator<@Nullable E> combine) {
        E after = combine.apply(get(index), element);
        elements[index] = after;
        return after;
    }
}
