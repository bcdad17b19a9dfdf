package dev.orrery.algorithms.hashing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A preference list under construction. The algorithm adds members in its order of preference; duplicates are ignored. */
final class PreferenceList {
    /** The number of members up to which a linear search is faster than a set. */
    private static final int FEW = 16;

    final Members members;
    private final int count;
    private final boolean acrossZones;
    private final List<Member> first;
    /** The members whose zone was already in the list. */
    private final List<Member> others = new ArrayList<>(0);

    private int[] visited = new int[FEW];
    private int visitedCount;
    private @Nullable BitSet manyVisited;

    PreferenceList(Members members, int count, boolean acrossZones) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of replicas must be at least 1, not " + count);
        }
        this.members = members;
        this.count = Math.min(count, members.size());
        this.acrossZones = acrossZones && members.zones() > 1;
        this.first = new ArrayList<>(this.count);
    }

    /** Returns how many distinct members the list may need to see. */
    int maxCandidates() {
        return acrossZones ? members.size() : count;
    }

    /** Adds the next member, and returns whether more are needed. */
    boolean add(int index) {
        if (visit(index)) {
            Member member = members.get(index);
            (acrossZones && hasZone(member.zone()) ? others : first).add(member);
        }
        boolean zonesDone = !acrossZones || first.size() == members.zones();
        boolean enough = first.size() == count || (zonesDone && first.size() + others.size() >= count);
        return !enough && visitedCount < members.size();
    }

    List<Member> list() {
        for (int i = 0; first.size() < count && i < others.size(); i++) {
            first.add(others.get(i));
        }
        return first;
    }

    private boolean hasZone(String zone) {
        for (Member member : first) {
            if (member.zone().equals(zone)) {
                return true;
            }
        }
        return false;
    }

    /** Marks a member as visited, and returns whether it is new. */
    private boolean visit(int index) {
        if (manyVisited != null) {
            boolean fresh = !manyVisited.get(index);
            manyVisited.set(index);
            visitedCount += fresh ? 1 : 0;
            return fresh;
        }
        for (int i = 0; i < visitedCount; i++) {
            if (visited[i] == index) {
                return false;
            }
        }
        visited[visitedCount++] = index;
        if (visitedCount == FEW) {
            manyVisited = new BitSet(members.size());
            Arrays.stream(visited).forEach(manyVisited::set);
        }
        return true;
    }
}
