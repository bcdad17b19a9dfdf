package dev.orrery.algorithms.hashing;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.collection.Bisection;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, non-empty set of members for one epoch, sorted by name. Each join, leave or change creates a new set for the next epoch.
 * The original order is available from {@link #given()}.
 */
@API(status = STABLE, since = "0.1.0")
public final class Members implements Iterable<Member> {
    private static final Comparator<Member> BY_NAME = Comparator.comparing(Member::name);

    private final long epoch;
    private final Member[] sorted;
    private final Member[] given;
    private final int zones;

    private Members(long epoch, Member[] sorted, Member[] given) {
        for (int i = 1; i < sorted.length; i++) {
            if (sorted[i].name().equals(sorted[i - 1].name())) {
                throw new IllegalArgumentException("two nodes are named " + sorted[i].name());
            }
        }
        this.epoch = epoch;
        this.sorted = sorted;
        this.given = given;
        this.zones = countZones(sorted);
    }

    /**
     * Creates the members of an epoch.
     *
     * @param members the members, in the order that {@link #given()} should return
     * @throws IllegalArgumentException if the collection is empty, or two members have the same name
     */
    public static Members of(long epoch, Collection<Member> members) {
        if (members.isEmpty()) {
            throw new IllegalArgumentException("at least one node is required");
        }
        Member[] given = members.toArray(Member[]::new);
        Member[] sorted = given.clone();
        Arrays.sort(sorted, BY_NAME);
        return new Members(epoch, sorted, given);
    }

    /** Creates members of epoch 0, each of weight 1 and without a zone. */
    public static Members named(String... names) {
        return of(0, Arrays.stream(names).map(Member::new).toList());
    }

    /** Returns the epoch number, which increases with each membership change. */
    public long epoch() {
        return epoch;
    }

    /** Returns the number of members, which is at least 1. */
    public int size() {
        return sorted.length;
    }

    /** Returns the member at the given zero-based index, in name order. */
    public Member get(int index) {
        return sorted[index];
    }

    /** Returns the index of a member in name order, or a negative number if no member has the given name. */
    public int indexOf(String name) {
        int index = Bisection.first(sorted.length, i -> sorted[i].name().compareTo(name) >= 0);
        return index < sorted.length && sorted[index].name().equals(name) ? index : -index - 1;
    }

    /** Returns the number of zones. All members without a zone count as one zone. */
    public int zones() {
        return zones;
    }

    /** Returns the total weight of all members. */
    public double weight() {
        double sum = 0;
        for (Member member : sorted) {
            sum += member.weight();
        }
        return sum;
    }

    /**
     * Returns the members of the next epoch, with the given member added.
     *
     * @throws IllegalArgumentException if a member with the same name exists
     */
    public Members join(Member joiner) {
        int place = indexOf(joiner.name());
        if (place >= 0) {
            throw new IllegalArgumentException(joiner.name() + " is already in the placement");
        }
        Member[] next = new Member[sorted.length + 1];
        System.arraycopy(sorted, 0, next, 0, -place - 1);
        next[-place - 1] = joiner;
        System.arraycopy(sorted, -place - 1, next, -place, sorted.length + place + 1);
        Member[] appended = Arrays.copyOf(given, next.length);
        appended[given.length] = joiner;
        return new Members(epoch + 1, next, appended);
    }

    /**
     * Returns the members of the next epoch, with the specified member removed.
     *
     * @throws IllegalArgumentException if no member has that name, or it is the last member
     */
    public Members leave(String name) {
        int place = indexOfMember(name);
        if (sorted.length == 1) {
            throw new IllegalArgumentException("cannot remove " + name + ", the last node");
        }
        return new Members(epoch + 1, without(sorted, place), without(given, position(name)));
    }

    private static Member[] without(Member[] members, int index) {
        Member[] rest = Arrays.copyOf(members, members.length - 1);
        System.arraycopy(members, index + 1, rest, index, rest.length - index);
        return rest;
    }

    /** Returns the position of a member in the given order. */
    private int position(String name) {
        int position = 0;
        while (!given[position].name().equals(name)) {
            position++;
        }
        return position;
    }

    /**
     * Returns the members of the next epoch, with one member's weight or zone changed.
     *
     * @throws IllegalArgumentException if no member has that name
     */
    public Members change(Member changed) {
        Member[] next = sorted.clone();
        next[indexOfMember(changed.name())] = changed;
        Member[] nextGiven = given.clone();
        nextGiven[position(changed.name())] = changed;
        return new Members(epoch + 1, next, nextGiven);
    }

    /**
     * Returns these members, for an algorithm without weights.
     *
     * @throws IllegalArgumentException if their weights differ
     */
    Members requireEqualWeights(String algorithm) {
        for (Member member : sorted) {
            if (member.weight() != sorted[0].weight()) {
                throw new IllegalArgumentException(algorithm + " does not support weights, but " + sorted[0].name()
                        + " has weight " + sorted[0].weight() + " and " + member.name() + " " + member.weight());
            }
        }
        return this;
    }

    private int indexOfMember(String name) {
        int place = indexOf(name);
        if (place < 0) {
            throw new IllegalArgumentException(name + " is not in the placement");
        }
        return place;
    }

    private static int countZones(Member[] members) {
        TreeSet<String> zones = new TreeSet<>();
        String last = null;
        for (Member member : members) {
            if (!member.zone().equals(last)) {
                last = member.zone();
                zones.add(last);
            }
        }
        return zones.size();
    }

    /** Returns all members, sorted by name. */
    public List<Member> list() {
        return Collections.unmodifiableList(Arrays.asList(sorted));
    }

    /**
     * Returns all members in their original order, for example the order in a configuration file. A member that joins is added at the end.
     * This order does not affect {@link #equals}.
     */
    public List<Member> given() {
        return Collections.unmodifiableList(Arrays.asList(given));
    }

    @Override
    public Iterator<Member> iterator() {
        return list().iterator();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Members members && epoch == members.epoch && Arrays.equals(sorted, members.sorted);
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(epoch) + Arrays.hashCode(sorted);
    }

    @Override
    public String toString() {
        return "epoch " + epoch + " " + Arrays.toString(sorted);
    }
}
