package dev.orrery.sim.explore;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * The bounds of a search. Within them each possible behaviour is covered.
 *
 * @param depth the maximum number of steps on a path
 * @param crashes the maximum number of crashes, each followed by a restart, over all servers
 * @param drops the maximum number of messages that are lost. Since a message may stay in flight forever anyway, a loss leads to
 *     nothing new in a system that does not count the messages that it receives
 * @param duplicates the maximum number of messages that are delivered twice
 * @param timers the maximum number of timers that fire on each server, over all its timers; those of clients never fire
 * @param states the maximum values of numbers that the nodes report, by name, such as {@code term}: steps that exceed them are not
 *     taken
 * @param maxStates the maximum number of states in memory, at which the search stops
 */
@API(status = STABLE, since = "0.1.0")
public record Bounds(
        int depth, int crashes, int drops, int duplicates, int timers, Map<String, Long> states, int maxStates) {
    /** One crash, two timeouts for each node, no lost or duplicate messages, ten million states. */
    public static final Bounds DEFAULT = new Bounds(Integer.MAX_VALUE, 1, 0, 0, 2, new LinkedHashMap<>(), 10_000_000);

    /** Checks that no bound is negative. */
    public Bounds {
        if (depth < 0 || crashes < 0 || drops < 0 || duplicates < 0 || timers < 0 || maxStates < 1) {
            throw new IllegalArgumentException("bounds must not be negative, and 'maxStates' must be at least 1");
        }
        states = Collections.unmodifiableMap(new LinkedHashMap<>(states));
    }

    /** Returns the same bounds with this maximum depth. */
    public Bounds depth(int steps) {
        return new Bounds(steps, crashes, drops, duplicates, timers, states, maxStates);
    }

    /** Returns the same bounds with this maximum number of crashes. */
    public Bounds crashes(int times) {
        return new Bounds(depth, times, drops, duplicates, timers, states, maxStates);
    }

    /** Returns the same bounds with this maximum number of lost messages. */
    public Bounds drops(int times) {
        return new Bounds(depth, crashes, times, duplicates, timers, states, maxStates);
    }

    /** Returns the same bounds with this maximum number of duplicate messages. */
    public Bounds duplicates(int times) {
        return new Bounds(depth, crashes, drops, times, timers, states, maxStates);
    }

    /** Returns the same bounds with this maximum number of timeouts on each server. */
    public Bounds timers(int times) {
        return new Bounds(depth, crashes, drops, duplicates, times, states, maxStates);
    }

    /** Returns the same bounds with a maximum for a number that the nodes report. */
    public Bounds state(String name, long highest) {
        Map<String, Long> more = new LinkedHashMap<>(states);
        more.put(name, highest);
        return new Bounds(depth, crashes, drops, duplicates, timers, more, maxStates);
    }

    /** Returns the same bounds with this maximum number of states in memory. */
    public Bounds maxStates(int kept) {
        return new Bounds(depth, crashes, drops, duplicates, timers, states, kept);
    }

    /**
     * Returns the maximum number of states in memory.
     *
     * @deprecated use {@link #maxStates()}
     */
    @Deprecated
    public int most() {
        return maxStates;
    }

    /**
     * Returns the same bounds with this maximum number of states in memory.
     *
     * @deprecated use {@link #maxStates(int)}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public Bounds most(int kept) {
        return maxStates(kept);
    }
}
