package dev.orrery.algorithms.transaction.db;

import dev.orrery.sim.node.NodeId;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The entries that a check has not read yet, in a list of each server that only grows. */
final class NewEntries {
    /** By server index. An array, since it is read after every event. */
    private Place[] places = {};

    private static final class Place {
        @Nullable
        Object owner;

        int read;
    }

    /**
     * Returns the next entry of a server's list; null if all were read.
     *
     * @param owner the object that the list belongs to; that of a restarted server is another one, whose list is read from its beginning
     */
    @SuppressWarnings("ReferenceEquality") // A restarted server has another owner.
    <T> @Nullable T next(NodeId server, Object owner, List<T> entries) {
        Place place = place(server.index());
        if (place.owner != owner) {
            place.owner = owner;
            place.read = 0;
        }
        return place.read < entries.size() ? entries.get(place.read++) : null;
    }

    private Place place(int index) {
        int known = places.length;
        if (index >= known) {
            places = Arrays.copyOf(places, Math.max(index + 1, 2 * known));
            for (int i = known; i < places.length; i++) {
                places[i] = new Place();
            }
        }
        return places[index];
    }
}
