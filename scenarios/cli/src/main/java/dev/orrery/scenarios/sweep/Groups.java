package dev.orrery.scenarios.sweep;

import dev.orrery.reports.sharing.Redaction;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.sim.random.Mix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs grouped by signature. At most {@value #MAX_GROUPS} groups are kept, those with the smallest hashes of their
 * signatures; all other runs are only counted. So the memory is bounded even if each message is different, and the groups
 * do not depend on the order of the runs.
 */
final class Groups {
    /** The maximum number of groups that are kept. */
    static final int MAX_GROUPS = 256;

    private final TreeMap<Key, Group> groups =
            new TreeMap<>(Comparator.comparingLong(Key::hash).thenComparing(Key::signature));
    private long runs;

    /** The smallest seeds of all runs, whatever their group. */
    final FirstSeeds seeds = new FirstSeeds();

    private record Key(long hash, Signature signature) {
        static Key of(Signature signature) {
            return new Key(Mix.hash(signature.toString()), signature);
        }
    }

    /** Adds one or more runs of one signature. */
    void add(Group group) {
        runs += group.count();
        merge(group);
    }

    private void merge(Group group) {
        groups.merge(Key.of(group.signature()), group, Group::with);
        if (groups.size() > MAX_GROUPS) {
            groups.pollLastEntry();
        }
    }

    /** Adds all runs of other groups. */
    void add(Groups others) {
        runs += others.runs;
        seeds.addAll(others.seeds.list());
        others.groups.values().forEach(this::merge);
    }

    /** Adds a number of runs whose signatures were not kept. */
    void addOthers(long count) {
        runs += count;
    }

    /** Hides private values in the messages. */
    void redact(Redaction redaction) {
        groups.replaceAll((key, old) -> new Group(
                old.signature(),
                old.count(),
                old.seeds(),
                redaction.inMessage(old.message()),
                old.shortest(),
                old.events()));
    }

    /** Returns the number of runs. */
    long runs() {
        return runs;
    }

    /** Returns the number of runs whose signatures are not kept. */
    long others() {
        return runs - groups.values().stream().mapToLong(Group::count).sum();
    }

    /** Returns the groups, the largest first; of equally large ones that with the smaller seed first. */
    List<Group> list() {
        return groups.values().stream()
                .sorted(Comparator.comparingLong(Group::count)
                        .reversed()
                        .thenComparing(Group::smallest, Long::compareUnsigned)
                        .thenComparing(Group::signature))
                .toList();
    }

    /** The smallest seeds of a set, in bounded memory. */
    static final class FirstSeeds {
        /** The maximum number of seeds that are kept. */
        static final int MAX_SEEDS = 1_000;

        private final TreeSet<Long> seeds = new TreeSet<>(Long::compareUnsigned);

        void add(long seed) {
            seeds.add(seed);
            if (seeds.size() > MAX_SEEDS) {
                seeds.pollLast();
            }
        }

        void addAll(Collection<Long> others) {
            others.forEach(this::add);
        }

        /** Returns the seeds in ascending order. */
        List<Long> list() {
            return new ArrayList<>(seeds);
        }
    }
}
