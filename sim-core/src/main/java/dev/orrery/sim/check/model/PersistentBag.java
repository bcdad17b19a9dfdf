package dev.orrery.sim.check.model;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A persistent multiset of values in {@link ValueOrder}: the state of a set and of a priority queue. A change takes
 * logarithmic time and shares the rest with the bag before it.
 *
 * <p>It is a treap whose priorities are the hashes of the values (Seidel and Aragon, Randomized search trees, 1996), so
 * equal bags have the same shape whatever the order of their changes.
 */
public final class PersistentBag implements Iterable<Object> {

    /** The bag without values. */
    public static final PersistentBag EMPTY = new PersistentBag(null);

    private static final int MAX_SHOWN = 10;

    /** The components are compared in this order: those that usually differ come first. */
    private record Tree(
            int hash,
            int size,
            int times,
            Object value,
            @Nullable Tree left,
            @Nullable Tree right) {

        static Tree of(Object value, int times, @Nullable Tree left, @Nullable Tree right) {
            int size = times + sizeOf(left) + sizeOf(right);
            int hash = times * priority(value) + (left == null ? 0 : left.hash) + (right == null ? 0 : right.hash);
            return new Tree(hash, size, times, value, left, right);
        }

        /** Whether a value stands above another one in the tree; that does not depend on the other values. */
        static boolean isAbove(Object value, Object other) {
            int mine = priority(value);
            int theirs = priority(other);
            return mine != theirs ? mine > theirs : ValueOrder.INSTANCE.compare(value, other) > 0;
        }

        private static int priority(Object value) {
            long mixed = value.hashCode() * 0x9E3779B97F4A7C15L;
            return (int) (((mixed ^ (mixed >>> 29)) * 0xBF58476D1CE4E5B9L) >>> 32);
        }
    }

    private final @Nullable Tree root;

    private PersistentBag(@Nullable Tree root) {
        this.root = root;
    }

    /** The number of values, counting repetitions. */
    public int size() {
        return sizeOf(root);
    }

    boolean contains(Object value) {
        Tree tree = root;
        while (tree != null) {
            int order = ValueOrder.INSTANCE.compare(value, tree.value());
            if (order == 0) {
                return true;
            }
            tree = order < 0 ? tree.left() : tree.right();
        }
        return false;
    }

    /** Whether the bag contains each of these values once, and no others. They may be given in any order, and repeated. */
    boolean containsExactly(Collection<?> values) {
        TreeSet<Object> different = new TreeSet<>(ValueOrder.INSTANCE);
        different.addAll(values);
        return different.size() == size() && different.stream().allMatch(this::contains);
    }

    /** The least value; null if the bag is empty. */
    @Nullable
    Object least() {
        if (root == null) {
            return null;
        }
        Tree tree = root;
        while (tree.left() != null) {
            tree = tree.left();
        }
        return tree.value();
    }

    /** This bag with one more occurrence of the value. */
    PersistentBag with(Object value) {
        return new PersistentBag(with(root, value));
    }

    /** This bag with one occurrence of the value less; an {@link IllegalArgumentException} if it contains none. */
    PersistentBag without(Object value) {
        return new PersistentBag(without(root, value));
    }

    private static Tree with(@Nullable Tree tree, Object value) {
        if (tree == null) {
            return Tree.of(value, 1, null, null);
        }
        int order = ValueOrder.INSTANCE.compare(value, tree.value());
        if (order == 0) {
            return Tree.of(tree.value(), tree.times() + 1, tree.left(), tree.right());
        }
        if (order < 0) {
            Tree left = with(tree.left(), value);
            return Tree.isAbove(left.value(), tree.value())
                    ? Tree.of(
                            left.value(),
                            left.times(),
                            left.left(),
                            Tree.of(tree.value(), tree.times(), left.right(), tree.right()))
                    : Tree.of(tree.value(), tree.times(), left, tree.right());
        }
        Tree right = with(tree.right(), value);
        return Tree.isAbove(right.value(), tree.value())
                ? Tree.of(
                        right.value(),
                        right.times(),
                        Tree.of(tree.value(), tree.times(), tree.left(), right.left()),
                        right.right())
                : Tree.of(tree.value(), tree.times(), tree.left(), right);
    }

    private static @Nullable Tree without(@Nullable Tree tree, Object value) {
        if (tree == null) {
            throw new IllegalArgumentException(value + " is not in the bag");
        }
        int order = ValueOrder.INSTANCE.compare(value, tree.value());
        if (order < 0) {
            return Tree.of(tree.value(), tree.times(), without(tree.left(), value), tree.right());
        }
        if (order > 0) {
            return Tree.of(tree.value(), tree.times(), tree.left(), without(tree.right(), value));
        }
        return tree.times() > 1
                ? Tree.of(tree.value(), tree.times() - 1, tree.left(), tree.right())
                : joined(tree.left(), tree.right());
    }

    /** Joins two trees; all values of the first are less than those of the second. */
    private static @Nullable Tree joined(@Nullable Tree lesser, @Nullable Tree greater) {
        if (lesser == null) {
            return greater;
        }
        if (greater == null) {
            return lesser;
        }
        return Tree.isAbove(lesser.value(), greater.value())
                ? Tree.of(lesser.value(), lesser.times(), lesser.left(), joined(lesser.right(), greater))
                : Tree.of(greater.value(), greater.times(), joined(lesser, greater.left()), greater.right());
    }

    private static int sizeOf(@Nullable Tree tree) {
        return tree == null ? 0 : tree.size();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PersistentBag that && Objects.equals(root, that.root);
    }

    @Override
    public int hashCode() {
        return root == null ? 0 : root.hash();
    }

    /** Iterates over the values in order, including repetitions. */
    @Override
    public Iterator<Object> iterator() {
        return new Walk(root);
    }

    /** The least values in braces, at most {@value #MAX_SHOWN}, and the number of others. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        Iterator<Object> values = iterator();
        for (int shown = 0; shown < MAX_SHOWN && values.hasNext(); shown++) {
            text.add(values.next().toString());
        }
        if (size() > MAX_SHOWN) {
            text.add("... " + (size() - MAX_SHOWN) + " more");
        }
        return text.toString();
    }

    private static final class Walk implements Iterator<Object> {
        /** The trees whose own value is still to come, the next one first. */
        private final Deque<Tree> path = new ArrayDeque<>();

        /** The number of times that the next value was returned so far. */
        private int returned;

        Walk(@Nullable Tree root) {
            goLeft(root);
        }

        private void goLeft(@Nullable Tree from) {
            for (Tree tree = from; tree != null; tree = tree.left()) {
                path.push(tree);
            }
        }

        @Override
        public boolean hasNext() {
            return !path.isEmpty();
        }

        @Override
        public Object next() {
            Tree tree = path.element();
            if (++returned == tree.times()) {
                returned = 0;
                path.pop();
                goLeft(tree.right());
            }
            return tree.value();
        }
    }
}
