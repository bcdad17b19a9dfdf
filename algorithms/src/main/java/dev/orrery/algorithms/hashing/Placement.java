package dev.orrery.algorithms.hashing;

import static org.apiguardian.api.API.Status.STABLE;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Collection;
import java.util.List;
import org.apiguardian.api.API;

/**
 * An immutable mapping from keys to members, valid for one epoch.
 *
 * <p>Keys are passed as hashes that are uniformly distributed over all {@code long} values. The same members produce the same results in
 * every process and on every machine.
 */
@API(status = STABLE, since = "0.1.0")
public interface Placement {

    /** Returns the members of this epoch. */
    Members members();

    /** Returns the index, in {@link #members()}, of the member that owns a key. */
    int locate(long hash);

    /** Returns the owner of a key. */
    default Member owner(long hash) {
        return members().get(locate(hash));
    }

    /**
     * Returns the owners of several keys, as indices in {@link #members()}. The order of the keys matters only for consistent hashing with
     * bounded loads.
     */
    default int[] locateAll(long... hashes) {
        int[] owners = new int[hashes.length];
        for (int i = 0; i < hashes.length; i++) {
            owners[i] = locate(hashes[i]);
        }
        return owners;
    }

    /** Returns the lookup table for display, or an empty list if the algorithm has no table. */
    default List<TableEntry> table() {
        return List.of();
    }

    /**
     * Returns the hash of a key. The hash function is XXH64 with seed 0, unless the system that this algorithm models specifies a different
     * function.
     */
    default long hash(byte[] key) {
        return Hashing.xxh64().hashBytesToLong(key);
    }

    /**
     * Returns a placement with the same settings for the given members.
     *
     * @throws IllegalArgumentException if this algorithm does not support these members
     */
    Placement with(Members next);

    /**
     * Returns the placement that applies while some members are down but still configured. The result does not contain the failed members.
     * By default, this is equivalent to removing them.
     *
     * @throws IllegalArgumentException if a name is not a member, if no member is left, or if no other member takes over the keys
     */
    default Placement failing(Collection<String> names) {
        Members left = members();
        for (String name : names) {
            left = left.leave(name);
        }
        return with(left);
    }
}
