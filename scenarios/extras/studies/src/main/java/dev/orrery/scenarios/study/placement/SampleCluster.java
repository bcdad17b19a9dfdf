package dev.orrery.scenarios.study.placement;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Creates members and keys for studies, and locates the keys. */
final class SampleCluster {
    private SampleCluster() {}

    /** Returns members of weight 1, whose names are in the order of their numbers from 0. */
    static Members of(int count) {
        return of(count, "n");
    }

    /** Returns members with another prefix of their names, and therefore another placement of keys. */
    static Members of(int count, String prefix) {
        List<Member> members = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            members.add(new Member(name(prefix, i)));
        }
        return Members.of(0, members);
    }

    /** Returns the name of the member with a number. */
    static String name(String prefix, int number) {
        return String.format(Locale.ROOT, "%s%06d", prefix, number);
    }

    /** Returns random hashes of keys. */
    static long[] keys(long randomKey, int count) {
        RandomStream random = new RandomStream(randomKey);
        long[] keys = new long[count];
        for (int i = 0; i < count; i++) {
            keys[i] = random.next();
        }
        return keys;
    }

    /** Returns the name of the member of each key. */
    static String[] owners(Placement placement, long... keys) {
        int[] places = placement.locateAll(keys);
        String[] owners = new String[places.length];
        for (int i = 0; i < places.length; i++) {
            owners[i] = placement.members().get(places[i]).name();
        }
        return owners;
    }
}
