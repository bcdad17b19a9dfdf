package dev.orrery.sim.check.unambiguous;

import dev.orrery.sim.check.model.LockModels.LockModel;
import dev.orrery.sim.check.model.LockModels.MutexModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.unambiguous.ClientHolds.Hold;
import dev.orrery.sim.check.unambiguous.FastPath.Result;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides histories of a lock that each client releases after it has acquired it: with or without an owner, reentrant, or with
 * fencing tokens.
 *
 * <p>Each acquisition and its release form a {@link Hold}. The lock is certainly held from the return of the acquisition to
 * the invocation of the release, so these periods must not overlap, and they give the order of the holds. A hold whose
 * acquisition has an unknown outcome may take effect at one point of its release. So the holds are {@link Zones}. They are
 * then extended as far as possible, so that each refused operation meets a hold; O(n log n) in all.
 *
 * <p>Example: acquire a returns before acquire b does, and release a begins after both: the clients certainly held the lock at
 * the same time.
 *
 * <p>It does not apply if a client releases a lock that it is not known to hold, or if an operation of unknown outcome may
 * explain what is illegal without it.
 */
final class LockFastPath implements FastPath {
    private final Model<?> model;
    private final int maxHolds;

    LockFastPath(MutexModel model) {
        this.model = model;
        this.maxHolds = 1;
    }

    LockFastPath(LockModel model) {
        this.model = model;
        this.maxHolds = model.maxHolds();
    }

    @Override
    public Result decide(List<Interval> object) {
        return new Decision(object).decide();
    }

    private final class Decision {
        private final List<Interval> object;
        private final Map<String, ClientHolds> clients = new LinkedHashMap<>();
        private final List<Hold> holds = new ArrayList<>();
        private final List<Integer> refusedAcquisitions = new ArrayList<>();
        private final List<Integer> refusedReleases = new ArrayList<>();

        Decision(List<Interval> object) {
            this.object = object;
        }

        Result decide() {
            for (int i = 0; i < object.size(); i++) {
                String why = add(i);
                if (why != null) {
                    return new Result.NotApplicable(
                            "operation " + object.get(i).operation().index() + " " + why);
                }
            }
            Zones zones = new Zones(holds.size());
            int[] groups = new int[holds.size()];
            for (int s = 0; s < groups.length; s++) {
                groups[s] = s;
                zones.add(s, holds.get(s).earliestBegin() - 1, holds.get(s).latestBegin());
                zones.add(s, holds.get(s).earliestEnd() - 1, holds.get(s).latestEnd());
            }
            int[] order = zones.order(groups);
            if (zones.areInConflict()) {
                return overlap(holds.get(zones.one()), holds.get(zones.other()));
            }
            List<Hold> ordered = new ArrayList<>();
            for (int s : order) {
                ordered.add(holds.get(s));
            }
            return schedule(new HoldSchedule(object, ordered));
        }

        /** Adds an operation to its hold; returns the reason if it belongs to none, else null. */
        private @Nullable String add(int i) {
            Operation operation = object.get(i).operation();
            boolean acquires = operation.f().equals("acquire");
            if (!acquires && !operation.f().equals("release")) {
                return "is a " + operation.f();
            }
            ClientHolds client =
                    clients.computeIfAbsent(operation.client(), name -> new ClientHolds(object, maxHolds, holds));
            if (!model.isReadOnly(operation)) {
                return client.add(i) ? null : "does not fit the holds of its client that are known";
            }
            if (acquires) {
                refusedAcquisitions.add(i);
                return null;
            }
            refusedReleases.add(i);
            return model.knowsClients() && client.isReleased() ? null : "is a refused release";
        }

        /** The result for two holds that overlap: illegal, unless an operation of unknown outcome may explain it. */
        private Result overlap(Hold one, Hold other) {
            int seen = Math.max(one.latestBegin(), other.latestBegin());
            boolean certain = model.knowsClients()
                    ? isCertain(one) && isCertain(other)
                    : clients.values().stream().noneMatch(client -> client.firstLeftOut() < seen)
                            && !hasUnknownAcquisitionBefore(seen);
            return certain
                    ? illegal(List.of(one, other))
                    : new Result.NotApplicable("operations of unknown outcome may explain an overlap");
        }

        /** Whether no other order of the holds is possible. */
        private boolean isOrderCertain() {
            return holds.stream()
                            .allMatch(hold -> object.get(hold.acquisition()).isAnswered())
                    && clients.values().stream().allMatch(client -> client.firstLeftOut() == Interval.NEVER);
        }

        private boolean isCertain(Hold hold) {
            ClientHolds its = clients.get(hold.client());
            return its != null && its.isCertain(hold);
        }

        private boolean hasUnknownAcquisitionBefore(int place) {
            return object.stream()
                    .anyMatch(interval -> !interval.isAnswered()
                            && interval.invoked() < place
                            && interval.operation().f().equals("acquire"));
        }

        private Result illegal(List<Hold> conflict, int... others) {
            SortedSet<Integer> operations = new TreeSet<>();
            conflict.forEach(hold -> operations.addAll(hold.operations()));
            for (int other : others) {
                operations.add(other);
            }
            return new Result.Illegal(operations.stream().map(object::get).toList());
        }

        private Result schedule(HoldSchedule schedule) {
            for (int refused : refusedReleases) {
                schedule.putAnywhere(refused);
            }
            for (int refused : refusedAcquisitions) {
                if (!schedule.putWhereHeld(refused)) {
                    return isOrderCertain()
                                    && !hasUnknownAcquisitionBefore(
                                            object.get(refused).returned())
                            ? illegal(schedule.begunBefore(object.get(refused).returned()), refused)
                            : new Result.NotApplicable("an operation of unknown outcome may have held the lock");
                }
            }
            List<Interval> order = schedule.inOrder();
            int flaw = firstFlaw(model, order);
            return flaw == order.size() ? new Result.Legal(order) : flawed(order.get(flaw), schedule);
        }

        /** The result for an order that the model rejects: a fencing token is too low, or a lock was refused to its holder. */
        private Result flawed(Interval flaw, HoldSchedule schedule) {
            if (!model.isReadOnly(flaw.operation())) {
                List<Hold> conflict = schedule.highestFenceBefore(flaw);
                return overlap(conflict.get(0), conflict.get(conflict.size() - 1));
            }
            return new Result.NotApplicable(
                    "operation " + flaw.operation().index() + " was refused, but its client held the lock");
        }
    }

    /** The position of the first operation that is illegal after those before it; the size of the order if there is none. */
    private static <S> int firstFlaw(Model<S> model, List<Interval> order) {
        S state = model.initial();
        for (int i = 0; i < order.size(); i++) {
            S next = model.step(state, order.get(i).operation());
            if (next == null) {
                return i;
            }
            state = next;
        }
        return order.size();
    }

    /**
     * A schedule that keeps the lock held as long as possible: each hold ends as late as it and the next ones allow, and begins
     * as early as it and the one before allow. Refused operations are placed where the lock is held.
     */
    static final class HoldSchedule {

        /** An operation in its gap. Within a gap, operations are ordered by rank. */
        private record Step(int gap, int rank, int operation) {}

        /** The ranks of the operations of one hold in a gap that it shares with others. */
        private static final int BEGINS = 0;

        private static final int WITHIN = 1;
        private static final int ENDS = 2;
        private static final int RANKS = 3;

        private final List<Interval> object;
        private final List<Hold> holds;
        private final int[] begins;
        private final int[] ends;
        private final List<Step> steps = new ArrayList<>();

        /** @param holds in their order: each may begin by the time at which the one before may end */
        HoldSchedule(List<Interval> object, List<Hold> holds) {
            this.object = object;
            this.holds = holds;
            int size = holds.size();
            begins = new int[size];
            ends = new int[size];
            int latest = Hold.NEVER;
            for (int s = size - 1; s >= 0; s--) {
                ends[s] = Math.min(latest, holds.get(s).latestEnd());
                latest = Math.min(ends[s], holds.get(s).latestBegin());
            }
            for (int s = 0; s < size; s++) {
                begins[s] = Math.max(holds.get(s).earliestBegin(), s == 0 ? 0 : ends[s - 1]);
                put(s);
            }
        }

        private void put(int s) {
            Hold hold = holds.get(s);
            steps.add(new Step(begins[s], RANKS * s + BEGINS, hold.acquisition()));
            for (int operation : hold.operations()) {
                if (operation == hold.release() && hold.ends()) {
                    steps.add(new Step(ends[s], RANKS * s + ENDS, operation));
                } else if (operation != hold.acquisition()) {
                    steps.add(new Step(object.get(operation).returned(), RANKS * s + WITHIN, operation));
                }
            }
        }

        /** Places an operation that is legal whether the lock is held or not. */
        void putAnywhere(int operation) {
            steps.add(new Step(object.get(operation).invoked() + 1, -1, operation));
        }

        /** Places an operation where the lock is held; false if that is impossible. */
        boolean putWhereHeld(int operation) {
            int first = object.get(operation).invoked() + 1;
            int last = object.get(operation).returned();
            int s = lastBegun(first);
            if (s < 0 || ends[s] < first) {
                s++;
            }
            if (s == holds.size() || begins[s] > last) {
                return false;
            }
            steps.add(new Step(Math.max(first, begins[s]), RANKS * s + WITHIN, operation));
            return true;
        }

        /** The last hold that begins in or before this gap, or -1. */
        private int lastBegun(int gap) {
            return Bisection.first(holds.size(), i -> begins[i] > gap) - 1;
        }

        /** The holds up to the last one whose acquisition was invoked before a position. */
        List<Hold> begunBefore(int place) {
            int last = 0;
            for (int s = 0; s < holds.size(); s++) {
                last = object.get(holds.get(s).acquisition()).invoked() < place ? s + 1 : last;
            }
            return holds.subList(0, last);
        }

        /** The hold with the highest fencing token before this operation, and the hold of the operation itself. */
        List<Hold> highestFenceBefore(Interval operation) {
            Hold highest = holds.get(0);
            long fence = 0;
            for (Hold hold : holds) {
                if (hold.operations().stream().anyMatch(i -> object.get(i).equals(operation))) {
                    return List.of(highest, hold);
                }
                for (int i : hold.operations()) {
                    if (object.get(i).operation().output() instanceof Number given && given.longValue() > fence) {
                        fence = given.longValue();
                        highest = hold;
                    }
                }
            }
            throw new IllegalArgumentException(operation + " belongs to no hold");
        }

        /** All operations in the order of the schedule. */
        List<Interval> inOrder() {
            steps.sort(Comparator.comparingInt(Step::gap).thenComparingInt(Step::rank));
            return steps.stream().map(step -> object.get(step.operation())).toList();
        }
    }
}
