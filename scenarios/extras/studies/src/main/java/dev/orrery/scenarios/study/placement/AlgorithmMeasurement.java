package dev.orrery.scenarios.study.placement;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.ReplicatedPlacement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.IntStream;

/** Measures the properties of an algorithm, on members of the same weight except where weights are measured. */
final class AlgorithmMeasurement {
    static final int REPLICAS = 3;

    /** The weight of the heavier member. */
    private static final double HEAVY = 3;

    private final Algorithm algorithm;
    private final Members members;
    private final long[] keys;
    private final Placement placement;
    private final String[] owners;

    AlgorithmMeasurement(Algorithm algorithm, Members members, long... keys) {
        this.algorithm = algorithm;
        this.members = members;
        this.keys = keys;
        this.placement = algorithm.place(members);
        this.owners = SampleCluster.owners(placement, keys);
    }

    /**
     * Returns the number of keys that a change has moved, divided by the minimum: the keys of members that left, and
     * the keys that are now on members that joined. NaN if no key had to move.
     *
     * @param ownersBefore the member of each key before the change
     * @param ownersAfter the member of each key after the change
     */
    static double moveRatio(Placement before, String[] ownersBefore, Placement after, String[] ownersAfter) {
        long moved = 0;
        long minimum = 0;
        for (int i = 0; i < ownersBefore.length; i++) {
            if (!ownersBefore[i].equals(ownersAfter[i])) {
                moved++;
            }
            boolean ownerLeft = after.members().indexOf(ownersBefore[i]) < 0;
            boolean ownerJoined = before.members().indexOf(ownersAfter[i]) < 0;
            minimum += ownerLeft || ownerJoined ? 1 : 0;
        }
        return minimum == 0 ? Double.NaN : (double) moved / minimum;
    }

    Algorithm algorithm() {
        return algorithm;
    }

    LoadBalance load() {
        return LoadBalance.of(placement, keys);
    }

    /** Returns the memory per member, in bytes. */
    double bytesPerMember() {
        return (double) MemoryFootprint.of(placement) / members.size();
    }

    /** Returns the move ratio for a change to other members. */
    double moveRatio(Members next) {
        Placement changed = placement.with(next);
        return moveRatio(placement, owners, changed, SampleCluster.owners(changed, keys));
    }

    /**
     * Returns the move ratio if one member becomes heavier, where the minimum is the number of keys that this member
     * gains; empty if the algorithm does not support weights.
     */
    OptionalDouble moveRatioOfWeight() {
        Member heavier = new Member(middle(), HEAVY);
        try {
            String[] after = SampleCluster.owners(placement.with(members.change(heavier)), keys);
            long moved = IntStream.range(0, keys.length)
                    .filter(i -> !owners[i].equals(after[i]))
                    .count();
            return OptionalDouble.of((double) moved / (count(after, heavier.name()) - count(owners, heavier.name())));
        } catch (IllegalArgumentException withoutWeights) {
            return OptionalDouble.empty();
        }
    }

    /**
     * Returns the relative error of the share of a member with three times the weight; empty if weights are not
     * supported.
     */
    OptionalDouble weightError() {
        Member heavier = new Member(middle(), HEAVY);
        try {
            String[] after = SampleCluster.owners(algorithm.place(members.change(heavier)), keys);
            double fair = HEAVY / (members.size() - 1 + HEAVY);
            return OptionalDouble.of(Math.abs((double) count(after, heavier.name()) / keys.length / fair - 1));
        } catch (IllegalArgumentException withoutWeights) {
            return OptionalDouble.empty();
        }
    }

    private String middle() {
        return members.get(members.size() / 2).name();
    }

    private static long count(String[] owners, String name) {
        return IntStream.range(0, owners.length)
                .filter(i -> owners[i].equals(name))
                .count();
    }

    /**
     * Returns the fraction of keys whose member depends on the order of the member list. Algorithms that sort by name by default
     * use the given order here, as their published forms do.
     */
    double dependenceOnOrder() {
        List<Member> reversed = new ArrayList<>(members.list());
        Collections.reverse(reversed);
        return difference(algorithm.placeAsGiven(Members.of(0, reversed)));
    }

    /** Returns the share of keys whose member depends on an earlier absence of two members. */
    double dependenceOnHistory() {
        Member a = members.get(0);
        Member b = members.get(members.size() / 2);
        return Math.max(difference(afterAbsence(a, b)), difference(afterAbsence(b, a)));
    }

    private Placement afterAbsence(Member first, Member second) {
        Members without = members.leave(first.name()).leave(second.name());
        return placement
                .with(members.leave(first.name()))
                .with(without)
                .with(members.leave(second.name()))
                .with(members);
    }

    private double difference(Placement other) {
        String[] there = SampleCluster.owners(other, keys);
        return (double) IntStream.range(0, keys.length)
                        .filter(i -> !owners[i].equals(there[i]))
                        .count()
                / keys.length;
    }

    /** Returns the move ratio of replicas if a member joins; empty if the algorithm does not support replicas. */
    OptionalDouble moveRatioOfReplicas(Member joiner) {
        if (!(placement instanceof ReplicatedPlacement before
                && placement.with(members.join(joiner)) instanceof ReplicatedPlacement after)) {
            return OptionalDouble.empty();
        }
        long moved = 0;
        long minimum = 0;
        for (long key : keys) {
            List<Member> had = before.replicas(key, REPLICAS);
            List<Member> has = after.replicas(key, REPLICAS);
            moved += has.stream().filter(member -> !had.contains(member)).count();
            minimum += has.contains(joiner) ? 1 : 0;
        }
        return OptionalDouble.of((double) moved / minimum);
    }

    /**
     * Returns whether each key has the requested number of different members as replicas; a dash without support for
     * replicas.
     */
    String replicasDiffer() {
        if (!(placement instanceof ReplicatedPlacement replicated)) {
            return "-";
        }
        for (long key : keys) {
            Set<Member> different = new HashSet<>(replicated.replicas(key, REPLICAS));
            if (different.size() != Math.min(REPLICAS, members.size())) {
                return "no";
            }
        }
        return "yes";
    }
}
