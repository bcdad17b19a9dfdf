package dev.orrery.scenarios.placement;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.keys.FingerprintIndex;
import dev.orrery.reports.text.Format;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The summary of {@code orrery place}. If keys repeat, requests and distinct keys are counted separately. */
final class KeyTally {
    /** Keeps the table small and fast, since {@code place} accepts input of any length. */
    private static final int MAX_DISTINCT = 250_000;

    private final Members members;
    private final FingerprintIndex seen = new FingerprintIndex();
    private final Counts requests;
    private final Counts distinct;
    private boolean hasRepeats;

    KeyTally(Members members) {
        this.members = members;
        requests = new Counts();
        distinct = new Counts();
    }

    void add(byte[] key, List<Member> nodes, int moves) {
        requests.add(nodes, moves);
        if (distinct.keys <= MAX_DISTINCT) {
            if (seen.numberOf(FingerprintIndex.fingerprint(key)) == distinct.keys) {
                distinct.add(nodes, moves);
            } else {
                hasRepeats = true;
            }
        }
    }

    /** Returns one or two lines, such as {@code 20 keys; most on b, 40.0%, and least on c, 25.0%}. */
    String summary(boolean ofMoves) {
        if (!hasRepeats) {
            return requests.summary("key", ofMoves);
        }
        return requests.summary("request", ofMoves) + "\n"
                + (distinct.keys > MAX_DISTINCT
                        ? "more than " + Format.count(MAX_DISTINCT) + " distinct keys; orrery balance counts them"
                        : distinct.summary("distinct key", ofMoves));
    }

    private final class Counts {
        private final long[] replicas = new long[members.size()];
        private long keys;
        private long moved;

        void add(List<Member> nodes, int moves) {
            keys++;
            moved += moves;
            for (Member node : nodes) {
                replicas[members.indexOf(node.name())]++;
            }
        }

        String summary(String noun, boolean ofMoves) {
            long total = Arrays.stream(replicas).sum();
            Comparator<Integer> byLoad = Comparator.comparingDouble(
                    node -> replicas[node] / members.get(node).weight());
            int most = IntStream.range(0, replicas.length).boxed().max(byLoad).orElseThrow();
            int least = IntStream.range(0, replicas.length).boxed().min(byLoad).orElseThrow();
            String counts = ofMoves
                    ? moved + " of " + total + " " + (total == keys ? "" : "replicas of " + keys + " ") + noun
                            + "s move; then "
                    : Format.count(keys, noun) + (total == keys ? "" : ", " + Format.count(total, "replica")) + "; ";
            return counts + "most on " + share(most, total) + ", and fewest on " + share(least, total);
        }

        private String share(int node, long total) {
            Member member = members.get(node);
            boolean weighted = members.list().stream().anyMatch(other -> other.weight() != member.weight());
            return member.name() + ", " + percent((double) replicas[node] / Math.max(1, total))
                    + (weighted ? " (fair share " + percent(member.weight() / members.weight()) + ")" : "");
        }

        private static String percent(double fraction) {
            return Math.round(1000 * fraction) / 10.0 + "%";
        }
    }
}
