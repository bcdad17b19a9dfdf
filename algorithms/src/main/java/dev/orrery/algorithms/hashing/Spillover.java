package dev.orrery.algorithms.hashing;

import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The search for another member when the owner of a key cannot take a request. */
public final class Spillover {
    private Spillover() {}

    /**
     * Returns the first accepted member in the key's order of preference, or the owner if no member is accepted. The order follows HAProxy's
     * ring or the replicas of a placement, and is otherwise a shuffle that depends on the key. HAProxy's map has no second choice.
     */
    public static Member first(Placement placement, long hash, Predicate<Member> accepted) {
        Member owner = placement.owner(hash);
        if (accepted.test(owner) || placement instanceof Haproxy.MapBased) {
            return owner;
        }
        if (placement instanceof Haproxy.Consistent ring) {
            return ring.walk(hash, accepted).orElse(owner);
        }
        List<Member> order;
        if (placement instanceof ReplicatedPlacement replicated) {
            order = replicated.replicas(hash, placement.members().size());
        } else {
            order = new ArrayList<>(placement.members().list());
            new RandomStream(hash).shuffle(order);
        }
        return order.stream().filter(accepted).findFirst().orElse(owner);
    }
}
