package dev.orrery.algorithms.hashing;

import com.dynatrace.hash4j.hashing.Hashing;
import dev.orrery.sim.random.Mix;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Rendezvous hashing, or highest random weight: each member has a pseudo-random number for the key, and the highest one wins.
 * The next highest are its replicas.
 *
 * <p>With unequal weights, the numbers become scores of -weight / ln(u), for u between 0 and 1, so that a member's share is
 * exactly proportional to its weight. Among members of equal weight, the highest number has the highest score, so a lookup
 * computes one logarithm per weight, not per member.
 *
 * <p>Sources: Thaler and Ravishankar, <i>Using Name-Based Mappings to Increase Hit Rates</i>, 1998; Schindelhauer and
 * Schomaker, <i>Weighted Distributed Hash Tables</i>, SPAA 2005, for the scores.
 */
public final class Rendezvous extends PreferencePlacement {
    /** The number of random bits in u. With half a step added, they fill a double exactly, and none is rounded to 1. */
    private static final int FRACTION_BITS = 52;

    /** The number of replicas up to which a single pass is faster than sorting all members. */
    private static final int FEW = 16;

    private final List<Peers> peers;

    /** The members of one weight, in order, with a hash of each name. */
    private static final class Peers {
        private final double weight;
        private final int[] places;
        private final long[] names;

        Peers(double weight, int[] places, long[] names) {
            this.weight = weight;
            this.places = places;
            this.names = names;
        }
    }

    private record Draw(int place, long number, double weight) {
        /** Returns the score, between 0 and infinity. */
        double score() {
            double u = ((number ^ Long.MIN_VALUE) >>> (Long.SIZE - FRACTION_BITS)) + 0.5;
            return -weight / StrictMath.log(u * 0x1p-52);
        }
    }

    private Rendezvous(Members members, List<Peers> peers) {
        super(members);
        this.peers = peers;
    }

    /** Creates a placement. */
    public static Rendezvous of(Members members) {
        Map<Double, List<Integer>> byWeight = new TreeMap<>();
        for (int i = 0; i < members.size(); i++) {
            byWeight.computeIfAbsent(members.get(i).weight(), first -> new ArrayList<>())
                    .add(i);
        }
        List<Peers> peers = new ArrayList<>();
        byWeight.forEach((weight, places) -> peers.add(peers(members, weight, places)));
        return new Rendezvous(members, peers);
    }

    private static Peers peers(Members members, double weight, List<Integer> places) {
        long[] names = places.stream()
                .mapToLong(place -> Hashing.xxh64()
                        .hashBytesToLong(members.get(place).name().getBytes(StandardCharsets.UTF_8)))
                .toArray();
        return new Peers(weight, places.stream().mapToInt(place -> place).toArray(), names);
    }

    @Override
    public int locate(long hash) {
        Draw best = best(peers.get(0), hash);
        double bestScore = peers.size() == 1 ? 0 : best.score();
        for (int i = 1; i < peers.size(); i++) {
            Draw next = best(peers.get(i), hash);
            double score = next.score();
            if (score > bestScore || (score == bestScore && next.place < best.place)) {
                best = next;
                bestScore = score;
            }
        }
        return best.place;
    }

    private static Draw best(Peers peers, long hash) {
        long[] names = peers.names;
        int best = 0;
        long highest = Long.MIN_VALUE;
        for (int i = 0; i < names.length; i++) {
            long number = Mix.mix64(names[i] ^ hash);
            if (number > highest) {
                highest = number;
                best = i;
            }
        }
        return new Draw(peers.places[best], highest, peers.weight);
    }

    /** Adds members by descending score, from the candidates of each weight. */
    @Override
    List<Member> walk(long hash, PreferenceList list) {
        List<Draw> candidates = new ArrayList<>();
        for (Peers group : peers) {
            candidates.addAll(highest(group, hash, list.maxCandidates()));
        }
        if (peers.size() > 1) {
            candidates.sort(Comparator.comparingDouble(Draw::score).reversed().thenComparingInt(Draw::place));
        }
        int next = 0;
        while (list.add(candidates.get(next).place)) {
            next++;
        }
        return list.list();
    }

    /** Returns the draws with the highest numbers, in descending order. */
    private static List<Draw> highest(Peers peers, long hash, int limit) {
        if (limit > FEW) {
            return IntStream.range(0, peers.names.length)
                    .mapToObj(i -> new Draw(peers.places[i], Mix.mix64(peers.names[i] ^ hash), peers.weight))
                    .sorted(Comparator.comparingLong(Draw::number).reversed())
                    .limit(limit)
                    .toList();
        }
        long[] names = peers.names;
        long[] numbers = new long[limit];
        int[] drawnBy = new int[limit];
        int found = 0;
        // The lowest number kept, once there are enough.
        long lowest = Long.MIN_VALUE;
        for (int i = 0; i < names.length; i++) {
            long number = Mix.mix64(names[i] ^ hash);
            if (number < lowest) {
                continue;
            }
            int place = found < limit ? found++ : limit - 1;
            for (; place > 0 && numbers[place - 1] < number; place--) {
                numbers[place] = numbers[place - 1];
                drawnBy[place] = drawnBy[place - 1];
            }
            numbers[place] = number;
            drawnBy[place] = i;
            lowest = found < limit ? lowest : numbers[limit - 1];
        }
        return IntStream.range(0, found)
                .mapToObj(i -> new Draw(peers.places[drawnBy[i]], numbers[i], peers.weight))
                .toList();
    }

    @Override
    public Rendezvous with(Members next) {
        return of(next);
    }
}
