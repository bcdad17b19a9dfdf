package dev.orrery.algorithms.hashing;

import static org.apiguardian.api.API.Status.STABLE;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A mapping from keys to members: an immutable snapshot for one epoch.
 *
 * <p>Keys are given as hashes, spread evenly over all values of {@code long}. The same members give the same results in every
 * process and on every machine.
 */
@API(status = STABLE, since = "0.1.0")
public interface Placement {

    /** The members of this epoch. */
    Members members();

    /** Returns the index, in {@link #members()}, of the member that owns a key. */
    int locate(long hash);

    /** Returns the owner of a key. */
    default Member owner(long hash) {
        return members().get(locate(hash));
    }

    /**
     * Returns the owners of several keys, as indices in {@link #members()}. The order of the keys only matters with bounded
     * loads.
     */
    default int[] locateAll(long... hashes) {
        int[] owners = new int[hashes.length];
        for (int i = 0; i < hashes.length; i++) {
            owners[i] = locate(hashes[i]);
        }
        return owners;
    }

    /** Returns the keys that have another owner in another placement, in their order. */
    default List<KeyMove> moves(Placement next, long... hashes) {
        int[] before = locateAll(hashes);
        int[] after = next.locateAll(hashes);
        List<KeyMove> moves = new ArrayList<>();
        for (int key = 0; key < hashes.length; key++) {
            Member from = members().get(before[key]);
            Member to = next.members().get(after[key]);
            if (!from.name().equals(to.name())) {
                moves.add(new KeyMove(key, from, to));
            }
        }
        return moves;
    }

    /** The lookup table, for display; empty if the algorithm has none. */
    default List<TableEntry> table() {
        return List.of();
    }

    /**
     * Returns the hash of a key: XXH64 with seed 0, unless the system that this algorithm follows prescribes another
     * function.
     */
    default long hash(byte[] key) {
        return Hashing.xxh64().hashBytesToLong(key);
    }

    /**
     * Returns the placement for other members, with the same settings.
     *
     * @throws IllegalArgumentException if this algorithm does not support them
     */
    Placement with(Members next);

    /**
     * Returns the placement while some members are down but still configured. The failed members are not among the members of the
     * result. By default, this is the same as removing them.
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
