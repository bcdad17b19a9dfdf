package dev.orrery.sim.check.unambiguous;

import static dev.orrery.sim.check.unambiguous.RegisterClusters.INITIAL;
import static dev.orrery.sim.check.unambiguous.RegisterClusters.NONE;

import dev.orrery.sim.check.unambiguous.FastPath.Result;
import dev.orrery.sim.collection.IntArrays;
import dev.orrery.sim.history.Interval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Orders the {@link RegisterClusters} of a register. A chain is a cluster whose value was written, or is the initial one,
 * followed by the clusters that compare-and-sets derived from it. It stays together in every legal order.
 */
final class RegisterChains {
    private final List<Interval> object;
    private final RegisterClusters clusters;
    private final boolean[] occurred;

    /** For each value, the value that a compare-and-set replaced it with, or NONE. */
    private final int[] successors;

    /** For each value, the read that returned first and the read that was invoked last, or NONE. */
    private final int[] firstReader;

    private final int[] lastReader;
    private final Zones zones;

    RegisterChains(List<Interval> object, RegisterClusters clusters) {
        this.object = object;
        this.clusters = clusters;
        occurred = clusters.occurred(object);
        successors = IntArrays.filled(clusters.size(), NONE);
        firstReader = IntArrays.filled(clusters.size(), NONE);
        lastReader = IntArrays.filled(clusters.size(), NONE);
        zones = new Zones(clusters.size());
        for (int i = 0; i < object.size(); i++) {
            int value = clusters.value(i);
            if (value != NONE && !clusters.isWriter(i)) {
                lastReader[value] = i;
                firstReader[value] = firstToReturn(firstReader[value], i);
            }
        }
    }

    Result decide() {
        List<Interval> conflict = conflictOfValues();
        if (conflict != null) {
            return new Result.Illegal(conflict);
        }
        int[] heads = new int[clusters.size()];
        int chains = 0;
        int linked = 0;
        for (int value = 0; value < clusters.size(); value++) {
            if (occurred[value] && clusters.source(value) == NONE) {
                heads[chains++] = value;
                conflict = conflictInChain(value);
                if (conflict != null) {
                    return new Result.Illegal(conflict);
                }
                for (int at = value; at != NONE; at = successors[at]) {
                    linked++;
                }
            }
        }
        conflict = linked == count(occurred) ? null : cycle();
        if (conflict != null) {
            return new Result.Illegal(conflict);
        }
        int[] order = zones.order(Arrays.copyOf(heads, chains));
        return zones.areInConflict()
                ? new Result.Illegal(conflictOfChains(zones.one(), zones.other()))
                : new Result.Legal(inOrder(order));
    }

    /** Finds a value that was never written, or two compare-and-sets that both replaced the same value. */
    private @Nullable List<Interval> conflictOfValues() {
        for (int i = 0; i < object.size(); i++) {
            int value = clusters.value(i);
            if (value == NONE || !occurred[value]) {
                continue;
            }
            int source = clusters.isWriter(i) ? clusters.source(value) : value;
            if (source == NONE) {
                continue;
            }
            if (source != INITIAL && clusters.writer(source) == NONE) {
                return List.of(object.get(i));
            }
            if (clusters.isWriter(i)) {
                if (successors[source] != NONE) {
                    SortedSet<Integer> two = ancestry(source);
                    two.add(i);
                    two.add(clusters.writer(successors[source]));
                    return intervals(two);
                }
                successors[source] = value;
            }
        }
        return null;
    }

    /** Records the zone of a chain; returns two operations whose order in the chain contradicts real time, or null. */
    private @Nullable List<Interval> conflictInChain(int head) {
        int latest = NONE;
        if (head == INITIAL) {
            zones.add(head, -1, -1);
        }
        for (int value = head; value != NONE; value = successors[value]) {
            int writer = clusters.writer(value);
            int first = firstReader[value];
            int last = lastReader[value];
            if (writer != NONE) {
                if (isOver(writer, latest)) {
                    return conflictOf(writer, latest);
                }
                latest = lastToBegin(latest, writer);
                zones.add(head, object.get(writer).invoked(), object.get(writer).returned());
            }
            if (first != NONE) {
                if (isOver(first, latest)) {
                    return conflictOf(first, latest);
                }
                latest = lastToBegin(latest, last);
                zones.add(head, object.get(last).invoked(), object.get(first).returned());
            }
        }
        return null;
    }

    /** Whether one operation returned before the other was invoked. */
    private boolean isOver(int one, int other) {
        return other != NONE && object.get(one).precedes(object.get(other));
    }

    private int lastToBegin(int one, int other) {
        return one == NONE || object.get(one).invoked() < object.get(other).invoked() ? other : one;
    }

    private int firstToReturn(int one, int other) {
        return one == NONE || object.get(one).returned() > object.get(other).returned() ? other : one;
    }

    /** Finds a cycle of compare-and-sets, each of which expects the value that the one before it wrote. */
    private List<Interval> cycle() {
        boolean[] inChain = new boolean[clusters.size()];
        for (int value = 0; value < clusters.size(); value++) {
            if (clusters.source(value) == NONE) {
                for (int at = value; at != NONE; at = successors[at]) {
                    inChain[at] = true;
                }
            }
        }
        int value = 0;
        while (inChain[value] || !occurred[value]) {
            value++;
        }
        return intervals(ancestry(value));
    }

    private List<Interval> conflictOf(int one, int other) {
        SortedSet<Integer> conflict = ancestry(clusters.value(one));
        conflict.addAll(ancestry(clusters.value(other)));
        conflict.add(one);
        conflict.add(other);
        return intervals(conflict);
    }

    private List<Interval> conflictOfChains(int one, int other) {
        SortedSet<Integer> conflict = new TreeSet<>();
        addExtremes(one, conflict);
        addExtremes(other, conflict);
        return intervals(conflict);
    }

    private void addExtremes(int head, SortedSet<Integer> conflict) {
        for (int value = head; value != NONE; value = successors[value]) {
            for (int i : new int[] {clusters.writer(value), firstReader[value], lastReader[value]}) {
                if (i != NONE
                        && (object.get(i).returned() == zones.firstReturn(head)
                                || object.get(i).invoked() == zones.lastInvocation(head))) {
                    conflict.addAll(ancestry(value));
                    conflict.add(i);
                }
            }
        }
    }

    /** The writer of a value, the writer of the value that this one expected, and so on. */
    private SortedSet<Integer> ancestry(int value) {
        SortedSet<Integer> writers = new TreeSet<>();
        for (int at = value; at != NONE && clusters.writer(at) != NONE; at = clusters.source(at)) {
            if (!writers.add(clusters.writer(at))) {
                break;
            }
        }
        return writers;
    }

    private List<Interval> intervals(SortedSet<Integer> operations) {
        return operations.stream().map(object::get).toList();
    }

    private List<Interval> inOrder(int[] heads) {
        int[] begin = new int[clusters.size() + 1];
        for (int i = 0; i < object.size(); i++) {
            if (isRead(i)) {
                begin[clusters.value(i) + 1]++;
            }
        }
        for (int value = 0; value < clusters.size(); value++) {
            begin[value + 1] += begin[value];
        }
        int[] readers = new int[begin[clusters.size()]];
        int[] free = begin.clone();
        for (int i = 0; i < object.size(); i++) {
            if (isRead(i)) {
                readers[free[clusters.value(i)]++] = i;
            }
        }
        List<Interval> order = new ArrayList<>(object.size());
        for (int head : heads) {
            for (int value = head; value != NONE; value = successors[value]) {
                if (clusters.writer(value) != NONE) {
                    order.add(object.get(clusters.writer(value)));
                }
                for (int at = begin[value]; at < begin[value + 1]; at++) {
                    order.add(object.get(readers[at]));
                }
            }
        }
        return order;
    }

    private boolean isRead(int i) {
        return clusters.value(i) != NONE && !clusters.isWriter(i);
    }

    private static int count(boolean[] flags) {
        int count = 0;
        for (boolean flag : flags) {
            count += flag ? 1 : 0;
        }
        return count;
    }
}
