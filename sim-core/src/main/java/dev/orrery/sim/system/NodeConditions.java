package dev.orrery.sim.system;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A record of the nodes that were down, paused, halted or cut off from each other during a run. Systems use it for their {@link StallReason},
 * which must describe the time of an outage and not the end of the run. All times are virtual nanoseconds.
 */
public final class NodeConditions implements Observer {
    /** The number of servers whose links are recorded. Larger groups do not decide by majority. */
    private static final int MAX_LINKED = 64;

    private final List<Snapshot> snapshots = new ArrayList<>();
    /** The role of a process that takes no part any more, since it has lost synced data. */
    private static final String HALTED = "halted";

    private final BitSet down = new BitSet();
    private final BitSet halted = new BitSet();
    private @Nullable Simulation simulation;

    /**
     * The state of all nodes from a time on, until the next snapshot.
     *
     * @param down the nodes without a process, by index
     * @param paused the paused nodes, by index
     * @param halted the nodes with the role {@value #HALTED}, by index
     * @param cut by server, the servers with which it cannot exchange messages
     */
    private record Snapshot(long at, BitSet down, BitSet paused, BitSet halted, Map<NodeId, BitSet> cut) {
        boolean isRunning(NodeId node) {
            return !down.get(node.index()) && !paused.get(node.index()) && !halted.get(node.index());
        }

        /** Returns the number of nodes in a group with which one of them can exchange messages, including itself. */
        int reachedBy(NodeId node, Collection<NodeId> group) {
            if (!isRunning(node)) {
                return 0;
            }
            BitSet unreachable = cut.getOrDefault(node, new BitSet());
            return (int) group.stream()
                    .filter(this::isRunning)
                    .filter(other -> !unreachable.get(other.index()))
                    .count();
        }

        int largestPart(Collection<NodeId> group) {
            return group.stream().mapToInt(node -> reachedBy(node, group)).max().orElse(0);
        }
    }

    /** A period in which a condition held. */
    private record Period(long from, long to) {
        long within(long begin, long end) {
            return Math.min(to, end) - Math.max(from, begin);
        }
    }

    @Override
    public void enters(Simulation entered) {
        simulation = entered;
    }

    @Override
    public void down(NodeId node, long at) {
        down.set(node.index());
        halted.clear(node.index());
        record(at);
    }

    /** Notices restarts that nothing else reported, and nodes that halt. */
    @Override
    public void role(NodeId node, String role, long at) {
        if (down.get(node.index()) || halted.get(node.index()) != role.equals(HALTED)) {
            down.clear(node.index());
            halted.set(node.index(), role.equals(HALTED));
            record(at);
        }
    }

    @Override
    public void conditionsChanged(long at) {
        Simulation observed = simulation;
        if (observed != null) {
            observed.nodes().stream()
                    .filter(node -> observed.process(node) != null)
                    .forEach(node -> down.clear(node.index()));
            record(at);
        }
    }

    private void record(long at) {
        BitSet paused = new BitSet();
        Map<NodeId, BitSet> cut = new TreeMap<>();
        if (simulation != null) {
            List<NodeId> nodes = simulation.nodes();
            nodes.stream().filter(simulation::isPaused).forEach(node -> paused.set(node.index()));
            cut = cutLinks(simulation);
        }
        if (!snapshots.isEmpty() && snapshots.get(snapshots.size() - 1).at() == at) {
            snapshots.remove(snapshots.size() - 1);
        }
        snapshots.add(new Snapshot(at, (BitSet) down.clone(), paused, (BitSet) halted.clone(), cut));
    }

    private static Map<NodeId, BitSet> cutLinks(Simulation simulation) {
        List<NodeId> servers = simulation.nodes().stream()
                .filter(node -> !(simulation.process(node) instanceof ClientProcess))
                .limit(MAX_LINKED)
                .toList();
        Map<NodeId, BitSet> cut = new TreeMap<>();
        for (NodeId from : servers) {
            for (NodeId to : servers) {
                if (!from.equals(to) && !(simulation.canReach(from, to) && simulation.canReach(to, from))) {
                    cut.computeIfAbsent(from, first -> new BitSet()).set(to.index());
                }
            }
        }
        return cut;
    }

    /**
     * Describes the nodes that were down, paused or halted for most of a period: {@code n1 was paused from 5s to 7s, n2 and n3 had been
     * down since 4s}; empty if there were none.
     */
    public String stopped(Collection<NodeId> nodes, long from, long to) {
        Map<String, List<String>> byCondition = new LinkedHashMap<>();
        for (NodeId node : nodes) {
            Map<String, Predicate<Snapshot>> conditions = new LinkedHashMap<>();
            conditions.put("down", each -> each.down().get(node.index()));
            conditions.put("paused", each -> each.paused().get(node.index()));
            conditions.put(HALTED, each -> each.halted().get(node.index()));
            conditions.forEach((word, condition) -> {
                Period period = longest(condition, from, to);
                if (isMost(period, from, to)) {
                    byCondition
                            .computeIfAbsent(word + " " + span(period, to), first -> new ArrayList<>())
                            .add(node.name());
                }
            });
        }
        StringJoiner stopped = new StringJoiner(", ");
        byCondition.forEach((condition, names) -> stopped.add(Counted.listed(names)
                + (condition.contains(" since ") ? " had been " : names.size() == 1 ? " was " : " were ")
                + condition));
        return stopped.toString();
    }

    /** Returns the nodes that {@link #stopped} describes. In the middle of the period, they were all stopped together. */
    public List<NodeId> mostlyStopped(Collection<NodeId> nodes, long from, long to) {
        return nodes.stream()
                .filter(node -> !stopped(List.of(node), from, to).isEmpty())
                .toList();
    }

    /**
     * Describes why a group could not decide for most of a period: {@code only 2 of 5 servers reached each other from 30s to 90s}; null if
     * enough of its members were running and reached each other.
     *
     * @param quorum the number of members needed for a decision
     */
    public @Nullable String withoutQuorum(Collection<NodeId> group, int quorum, long from, long to) {
        Period period = longest(each -> each.largestPart(group) < quorum, from, to);
        if (!isMost(period, from, to)) {
            return null;
        }
        long begin = Math.max(from, period.from());
        long end = Math.min(to, period.to());
        int running =
                mostlyAtMost(each -> group.stream().filter(each::isRunning).count(), quorum, begin, end);
        if (running < quorum) {
            String stopped = stopped(group, begin, end);
            int others = group.size() - mostlyStopped(group, begin, end).size();
            int fewest = Math.min(running, others);
            return (fewest < running ? "at times, " : "") + (fewest == 0 ? "none" : "only " + fewest) + " of "
                    + group.size() + " servers "
                    + (fewest > 1 ? "were" : "was") + " running"
                    + (stopped.isEmpty() ? "" : ": " + stopped + (running < others ? ", and others took turns" : ""));
        }
        int part = mostlyAtMost(each -> each.largestPart(group), quorum - 1, begin, end);
        return (part == 1 ? "no two of " : "only " + part + " of ") + group.size() + " servers could reach each other "
                + span(period, to);
    }

    /** Returns whether a majority of a group is running now, and one of them can exchange messages with the others. */
    public boolean hasMajority(Collection<NodeId> group) {
        return snapshots.isEmpty() || 2 * snapshots.get(snapshots.size() - 1).largestPart(group) > group.size();
    }

    /** Returns whether a running node could exchange messages with fewer nodes of a group, including itself, for most of a period. */
    public boolean isCutOff(NodeId node, Collection<NodeId> group, int quorum, long from, long to) {
        Predicate<Snapshot> condition = each -> each.isRunning(node) && each.reachedBy(node, group) < quorum;
        return isMost(longest(condition, from, to), from, to);
    }

    /** Returns the lowest number, up to a maximum, that a count did not exceed for most of a period. */
    private int mostlyAtMost(ToLongFunction<Snapshot> count, int max, long from, long to) {
        return Bisection.first(
                max, limit -> isMost(longest(each -> count.applyAsLong(each) <= limit, from, to), from, to));
    }

    private static boolean isMost(Period period, long from, long to) {
        return 2 * period.within(from, to) > to - from;
    }

    /** Returns the period in which a condition held for the longest time between two times; an empty one if it never did. */
    private Period longest(Predicate<Snapshot> condition, long from, long to) {
        Period longest = new Period(to, to);
        Snapshot first = null;
        for (int i = 0; i <= snapshots.size(); i++) {
            Snapshot next = i < snapshots.size() ? snapshots.get(i) : null;
            if (next != null && condition.test(next)) {
                first = first == null ? next : first;
            } else if (first != null) {
                Period period = new Period(first.at(), next == null ? Long.MAX_VALUE : next.at());
                longest = period.within(from, to) > longest.within(from, to) ? period : longest;
                first = null;
            }
        }
        return longest;
    }

    /** Returns the times of a period, without its end if it lasted beyond the last described nanosecond. */
    private static String span(Period period, long to) {
        String start = Durations.brief(period.from());
        return period.to() - 1 > to ? "since " + start : "from " + start + " to " + Durations.brief(period.to());
    }
}
