package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.model.LockModels.MutexModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Dependencies between the operations on a lock. An acquisition and the release that follows it depend on each other. Where
 * the pairs are not clear, since an outcome is unknown or the client acquired the lock twice, all operations of that client
 * depend on each other; if moreover the lock has no owner, those of all clients do. A refused operation depends on every
 * operation that may have held the lock before.
 */
final class LockDependencies implements Dependencies.Rule {
    private final Dependencies.ChangeDependencies earlier;

    /** For each operation, the operations that depend on each other with it. Refused operations have no group. */
    private final int[][] groups;

    LockDependencies(Model<?> model, List<Interval> object) {
        earlier = new Dependencies.ChangeDependencies(model, object);
        groups = new int[object.size()][];
        Map<String, BitSet> changesOfClient = new LinkedHashMap<>();
        for (int i : earlier.changes().stream().toArray()) {
            Operation operation = object.get(i).operation();
            changesOfClient
                    .computeIfAbsent(operation.client(), client -> new BitSet())
                    .set(i);
        }
        boolean isOneGroup = model instanceof MutexModel
                && !changesOfClient.values().stream().allMatch(changes -> areCriticalSections(changes, object));
        int[] all = earlier.changes().stream().toArray();
        for (BitSet some : changesOfClient.values()) {
            int[] changes = some.stream().toArray();
            if (isOneGroup) {
                joinAll(changes, all);
            } else if (areCriticalSections(some, object)) {
                joinPairs(changes);
            } else {
                joinAll(changes, changes);
            }
        }
    }

    /** Whether acquisitions and releases alternate, and an operation of unknown outcome is the last. */
    private static boolean areCriticalSections(BitSet changes, List<Interval> object) {
        boolean acquires = true;
        for (int i = changes.nextSetBit(0); i >= 0; i = changes.nextSetBit(i + 1)) {
            Interval change = object.get(i);
            if (change.operation().f().equals("acquire") != acquires
                    || (!change.isAnswered() && changes.nextSetBit(i + 1) >= 0)) {
                return false;
            }
            acquires = !acquires;
        }
        return true;
    }

    private void joinPairs(int[] changes) {
        for (int k = 0; k < changes.length; k += 2) {
            int[] pair = Arrays.copyOfRange(changes, k, Math.min(k + 2, changes.length));
            joinAll(pair, pair);
        }
    }

    private void joinAll(int[] changes, int[] all) {
        for (int i : changes) {
            groups[i] = all;
        }
    }

    @Override
    public boolean isMet(int i, BitSet some) {
        if (!earlier.changes().get(i)) {
            return earlier.isMet(i, some);
        }
        for (int needed : groups[i]) {
            if (!some.get(needed)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void addDependencies(int i, BitSet some) {
        if (earlier.changes().get(i)) {
            for (int needed : groups[i]) {
                some.set(needed);
            }
        } else {
            earlier.addDependencies(i, some);
        }
    }
}
