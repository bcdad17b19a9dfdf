package dev.orrery.sim.network;

/**
 * The reasons for which a message is lost.
 *
 * <p>A trace names the condition that lost the message, such as {@code partition:f1}, or else the reason itself.
 */
public enum DropReason {
    /** Lost at random, by the network itself or by a fault. */
    LOSS("loss"),
    /** Lost because the configuration has a {@link Delivery} that says so. */
    DELIVERY("delivery"),
    /** Sent over, or still in flight on, a link that is cut. */
    PARTITION("partition"),
    /** Without room in the queue of a link with limited bandwidth. */
    QUEUE_FULL("queue-full"),
    /** Damaged in flight, detected and discarded by its receiver. */
    CORRUPTION("corrupt"),
    /** Sent to an incarnation that has ended. */
    DOWN("down"),
    /** Sent to a machine whose process has ended. The sender learns of it. */
    REFUSED("refused"),
    /** Arrived at a server whose CPU had a full queue. */
    OVERLOAD("overload");

    private final String text;

    DropReason(String text) {
        this.text = text;
    }

    /** Returns whether a link lost the message, as opposed to its receiver. */
    public boolean isOnLink() {
        return this != DOWN && this != REFUSED && this != OVERLOAD;
    }

    /**
     * Returns the reason as a trace has it.
     *
     * @param condition label of the condition that lost the message, such as {@code loss:f2}; empty if none did
     */
    public String text(String condition) {
        if (this == QUEUE_FULL) {
            return text + condition.substring(Math.max(0, condition.indexOf(':')));
        }
        return condition.isEmpty() ? text : condition;
    }
}
