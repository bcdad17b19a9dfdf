package dev.orrery.sim.check.unambiguous;

import dev.orrery.sim.collection.IntArrays;
import java.util.Arrays;

/**
 * Orders groups of operations so that each group stays together and real time is respected.
 *
 * <p>Only the zone of a group matters: its first return r and its last invocation i. A group must precede another one if its r
 * comes before the other's i. A zone is <em>forward</em> if r comes before i: then one operation of the group returned before
 * another began, and the time between them belongs to the group alone. Otherwise it is <em>backward</em>, and the whole group
 * may take effect at one point between i and r. An order exists if and only if no two forward zones overlap and no backward zone
 * lies inside a forward one (Gibbons and Korach, Testing shared memories, SIAM J. Comput. 1997, §4.1). Sorting the zones by the
 * lesser of r and i then gives one.
 */
final class Zones {
    private static final int NONE = -1;

    private final int[] firstReturn;
    private final int[] lastInvocation;
    private int one = NONE;
    private int other = NONE;

    /** Creates a number of empty groups, numbered from 0. */
    Zones(int groups) {
        firstReturn = IntArrays.filled(groups, Integer.MAX_VALUE);
        lastInvocation = IntArrays.filled(groups, -1);
    }

    /** Adds an operation to a group; the positions are those of an {@link dev.orrery.sim.history.Interval}, or -1. */
    void add(int group, int invoked, int returned) {
        firstReturn[group] = Math.min(firstReturn[group], returned);
        lastInvocation[group] = Math.max(lastInvocation[group], invoked);
    }

    int firstReturn(int group) {
        return firstReturn[group];
    }

    int lastInvocation(int group) {
        return lastInvocation[group];
    }

    /** An order of these groups, by number. It is valid only if they are not {@link #areInConflict in conflict}. */
    int[] order(int[] groups) {
        long[] byBegin = new long[groups.length];
        for (int i = 0; i < groups.length; i++) {
            long begin = Math.min(firstReturn[groups[i]], lastInvocation[groups[i]]);
            byBegin[i] = ((begin + 1) << Integer.SIZE) + groups[i];
        }
        Arrays.sort(byBegin);
        int[] order = new int[groups.length];
        int lastForward = NONE;
        for (int i = 0; i < order.length; i++) {
            int group = (int) byBegin[i];
            order[i] = group;
            if (lastForward != NONE && firstReturn[group] < lastInvocation[lastForward]) {
                one = lastForward;
                other = group;
                return order;
            }
            if (firstReturn[group] < lastInvocation[group]) {
                lastForward = group;
            }
        }
        return order;
    }

    /** Whether two groups were found that must each precede the other. */
    boolean areInConflict() {
        return one != NONE;
    }

    /** One of the groups in conflict. */
    int one() {
        return one;
    }

    /** The other one. */
    int other() {
        return other;
    }
}
