package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.RedisSlots;
import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the output of Redis's {@code CLUSTER NODES}, which is also the format of {@code nodes.conf}. */
final class ClusterNodes {
    private static final Pattern NODE = Pattern.compile("\\p{XDigit}{40}\\s+\\S*:\\d+\\S*\\s+\\S.*");

    /** The last line of nodes.conf, a copied prompt, and redis-cli's warning about a password. */
    private static final Pattern OTHER = Pattern.compile("(?i)vars .*|.*\\bcluster nodes|Warning: .*");

    private static final int FIRST_SLOT_FIELD = 8;

    private final NodeGroup group = new NodeGroup(Algorithm.REDIS, "Redis CLUSTER NODES", "");
    private final List<Member> masters = new ArrayList<>();
    private final String[] owners = new String[RedisSlots.SLOTS];
    private final Map<String, String> mastersById = new TreeMap<>();
    private final Map<String, String> masterIds = new TreeMap<>();
    private int replicas;
    private int absent;
    private int migrating;

    private ClusterNodes() {}

    static boolean matches(List<Line> lines) {
        return lines.stream().anyMatch(line -> NODE.matcher(line.text()).matches());
    }

    static NodeGroup read(List<Line> lines) {
        ClusterNodes cluster = new ClusterNodes();
        lines.stream().filter(line -> !OTHER.matcher(line.text()).matches()).forEach(cluster::node);
        return cluster.finish();
    }

    private void node(Line line) {
        List<String> words = line.words();
        if (!NODE.matcher(line.text()).matches() || words.size() < FIRST_SLOT_FIELD) {
            throw line.error(
                    "this is not a complete line of CLUSTER NODES: save the output of 'redis-cli cluster nodes' again");
        }
        String name = words.get(1).replaceFirst("[@,].*", "");
        List<String> flags = List.of(words.get(2).split(",", -1));
        List<String> ranges = words.subList(FIRST_SLOT_FIELD, words.size());
        boolean failed = flags.contains("fail") || flags.contains("fail?") || flags.contains("noaddr");
        if (flags.contains("slave") || flags.contains("replica")) {
            replicas++;
            if (!failed) {
                masterIds.put(name, words.get(3));
            }
        } else if (ranges.isEmpty() && (failed || !flags.contains("master"))) {
            absent++;
        } else {
            group.claim(line, name);
            mastersById.put(words.get(0), name);
            // redis-cli lists the node that it connects to first, which decides ties when it rebalances.
            masters.add(flags.contains("myself") ? 0 : masters.size(), new Member(name));
            ranges.forEach(range -> assign(line, range, name));
            if (failed) {
                group.failedMasters.add(name);
                group.warn(name + " is marked as failing but still owns slots, so its keys may be unavailable");
            } else if (ranges.isEmpty()) {
                group.remarks.add(name + " has no slots");
            }
        }
    }

    private void assign(Line line, String range, String master) {
        if (range.startsWith("[")) {
            migrating++;
            return;
        }
        int dash = range.indexOf('-');
        int first = line.integer("a slot", dash < 0 ? range : range.substring(0, dash), 0, RedisSlots.SLOTS - 1);
        int last = line.integer("a slot", range.substring(dash + 1), first, RedisSlots.SLOTS - 1);
        for (int slot = first; slot <= last; slot++) {
            if (owners[slot] != null) {
                throw line.error("slot " + slot + " already belongs to " + owners[slot]);
            }
            owners[slot] = master;
        }
    }

    private NodeGroup finish() {
        long missing = Arrays.stream(owners).filter(Objects::isNull).count();
        if (missing > 0) {
            throw new IllegalArgumentException("no master owns " + Counted.of(missing, "slot") + ", starting at slot "
                    + Arrays.asList(owners).indexOf(null)
                    + ": use the complete output of CLUSTER NODES, from a cluster that covers all slots");
        }
        Members members = Members.of(0, masters);
        group.listed = members;
        masterIds.forEach((replica, id) -> group.masterOf.put(replica, mastersById.getOrDefault(id, replica)));
        group.slots = RedisSlots.of(
                members, Arrays.stream(owners).mapToInt(members::indexOf).toArray());
        group.ignored(replicas, "replica");
        group.ignored(absent, "failed or joining node");
        if (migrating > 0) {
            group.remarks.add(Counted.of(migrating, "migrating slot") + " counted for the current owner");
        }
        return group;
    }
}
