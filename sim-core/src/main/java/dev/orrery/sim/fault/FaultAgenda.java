package dev.orrery.sim.fault;

import dev.orrery.sim.Simulation;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * The planned actions of faults. Of the actions at one instant, those of active faults come first, in the order of their numbers, then
 * new faults, and then the heal. So the order does not depend on the time of planning, and an executed plan has the same order when it
 * runs again.
 */
final class FaultAgenda {
    private static final int CONTINUING = 0;
    private static final int BEGINNING = 1;
    private static final int HEALING = 2;

    private final Simulation simulation;
    private final PriorityQueue<Entry> entries = new PriorityQueue<>(Comparator.comparingLong(Entry::at)
            .thenComparingInt(Entry::phase)
            .thenComparingInt(Entry::fault)
            .thenComparingLong(Entry::planned));
    private long planned;

    FaultAgenda(Simulation simulation) {
        this.simulation = simulation;
    }

    private record Entry(long at, int phase, int fault, long planned, Runnable action) {}

    /** Plans a later step, or the end, of an active fault. */
    void continueFault(int fault, long at, Runnable action) {
        plan(at, CONTINUING, fault, action);
    }

    /** Plans the beginning of a fault. */
    void begin(long at, Runnable action) {
        plan(at, BEGINNING, 0, action);
    }

    /** Plans the heal. */
    void heal(long at, Runnable action) {
        plan(at, HEALING, 0, action);
    }

    private void plan(long at, int phase, int fault, Runnable action) {
        entries.add(new Entry(at, phase, fault, planned++, simulation.keepingCause(action)));
        simulation.at(at, this::runDueActions);
    }

    private void runDueActions() {
        for (Entry next = entries.peek(); next != null && next.at <= simulation.now(); next = entries.peek()) {
            entries.remove();
            next.action.run();
        }
    }
}
