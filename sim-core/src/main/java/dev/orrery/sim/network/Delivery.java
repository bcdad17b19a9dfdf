package dev.orrery.sim.network;

import dev.orrery.sim.time.Durations;
import org.jspecify.annotations.Nullable;

/**
 * An explicit delivery outcome for one message. It overrides the network's random loss, latency and duplication. Faults, including random
 * link faults and partitions, still apply to the message.
 *
 * <p>For example, this makes the third {@code AppendEntries} from n1 to n2 take 8 ms: {@code new Delivery("n1", "n2", "AppendEntries", 3,
 * 8_000_000L, null)}.
 *
 * @param from the sender's name
 * @param to the receiver's name
 * @param kind the simple name of the message's class
 * @param number ordinal of the message among messages of the same type on its link, from 1
 * @param after nanoseconds after which it arrives; null if it is lost
 * @param again nanoseconds after which a duplicate arrives; null if there is no duplicate
 */
public record Delivery(
        String from,
        String to,
        String kind,
        int number,
        @Nullable Long after,
        @Nullable Long again) {

    /** Creates a delivery after checking its numbers. */
    public Delivery {
        if (number < 1) {
            throw new IllegalArgumentException("message number must be at least 1, not " + number);
        }
        if ((after != null && after < 0) || (again != null && again < 0)) {
            throw new IllegalArgumentException("delay must not be negative");
        }
        if (after == null && again != null) {
            throw new IllegalArgumentException("a lost message cannot be duplicated");
        }
    }

    /** Returns the same outcome for another message of this type on this link. */
    public Delivery withNumber(int other) {
        return new Delivery(from, to, kind, other, after, again);
    }

    /** Returns this delivery with other latencies in nanoseconds. */
    public Delivery taking(@Nullable Long first, @Nullable Long duplicate) {
        return new Delivery(from, to, kind, number, first, duplicate);
    }

    /** Returns whether the message never arrives. */
    public boolean isLost() {
        return after == null;
    }

    /** Returns a description of the message, such as {@code AppendEntries 3 of n1 to n2}. */
    public String name() {
        return kind + " " + number + " of " + from + " to " + to;
    }

    @Override
    public String toString() {
        String fate = after == null ? "is lost" : "takes " + Durations.format(after);
        return name() + " " + fate + (again == null ? "" : ", and its duplicate " + Durations.format(again));
    }
}
