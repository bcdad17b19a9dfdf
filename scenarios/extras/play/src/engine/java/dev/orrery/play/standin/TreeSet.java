package dev.orrery.play.standin;

import java.util.Collection;
import java.util.Comparator;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Stands for {@link java.util.TreeSet}. Adding a present element does not disturb iterations; see {@link TreeMap}. */
public class TreeSet<E> extends java.util.TreeSet<E> {
    private static final long serialVersionUID = 1;

    public TreeSet() {}

    public TreeSet(@Nullable Comparator<? super E> comparator) {
        super(comparator);
    }

    public TreeSet(Collection<? extends E> elements) {
        addAll(elements);
    }

    public TreeSet(SortedSet<E> elements) {
        super(elements.comparator());
        addAll(elements);
    }

    @Override
    public boolean add(E element) {
        return !contains(element) && super.add(element);
    }

    @Override
    public boolean addAll(Collection<? extends E> elements) {
        boolean changed = false;
        for (E element : elements) {
            changed |= add(element);
        }
        return changed;
    }
}
