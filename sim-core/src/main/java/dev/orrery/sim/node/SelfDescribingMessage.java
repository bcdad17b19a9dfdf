package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A message that defines its own type name and contents for traces, for example because it wraps an object from a hosted library. Other
 * messages are shown with their class name and component values.
 */
@API(status = STABLE, since = "0.2.0")
public interface SelfDescribingMessage extends Message {
    /** Returns the kind, such as {@code VoteRequest}, by which faults, traces and reports distinguish messages. It never changes. */
    String kind();

    /**
     * Returns the contents to show in traces: a string, or any value that a message may contain. The contents must be the same in every
     * run, so avoid the default {@code Object.toString}, which contains a memory address.
     */
    Object contents();

    /** Returns the kind of any message: if it does not describe itself, the simple name of its class. */
    static String kindOf(Message message) {
        return message instanceof SelfDescribingMessage described
                ? described.kind()
                : message.getClass().getSimpleName();
    }
}
