package dev.orrery.algorithms.transaction.lock;

import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a transaction. Its order is that of age, the oldest first, by which deadlocks are resolved. A transaction that is restarted
 * keeps its age and has a new number, so it becomes the oldest at some time and is not aborted again.
 *
 * @param age the time at which it was begun first, by the clock of its coordinator
 * @param coordinator the server that decides on its outcome
 * @param number a number that its coordinator uses once
 */
public record TransactionId(long age, NodeId coordinator, long number) implements Comparable<TransactionId> {
    /** Returns whether this transaction is older. */
    public boolean isOlderThan(TransactionId other) {
        return compareTo(other) < 0;
    }

    /** Returns it as a value that commands and snapshots can contain. */
    public List<Object> state() {
        return List.of(age, coordinator.index(), coordinator.name(), number);
    }

    /** Returns the transaction of such a value. */
    public static TransactionId of(@Nullable Object state) {
        List<?> parts = (List<?>) Objects.requireNonNull(state);
        return new TransactionId(
                (Long) parts.get(0), new NodeId((Integer) parts.get(1), (String) parts.get(2)), (Long) parts.get(3));
    }

    /** Written out, since transactions are looked up at each message. */
    @Override
    public boolean equals(Object other) {
        return other instanceof TransactionId id
                && id.number == number
                && id.age == age
                && id.coordinator.equals(coordinator);
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(number) + coordinator.hashCode();
    }

    @Override
    public int compareTo(TransactionId other) {
        int byAge = Long.compare(age, other.age);
        int byCoordinator = byAge != 0 ? byAge : coordinator.compareTo(other.coordinator);
        return byCoordinator != 0 ? byCoordinator : Long.compare(number, other.number);
    }

    /** Returns a short name, such as {@code n2#17}. */
    @Override
    public String toString() {
        return coordinator + "#" + number;
    }
}
