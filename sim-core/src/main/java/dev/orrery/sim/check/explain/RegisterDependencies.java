package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Dependencies between the operations on a register. An operation that found a value, or needed to find it, depends on every
 * write that may have produced it by then; if there is none, on a write of the same value at another time. A compare-and-set
 * that found some other value depends on all changes that it may have seen. It cannot have seen a write that was certainly
 * overwritten before it began.
 */
final class RegisterDependencies implements Dependencies.Rule {

    /**
     * A list of changes in the order of invocation.
     *
     * @param latestReturns for each position, the latest return of the changes up to there
     */
    private record Changes(List<Integer> operations, List<Integer> latestReturns) {
        Changes() {
            this(new ArrayList<>(), new ArrayList<>());
        }

        void add(int operation, int returned) {
            int before = operations.isEmpty() ? -1 : latestReturns.get(operations.size() - 1);
            operations.add(operation);
            latestReturns.add(Math.max(before, returned));
        }
    }

    private static final Changes NONE = new Changes(List.of(), List.of());

    private final Model<?> model;
    private final List<Interval> object;
    private final Map<Optional<Object>, Changes> writers = new LinkedHashMap<>();
    private final Changes changes = new Changes();

    /** For each operation, the latest invocation of a write or deletion that returned before it began; -1 without one. */
    private final int[] overwritten;

    RegisterDependencies(Model<?> model, List<Interval> object) {
        this.model = model;
        this.object = object;
        for (int i = 0; i < object.size(); i++) {
            Interval change = object.get(i);
            if (!model.isReadOnly(change.operation())) {
                changes.add(i, change.returned());
                writers.computeIfAbsent(written(change.operation()), v -> new Changes())
                        .add(i, change.returned());
            }
        }
        overwritten = new int[object.size()];
        List<Interval> overwriting = object.stream()
                .filter(interval -> model.overwrites(interval.operation()))
                .sorted(Comparator.comparingInt(Interval::returned))
                .toList();
        int over = 0;
        int latest = -1;
        for (int i = 0; i < object.size(); i++) {
            while (over < overwriting.size() && overwriting.get(over).precedes(object.get(i))) {
                latest = Math.max(latest, overwriting.get(over++).invoked());
            }
            overwritten[i] = latest;
        }
    }

    private static Optional<Object> written(Operation operation) {
        return Optional.ofNullable(operation.input() instanceof CompareAndSet change ? change.to() : operation.input());
    }

    @Override
    public boolean isMet(int i, BitSet some) {
        Changes candidates = candidates(i);
        List<Integer> met = visible(i, candidates);
        if (isMismatch(i) || !met.isEmpty()) {
            return met.stream().allMatch(some::get);
        }
        List<Integer> writes = candidates.operations();
        return writes.isEmpty() || writes.stream().anyMatch(some::get);
    }

    @Override
    public void addDependencies(int i, BitSet some) {
        Changes candidates = candidates(i);
        List<Integer> met = visible(i, candidates);
        met.forEach(some::set);
        int writers = candidates.operations().size();
        if (met.isEmpty() && !isMismatch(i) && writers > 0) {
            some.set(candidates.operations().get(writers - 1));
        }
    }

    /** The writes of the value that an operation found; all changes if it found another value; none if it found nothing. */
    private Changes candidates(int i) {
        Operation operation = object.get(i).operation();
        if (isMismatch(i)) {
            return changes;
        }
        if (operation.input() instanceof CompareAndSet change) {
            return writers.getOrDefault(Optional.ofNullable(change.from()), NONE);
        }
        return model.isReadOnly(operation) && object.get(i).isAnswered()
                ? writers.getOrDefault(Optional.ofNullable(operation.output()), NONE)
                : NONE;
    }

    /** Whether an operation is a compare-and-set that found another value than expected. */
    private boolean isMismatch(int i) {
        Operation operation = object.get(i).operation();
        return operation.input() instanceof CompareAndSet && Boolean.FALSE.equals(operation.output());
    }

    /** The changes that an operation may have seen, without itself. */
    private List<Integer> visible(int i, Changes some) {
        List<Integer> met = new ArrayList<>();
        for (int k = countInvokedBefore(object.get(i).returned(), some.operations()) - 1;
                k >= 0 && some.latestReturns().get(k) > overwritten[i];
                k--) {
            int change = some.operations().get(k);
            if (object.get(change).returned() > overwritten[i] && change != i) {
                met.add(change);
            }
        }
        return met;
    }

    /** The number of operations in a list that were invoked before a position in the history. */
    private int countInvokedBefore(int place, List<Integer> some) {
        return Bisection.first(some.size(), i -> object.get(some.get(i)).invoked() >= place);
    }
}
