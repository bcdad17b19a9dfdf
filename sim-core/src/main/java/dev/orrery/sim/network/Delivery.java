package dev.orrery.sim.network;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.time.Durations;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The fate of one message, given instead of drawn. It replaces the loss, latency and duplication of the network itself.
 * Faults, random ones and cuts, still apply to the message.
 *
 * <p>The third {@code AppendEntries} that n1 sends to n2 takes 8 ms: {@code new Delivery("n1", "n2", "AppendEntries", 3,
 * 8_000_000L, null)}.
 *
 * @param from the sender's name
 * @param to the receiver's name
 * @param kind the simple name of the message's class
 * @param number ordinal of the message among those of its kind on its link, from 1
 * @param after nanoseconds after which it arrives; null if it is lost
 * @param again nanoseconds after which it arrives once more; null if it does not
 */
@API(status = STABLE, since = "0.1.0")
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
        return name() + " " + fate + (again == null ? "" : " and " + Durations.format(again));
    }
}
