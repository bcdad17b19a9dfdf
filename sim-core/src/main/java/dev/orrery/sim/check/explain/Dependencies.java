package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.model.AppendModel;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.check.model.LockModels.LockModel;
import dev.orrery.sim.check.model.LockModels.MutexModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.QueueModels.PriorityQueueModel;
import dev.orrery.sim.check.model.QueueModels.QueueModel;
import dev.orrery.sim.check.model.QueueModels.StackModel;
import dev.orrery.sim.check.model.SetModel;
import dev.orrery.sim.history.Interval;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Dependencies between the operations on one object: a read depends on the write of the value that it answered, a release on
 * the acquisition before it. Operations are identified by their position in a list.
 *
 * <p>A history is minimized only to subsets that are closed under these dependencies. Such a subset of a linearizable history
 * is linearizable, so an illegal subset proves that the whole history is illegal, and still shows the original mistake.
 * Without the write, a stale read would be illegal too, but as a read of a value that was never written.
 */
final class Dependencies {

    /** The dependencies of one kind of object. */
    interface Rule {
        /** Whether a subset contains all that one of its operations depends on. */
        boolean isMet(int operation, BitSet some);

        /** Adds the dependencies of an operation to a subset. Where any one of several writes is enough, adds the last. */
        void addDependencies(int operation, BitSet some);
    }

    private final Rule rule;

    private Dependencies(Rule rule) {
        this.rule = rule;
    }

    /** The dependencies for a kind of object. With an unknown model, operations depend on all earlier changes. */
    static Dependencies of(Model<?> model, List<Interval> object) {
        return new Dependencies(rule(model, object));
    }

    private static Rule rule(Model<?> model, List<Interval> object) {
        if (model instanceof KeyValueModel) {
            return new RegisterDependencies(model, object);
        }
        boolean isCollection = model instanceof QueueModel
                || model instanceof StackModel
                || model instanceof PriorityQueueModel
                || model instanceof SetModel
                || model instanceof AppendModel;
        if (isCollection) {
            return new ElementDependencies(model, object);
        }
        if (model instanceof LockModel || model instanceof MutexModel) {
            return new LockDependencies(model, object);
        }
        return new ChangeDependencies(
                model.given(object.stream().map(Interval::operation).toList()), object);
    }

    /** Removes the operations whose dependencies are not all in the subset, until none is left. */
    void removeIncomplete(BitSet some) {
        int before;
        do {
            before = some.cardinality();
            for (int i = some.nextSetBit(0); i >= 0; i = some.nextSetBit(i + 1)) {
                some.set(i, rule.isMet(i, some));
            }
        } while (some.cardinality() < before);
    }

    /** Adds all direct and indirect dependencies of the operations in a subset. */
    void addMissing(BitSet some) {
        BitSet handled = new BitSet();
        BitSet left = (BitSet) some.clone();
        while (!left.isEmpty()) {
            for (int i = left.nextSetBit(0); i >= 0; i = left.nextSetBit(i + 1)) {
                rule.addDependencies(i, some);
                handled.set(i);
            }
            left.or(some);
            left.andNot(handled);
        }
    }

    /**
     * Without further knowledge of the object, an operation depends on all changes that may have taken effect before it returned, except those
     * that {@linkplain Model#commute commute} with it.
     */
    record ChangeDependencies(Model<?> model, List<Interval> object, BitSet changes) implements Dependencies.Rule {
        ChangeDependencies(Model<?> model, List<Interval> object) {
            this(model, object, new BitSet());
            for (int i = 0; i < object.size(); i++) {
                changes.set(i, !model.isReadOnly(object.get(i).operation()));
            }
        }

        @Override
        public boolean isMet(int i, BitSet some) {
            BitSet missing = missing(some);
            for (int change = nextBefore(i, 0, missing); change >= 0; change = nextBefore(i, change + 1, missing)) {
                if (matters(change, i)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public void addDependencies(int i, BitSet some) {
            BitSet missing = missing(some);
            for (int change = nextBefore(i, 0, missing); change >= 0; change = nextBefore(i, change + 1, missing)) {
                if (matters(change, i)) {
                    some.set(change);
                }
            }
        }

        /** Returns the changes that a subset lacks: usually few, so that a long history takes no time for each pair of operations. */
        private BitSet missing(BitSet some) {
            BitSet missing = (BitSet) changes.clone();
            missing.andNot(some);
            return missing;
        }

        /** Returns the next of these changes that was invoked before an operation returned; -1 if there is none. */
        private int nextBefore(int i, int from, BitSet some) {
            int change = some.nextSetBit(from);
            return change >= 0 && object.get(change).invoked() < object.get(i).returned() ? change : -1;
        }

        private boolean matters(int change, int i) {
            return !model.commute(object.get(change).operation(), object.get(i).operation());
        }
    }

    /**
     * In a queue, stack, set or list, an operation on an element depends on every operation that may have added or removed it.
     * Removals with an unknown result are dependencies of all operations.
     */
    static final class ElementDependencies implements Dependencies.Rule {
        private static final List<Integer> NONE = List.of();

        private final List<Interval> object;
        private final Map<Object, List<Integer>> changes = new LinkedHashMap<>();
        private final BitSet unknown = new BitSet();

        ElementDependencies(Model<?> model, List<Interval> object) {
            this.object = object;
            for (int i = 0; i < object.size(); i++) {
                if (!model.isReadOnly(object.get(i).operation())) {
                    Set<Object> elements = elements(i);
                    for (Object element : elements) {
                        changes.computeIfAbsent(element, e -> new ArrayList<>()).add(i);
                    }
                    unknown.set(i, elements.isEmpty());
                }
            }
        }

        private Set<Object> elements(int i) {
            return OperationValues.mentioned(object.get(i).operation());
        }

        @Override
        public boolean isMet(int i, BitSet some) {
            BitSet missing = (BitSet) unknown.clone();
            missing.andNot(some);
            missing.clear(i);
            if (!missing.isEmpty()) {
                return false;
            }
            for (Object element : elements(i)) {
                for (int change : changes.getOrDefault(element, NONE)) {
                    if (!some.get(change)) {
                        return false;
                    }
                }
            }
            return true;
        }

        @Override
        public void addDependencies(int i, BitSet some) {
            some.or(unknown);
            for (Object element : elements(i)) {
                changes.getOrDefault(element, NONE).forEach(some::set);
            }
        }
    }
}
