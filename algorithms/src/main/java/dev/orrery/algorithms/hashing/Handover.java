package dev.orrery.algorithms.hashing;

import java.util.List;

/**
 * An arc whose keys move when the membership changes.
 *
 * @param before the previous replicas, in order of preference
 * @param after the new replicas, in order of preference
 */
public record Handover(Arc arc, List<Member> before, List<Member> after) {

    /** Whether two lists name the same members in the same order; weights and zones do not matter. */
    static boolean sameNames(List<Member> one, List<Member> other) {
        boolean same = one.size() == other.size();
        for (int i = 0; same && i < one.size(); i++) {
            same = one.get(i).name().equals(other.get(i).name());
        }
        return same;
    }
}
