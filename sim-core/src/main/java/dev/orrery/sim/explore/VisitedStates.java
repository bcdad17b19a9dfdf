package dev.orrery.sim.explore;

import dev.orrery.sim.collection.IntList;
import dev.orrery.sim.collection.LongIntMap;

/** The visited states, by hash, each with the transition that led to it first. Takes some 30 bytes for each state. */
final class VisitedStates {
    private static final int NO_PARENT = -1;

    private final LongIntMap numbers = new LongIntMap();
    /**
     * By number: the state before. A state that is found again on a shorter path gets a new number; its old number keeps the old
     * path.
     */
    private final IntList parents = new IntList();

    private final IntList transitions = new IntList();
    private final IntList depths = new IntList();

    /** Returns the number of a visited state, or {@link LongIntMap#NONE}. */
    int get(long hash) {
        return numbers.get(hash);
    }

    /** Adds a state that was not found before, or only on a longer path. Returns its new number. */
    int add(long hash, int parent, int transition, int depth) {
        int number = parents.size();
        numbers.put(hash, number);
        parents.add(parent);
        transitions.add(transition);
        depths.add(depth);
        return number;
    }

    /** Returns the length of the path to a state, in steps. */
    int depth(int number) {
        return depths.get(number);
    }

    /** Returns the number of different states. */
    int size() {
        return numbers.size();
    }

    /** Returns the transitions on the path to a state, in order. */
    int[] path(int number) {
        IntList backwards = new IntList();
        for (int at = number; parents.get(at) != NO_PARENT; at = parents.get(at)) {
            backwards.add(transitions.get(at));
        }
        int[] path = new int[backwards.size()];
        for (int i = 0; i < path.length; i++) {
            path[i] = backwards.get(path.length - 1 - i);
        }
        return path;
    }
}
