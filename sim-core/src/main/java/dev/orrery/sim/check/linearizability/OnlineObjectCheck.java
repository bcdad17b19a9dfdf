package dev.orrery.sim.check.linearizability;

import dev.orrery.sim.check.linearizability.Search.Checkpoint;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks the operations on one object while the history is being written. See {@link OnlineCheck} for the method. */
final class OnlineObjectCheck<S> {
    /** The number of retained operations at which the object is left to the check at the end. */
    private static final int GIVE_UP_AT = 4096;

    /** The budget of one search, in steps and bytes. */
    private static final long STEPS = 200_000;

    private static final long BYTES = 16L << 20;

    /** The budget for dropping an operation, in steps. Each change of unknown outcome can double the number of possible ends. */
    private static final long STEPS_TO_DROP = 300;

    /** A retained operation with the positions of its events, and its place in the current order. */
    private static final class Retained<S> {
        final int invoked;
        boolean isReadOnly;
        Operation operation;
        int returned = Interval.NEVER;

        /** The index of the first of the {@link OnlineObjectCheck#recentStates} in which it may have taken effect. */
        int firstRecentState;

        /** The states before and after it in the current order; null if it is not in it. */
        @Nullable
        S before;

        @Nullable
        S after;

        Retained(int invoked, Operation operation, boolean isReadOnly) {
            this.invoked = invoked;
            this.operation = operation;
            this.isReadOnly = isReadOnly;
        }

        /** Whether it may have changed the state, or still may, but has not been answered. */
        boolean isUnknownChange() {
            return !isReadOnly && operation.outcome() != Outcome.OK;
        }

        boolean mayComeNext() {
            return before == null && operation.outcome() != Outcome.OK;
        }
    }

    private final Model<S> model;

    private final int maxRetained;

    /** The state after the dropped operations; null if several are possible. */
    private @Nullable S beginning;

    /** The possible states after the dropped operations otherwise, each with the unanswered operations included there. */
    private List<Checkpoint<S>> beginnings = List.of();

    /** The unanswered operations from before the last drop, then all later ones, in the order of invocation. */
    private List<Retained<S>> retained = new ArrayList<>();

    /** The retained operations that were not answered: pending, or of unknown outcome. */
    private final List<Retained<S>> unanswered = new ArrayList<>();

    /** The retained change that was answered last, and the position of the answer before it. */
    private @Nullable Retained<S> latestChange;

    private int changedBefore;

    /** The latest invocation of an answered read that determines the whole state. */
    private int lastFullRead = -1;

    /** The state after the current order, which explains all answers so far; null if the order exists but is not known. */
    private @Nullable S currentState;

    /** The states through which that order has passed since the last drop or search, in which a late read may have taken effect. */
    private final List<S> recentStates = new ArrayList<>();

    private int places;
    private int pending;
    private boolean violated;
    private boolean gaveUp;

    /** @param maxRetained the number of operations from which on they are dropped at the next moment without a pending one */
    OnlineObjectCheck(Model<S> model, int maxRetained) {
        this.model = model;
        this.maxRetained = maxRetained;
        moveTo(model.initial());
        beginning = currentState;
    }

    boolean isViolated() {
        return violated;
    }

    void invoked(Operation operation) {
        if (!gaveUp) {
            Retained<S> invoked = new Retained<>(places++, operation, model.isReadOnly(operation));
            invoked.firstRecentState = recentStates.size() - 1;
            retained.add(invoked);
            unanswered.add(invoked);
            pending++;
        }
    }

    void completed(Operation operation) {
        Retained<S> completed = unanswered(operation.index());
        if (completed == null) {
            return;
        }
        pending--;
        completed.operation = operation;
        switch (operation.outcome()) {
            case OK -> {
                completed.returned = places++;
                unanswered.remove(completed);
                completed.isReadOnly = completed.isReadOnly || model.isReadOnly(operation);
                if (!completed.isReadOnly) {
                    changedBefore = latestChange == null ? -1 : latestChange.returned;
                    latestChange = completed;
                } else if (model.determinesState(operation)) {
                    lastFullRead = Math.max(lastFullRead, completed.invoked);
                }
                if (!extendOrder(completed)) {
                    search();
                }
            }
            case FAIL -> {
                unanswered.remove(completed);
                retained.remove(completed);
                if (completed.before != null) {
                    search();
                }
            }
            case INFO, OPEN -> {}
        }
        if (retained.size() >= GIVE_UP_AT) {
            giveUp();
        } else if (!violated && pending == 0) {
            if (isEndCertain()) {
                dropAll();
            } else if (currentState == null || retained.size() >= maxRetained) {
                dropAnswered();
            }
        }
    }

    private @Nullable Retained<S> unanswered(int index) {
        for (int i = unanswered.size() - 1; i >= 0; i--) {
            if (unanswered.get(i).operation.index() == index) {
                return unanswered.get(i);
            }
        }
        return null;
    }

    /** Extends the current order by an answered operation, perhaps with an unanswered one before it; false if it cannot. */
    private boolean extendOrder(Retained<S> answered) {
        if (currentState == null) {
            return false;
        }
        if (answered.before != null) {
            return answered.after != null && answered.after.equals(model.step(answered.before, answered.operation));
        }
        S next = model.step(currentState, answered.operation);
        if (next != null) {
            answered.before = currentState;
            moveTo(next);
            return true;
        }
        if (answered.isReadOnly) {
            for (int i = recentStates.size() - 2; i >= answered.firstRecentState; i--) {
                if (model.step(recentStates.get(i), answered.operation) != null) {
                    answered.before = recentStates.get(i);
                    return true;
                }
            }
        }
        for (Retained<S> other : unanswered) {
            S between = other.mayComeNext() ? model.step(currentState, other.operation) : null;
            next = between == null ? null : model.step(between, answered.operation);
            if (between != null && next != null) {
                other.before = currentState;
                other.after = between;
                answered.before = between;
                moveTo(between);
                moveTo(next);
                return true;
            }
        }
        return false;
    }

    /** Searches for another order that explains all answers so far. */
    private void search() {
        currentState = null;
        InternedModel<S> internedModel = new InternedModel<>(model);
        List<Interval> intervals = intervals();
        Search<S> search = new Search<>(new Timeline(intervals, internedModel), internedModel, beginnings(), false);
        search.advance(STEPS, BYTES);
        violated = search.verdict() == Search.Verdict.NOT_LINEARIZABLE;
        switch (search.verdict()) {
            case LINEARIZABLE -> adopt(search.beginning(), search.order());
            case NOT_LINEARIZABLE -> {}
            case UNDECIDED -> giveUp();
        }
    }

    /** Replaces the current order. */
    private void adopt(Checkpoint<S> beginning, List<Interval> order) {
        int unknown = 0;
        for (Retained<S> each : retained) {
            each.before = each.isUnknownChange() && beginning.included().get(unknown++) ? beginning.state() : null;
            each.after = null;
        }
        S state = beginning.state();
        for (Interval interval : order) {
            Retained<S> next = invokedAt(interval.invoked());
            next.before = state;
            state = Objects.requireNonNull(model.step(state, interval.operation()));
            next.after = state;
        }
        startFrom(state);
    }

    private Retained<S> invokedAt(int place) {
        int later = Bisection.first(retained.size(), i -> retained.get(i).invoked > place);
        return retained.get(Math.max(0, later - 1));
    }

    private void moveTo(S next) {
        if (!next.equals(currentState)) {
            currentState = next;
            recentStates.add(next);
        }
    }

    /** Restarts the recent states, so that pending operations can only take effect in this state or a later one. */
    private void startFrom(S state) {
        recentStates.clear();
        currentState = state;
        recentStates.add(state);
        for (int i = 0; i < unanswered.size(); i++) {
            unanswered.get(i).firstRecentState = 0;
        }
    }

    /** Drops the answered operations and keeps the states in which they may have left the object. */
    private void dropAnswered() {
        List<Checkpoint<S>> ends = allEnds();
        if (ends == null) {
            giveUp();
            return;
        }
        beginnings = ends;
        beginning = null;
        List<Retained<S>> unknown = new ArrayList<>();
        places = 0;
        for (Retained<S> each : retained) {
            if (each.isUnknownChange()) {
                Retained<S> kept = new Retained<>(places++, each.operation, false);
                kept.before = each.before;
                unknown.add(kept);
            }
        }
        retained = unknown;
        unanswered.clear();
        unanswered.addAll(unknown);
        latestChange = null;
        lastFullRead = -1;
        if (currentState != null) {
            startFrom(currentState);
        } else {
            Checkpoint<S> first = beginnings.get(0);
            startFrom(first.state());
            int u = 0;
            for (Retained<S> each : retained) {
                each.before = first.included().get(u++) ? first.state() : null;
            }
        }
    }

    private @Nullable List<Checkpoint<S>> allEnds() {
        InternedModel<S> internedModel = new InternedModel<>(model);
        return new Search<>(new Timeline(intervals(), internedModel), internedModel, beginnings(), true)
                .ends(STEPS_TO_DROP * Math.max(retained.size(), OnlineCheck.MAX_RETAINED));
    }

    /**
     * Whether all legal orders obviously end in the same state: nothing was changed, or the last change overwrites the state and
     * began after all others had returned, or a later read determines the whole state.
     */
    private boolean isEndCertain() {
        Retained<S> last = latestChange;
        boolean isKnown = currentState != null && (last == null ? beginning != null : lastFullRead > last.returned);
        if (!isKnown && (last == null || last.invoked < changedBefore)) {
            return false;
        }
        for (Retained<S> each : unanswered) {
            if (each.isUnknownChange()) {
                return false;
            }
        }
        return isKnown || (last != null && model.overwrites(last.operation));
    }

    /** Drops all operations and keeps that state. */
    private void dropAll() {
        S end = currentState;
        if (end == null) {
            Operation last = Objects.requireNonNull(latestChange).operation;
            end = Objects.requireNonNull(model.step(model.initial(), last));
        }
        beginning = end;
        retained.clear();
        unanswered.clear();
        latestChange = null;
        lastFullRead = -1;
        places = 0;
        startFrom(end);
    }

    private List<Checkpoint<S>> beginnings() {
        return beginning == null ? beginnings : List.of(new Checkpoint<>(beginning, new BitSet()));
    }

    private List<Interval> intervals() {
        List<Interval> intervals = new ArrayList<>(retained.size());
        for (Retained<S> each : retained) {
            intervals.add(new Interval(each.operation, each.invoked, each.returned));
        }
        return intervals;
    }

    private void giveUp() {
        gaveUp = true;
        currentState = null;
        retained.clear();
        unanswered.clear();
        latestChange = null;
        lastFullRead = -1;
    }
}
