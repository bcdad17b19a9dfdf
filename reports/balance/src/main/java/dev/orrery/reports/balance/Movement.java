package dev.orrery.reports.balance;

import dev.orrery.reports.balance.Assignment.Usage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The keys that change their node between two assignments. */
final class Movement {
    private static final double ROUNDING = 1e-12;

    /** Needless moves up to this fraction of all keys never count as disruptive. */
    private static final double NEGLIGIBLE = 0.02;

    /** The keys that move from one node to another, with their requests. */
    record Transfer(String from, String to, long keys, long requests) {}

    private final Usage before;
    private final Usage after;

    /** By old node, the keys and then the requests for each new node. A row stays empty if no key leaves its node. */
    private final long[][] matrix;

    private long keys;
    private long requests;
    private long needlessKeys;

    Movement(Assignment old, Assignment next) {
        before = old.usage();
        after = next.usage();
        int targets = after.nodes().size();
        int[] sameNode = old.indicesIn(after.nodes());
        matrix = new long[sameNode.length][0];
        for (int key = 0; key < old.size(); key++) {
            int from = old.owner(key);
            int to = next.owner(key);
            if (sameNode[from] != to) {
                matrix[from] = matrix[from].length == 0 ? new long[2 * targets] : matrix[from];
                matrix[from][to]++;
                matrix[from][targets + to] += old.keys().requests(key);
                keys++;
                requests += old.keys().requests(key);
            }
        }
        double[] gains = IntStream.range(0, targets)
                .mapToDouble(to -> gain(after.nodes().get(to).name()))
                .toArray();
        for (int from = 0; from < matrix.length; from++) {
            boolean shrinks = gain(before.nodes().get(from).name()) < -ROUNDING;
            for (int to = 0; to < matrix[from].length / 2; to++) {
                needlessKeys += shrinks && gains[to] > ROUNDING ? 0 : matrix[from][to];
            }
        }
    }

    /** Returns by how much the fair share of a node grows. */
    private double gain(String node) {
        return share(after, node) - share(before, node);
    }

    private static double share(Usage usage, String node) {
        int index = usage.nodes().indexOf(node);
        return index < 0 ? 0 : usage.keys().fairShare(index);
    }

    Usage after() {
        return after;
    }

    long keys() {
        return keys;
    }

    long requests() {
        return requests;
    }

    double fractionOfKeys() {
        return (double) keys / before.keys().total();
    }

    double fractionOfRequests() {
        return (double) requests / Math.max(1, before.requests().total());
    }

    /** Returns the fraction of keys that must move from one perfectly balanced placement to the next. */
    double minimum() {
        return after.nodes().list().stream()
                .mapToDouble(node -> Math.max(0, gain(node.name())))
                .sum();
    }

    /** Returns the fraction of keys that move, but not from a node whose fair share shrinks to one whose share grows. */
    double needless() {
        return (double) needlessKeys / before.keys().total();
    }

    /** Returns whether needless moves add more than half to the minimum, as with modulo hashing. */
    boolean isDisruptive() {
        return needless() > Math.max(NEGLIGIBLE, minimum() / 2);
    }

    /** Returns the transfers, in descending order of keys. */
    List<Transfer> transfers() {
        List<Transfer> transfers = new ArrayList<>();
        for (int from = 0; from < matrix.length; from++) {
            long[] row = matrix[from];
            for (int to = 0; to < row.length / 2; to++) {
                if (row[to] > 0) {
                    transfers.add(new Transfer(
                            before.nodes().get(from).name(),
                            after.nodes().get(to).name(),
                            row[to],
                            row[row.length / 2 + to]));
                }
            }
        }
        transfers.sort(Comparator.comparingLong(Transfer::keys).reversed());
        return transfers;
    }
}
