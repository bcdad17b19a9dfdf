package dev.orrery.scenarios.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Names that changed after a release. People see the current name, JSON keeps the released name so that scripts keep working, and both
 * names are accepted as input.
 */
public final class ReleasedNames {
    /** The names of checks. */
    public static final ReleasedNames CHECKS = new ReleasedNames(
            new Renaming("copies-last", "replicas-durable"),
            new Renaming("closed-lasts", "closed-data-durable"),
            new Renaming("fsynced-lasts", "fsynced-data-durable"),
            new Renaming("joint-ends", "joint-consensus-completes"));

    /** The kinds of coverage gaps. */
    public static final ReleasedNames GAPS = new ReleasedNames(
            new Renaming("cut links", "partitions"),
            new Renaming("bad links", "degraded network"),
            new Renaming("faults of clients", "client faults"),
            new Renaming("late messages", "delayed messages"),
            new Renaming("faults of roles", "faults targeting roles"),
            new Renaming("faults at events", "faults triggered by events"),
            new Renaming("pairs of options", "option pairs"));

    /** The units and curve names of a system's charts. */
    public static final ReleasedNames EXHIBITS = new ReleasedNames(
            new Renaming("copies of keys", "key replicas"),
            new Renaming("too few copies", "too few replicas"),
            new Renaming("no copy", "no replica"));

    /** The failure modes of an assessment. */
    public static final ReleasedNames FAILURE_MODES = new ReleasedNames(
            new Renaming("as it is", "baseline"),
            new Renaming("the leader is cut off", "the leader is partitioned"),
            new Renaming("a server is cut off", "a server is partitioned"));

    /** The topics of the bundled scenarios. */
    public static final ReleasedNames TOPICS = new ReleasedNames(
            new Renaming("A primary with copies", "Primary-replica replication"),
            new Renaming("Incidents of others", "Real-world outages"),
            new Renaming("Load, and the capacity of servers", "Load and server capacity"),
            new Renaming("What goes wrong without an option of Raft", "What goes wrong without a Raft option"),
            new Renaming(
                    "Questions about a cluster, each with limits and an option that helps",
                    "Questions about a cluster, each with thresholds and an option that helps"));

    private record Renaming(String released, String current) {}

    private final List<Renaming> renamings;

    private ReleasedNames(Renaming... renamings) {
        this.renamings = List.of(renamings);
    }

    /** Returns the current name for a released name. Returns any other name unchanged. */
    public String current(String name) {
        for (Renaming renaming : renamings) {
            if (renaming.released().equals(name)) {
                return renaming.current();
            }
        }
        return name;
    }

    /** Returns the released name for a current name. Returns any other name unchanged. */
    public String released(String name) {
        for (Renaming renaming : renamings) {
            if (renaming.current().equals(name)) {
                return renaming.released();
            }
        }
        return name;
    }

    /** Returns a codec that writes the released name and reads it as the current name. */
    public Codec<String> codec() {
        return Codec.TEXT.as(this::released, this::current);
    }

    /** Returns a codec for an object whose keys are these names. */
    public <V> Codec<Map<String, V>> keysOf(Codec<V> value) {
        return Codec.map(value).as(map -> renamed(map, this::released), map -> renamed(map, this::current));
    }

    private static <V> Map<String, V> renamed(Map<String, V> map, UnaryOperator<String> name) {
        Map<String, V> renamed = new LinkedHashMap<>();
        map.forEach((key, value) -> renamed.put(name.apply(key), value));
        return renamed;
    }
}
