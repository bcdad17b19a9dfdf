package dev.orrery.sim.trace;

import dev.orrery.sim.node.Message;
import org.jspecify.annotations.Nullable;

/** A message of a transport protocol. Steps show its meaning for the application, and only the trace has its header. */
public interface TransportMessage extends Message {
    /** Returns whether the message has no effect that the application can see. Steps do not list it among the sent messages. */
    boolean isAcknowledgement();

    /** Returns the data as one line; null if it has none, or is not mostly text. */
    @Nullable
    String text();

    /** Describes the message without its header. */
    String payload(PlainValues values);
}
