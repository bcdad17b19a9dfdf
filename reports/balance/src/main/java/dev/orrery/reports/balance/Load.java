package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.sim.check.Counted;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** An amount on each node, such as requests, compared with the node's fair share by weight. */
final class Load {
    private final Members nodes;
    private final double[] amounts;
    private final double total;
    private final double totalWeight;

    /** Takes the amounts in the order of the nodes. */
    Load(Members nodes, long[] amounts) {
        this(nodes, Arrays.stream(amounts).asDoubleStream().toArray());
    }

    Load(Members nodes, double[] amounts) {
        this.nodes = nodes;
        this.amounts = amounts;
        this.total = Arrays.stream(amounts).sum();
        this.totalWeight = nodes.weight();
    }

    static Load of(Members nodes, Map<String, Long> amounts) {
        return new Load(
                nodes,
                nodes.list().stream()
                        .mapToLong(node -> amounts.getOrDefault(node.name(), 0L))
                        .toArray());
    }

    long total() {
        return Math.round(total);
    }

    long on(int node) {
        return Math.round(amounts[node]);
    }

    /** Returns the fraction of the total that a node has. */
    double share(int node) {
        return total == 0 ? 0 : amounts[node] / total;
    }

    /** Returns the fraction of the total that a node should have. */
    double fairShare(int node) {
        return nodes.get(node).weight() / totalWeight;
    }

    /** Returns a node's amount divided by its fair share of the total, so that 1 is fair. */
    double relative(int node) {
        return total == 0
                ? 1
                : amounts[node] * totalWeight / (total * nodes.get(node).weight());
    }

    double maxOverMean() {
        return relative(highest());
    }

    double minOverMean() {
        double min = relative(0);
        for (int node = 1; node < amounts.length; node++) {
            min = Math.min(min, relative(node));
        }
        return min;
    }

    /** Returns the name of the node with the highest relative load. */
    String mostLoaded() {
        return nodes.get(highest()).name();
    }

    /** Returns a sentence, after a space, about the nodes that have nothing. It is empty if there are none, or nothing was counted. */
    String aboutIdleNodes(String start) {
        List<String> idle = IntStream.range(0, amounts.length)
                .filter(node -> relative(node) == 0)
                .mapToObj(node -> nodes.get(node).name())
                .toList();
        return idle.isEmpty() ? "" : " " + start + " " + Counted.first(3, idle) + ".";
    }

    private int highest() {
        int highest = 0;
        for (int node = 1; node < amounts.length; node++) {
            highest = relative(node) > relative(highest) ? node : highest;
        }
        return highest;
    }

    /** Returns the root mean square of the relative loads' distance from 1. */
    double standardDeviation() {
        double squares = 0;
        for (int node = 0; node < amounts.length; node++) {
            squares += (relative(node) - 1) * (relative(node) - 1);
        }
        return Math.sqrt(squares / amounts.length);
    }
}
