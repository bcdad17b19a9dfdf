package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A message that chooses its kind and its contents in traces, such as one that carries an object of a hosted library. Any other message has
 * the name of its class and the values of its components.
 */
@API(status = STABLE, since = "0.2.0")
public interface SelfDescribingMessage extends Message {
    /** Returns the kind, such as {@code VoteRequest}, by which faults, traces and reports distinguish messages. It never changes. */
    String kind();

    /**
     * Returns the contents for traces: a text, or a value that a message may contain. They must be the same in each run. The default text of
     * objects is not, since it contains a memory address.
     */
    Object contents();

    /** Returns the kind of any message: if it does not describe itself, the simple name of its class. */
    static String kindOf(Message message) {
        return message instanceof SelfDescribingMessage described
                ? described.kind()
                : message.getClass().getSimpleName();
    }
}
