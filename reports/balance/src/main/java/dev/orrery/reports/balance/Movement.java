package dev.orrery.reports.balance;

import dev.orrery.reports.balance.Assignment.Usage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The keys that change their owner between two assignments, or the replicas that are copied to another node. */
final class Movement {
    private static final double ROUNDING = 1e-12;

    /** Needless moves up to this fraction of all keys never count as disruptive. */
    private static final double NEGLIGIBLE = 0.02;

    /** The keys that move from one node to another, with their requests. */
    record Transfer(String from, String to, long keys, long requests) {}

    private final Usage before;
    private final Usage after;

    /** The number of keys or replicas afterwards. */
    private final long total;

    /** By old node, the keys and then the requests for each new node. A row stays empty if no key leaves its node. */
    private final long[][] matrix;

    private final double minimum;
    private long keys;
    private long requests;
    private long needlessKeys;

    static Movement ofOwners(Assignment old, Assignment next) {
        return new Movement(old, next, old.owners(), next.owners(), new Replication(1, false));
    }

    static Movement ofReplicas(Assignment old, Assignment next) {
        return new Movement(old, next, old.replicas(), next.replicas(), old.replication());
    }

    /** Takes the nodes of each key in turn. A new replica comes from a node that loses its replica, or else from the old owner. */
    private Movement(Assignment old, Assignment next, int[] had, int[] has, Replication replication) {
        before = old.usage();
        after = next.usage();
        total = has.length;
        int[] inNext = old.indicesIn(after.nodes());
        int[] inOld = next.indicesIn(before.nodes());
        int perOld = had.length / old.size();
        int perNext = has.length / old.size();
        matrix = new long[inNext.length][0];
        for (int key = 0, size = old.size(); key < size; key++) {
            if (perOld == 1 && perNext == 1 && inNext[had[key]] == has[key]) {
                continue;
            }
            int lost = key * perOld;
            for (int to = key * perNext; to < (key + 1) * perNext; to++) {
                if (!contains(had, key, perOld, inOld[has[to]])) {
                    while (lost < (key + 1) * perOld && contains(has, key, perNext, inNext[had[lost]])) {
                        lost++;
                    }
                    add(
                            had[lost < (key + 1) * perOld ? lost++ : key * perOld],
                            has[to],
                            old.keys().requests(key));
                }
            }
        }
        Load fairBefore = replication.bestLoad(before.nodes());
        Load fairAfter = replication.bestLoad(after.nodes());
        double[] gains = new double[inOld.length];
        Arrays.setAll(
                gains,
                to -> fairAfter.share(to) - (inOld[to] < 0 ? 0 : fairBefore.share(inOld[to]) * perOld / perNext));
        // Zones can keep a node's best share constant while its fair share by weight changes.
        double[] byWeight = new double[inOld.length];
        Arrays.setAll(byWeight, to -> fairAfter.fairShare(to) - (inOld[to] < 0 ? 0 : fairBefore.fairShare(inOld[to])));
        minimum = Arrays.stream(gains).filter(gain -> gain > ROUNDING).sum();
        for (int from = 0; from < matrix.length; from++) {
            boolean shrinks = inNext[from] < 0
                    || Math.min(gains[inNext[from]], byWeight[inNext[from]]) < -ROUNDING
                    || perNext > perOld;
            for (int to = 0; to < matrix[from].length / 2; to++) {
                needlessKeys += shrinks && Math.max(gains[to], byWeight[to]) > ROUNDING ? 0 : matrix[from][to];
            }
        }
    }

    private static boolean contains(int[] nodes, int key, int perKey, int node) {
        for (int i = key * perKey; i < (key + 1) * perKey; i++) {
            if (nodes[i] == node) {
                return true;
            }
        }
        return false;
    }

    private void add(int from, int to, long ofKey) {
        int targets = after.nodes().size();
        matrix[from] = matrix[from].length == 0 ? new long[2 * targets] : matrix[from];
        matrix[from][to]++;
        matrix[from][targets + to] += ofKey;
        keys++;
        requests += ofKey;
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
        return (double) keys / total;
    }

    double fractionOfRequests() {
        return (double) requests / Math.max(1, before.requests().total());
    }

    /** Returns the fraction of keys that must move from one perfectly balanced placement to the next. */
    double minimum() {
        return minimum;
    }

    /** Returns the fraction of keys that move, but not from a node whose fair share shrinks to one whose share grows. */
    double needless() {
        return (double) needlessKeys / total;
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
