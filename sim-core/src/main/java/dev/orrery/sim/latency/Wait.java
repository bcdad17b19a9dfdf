package dev.orrery.sim.latency;

/**
 * A part of the time that a request waited, and where it waited.
 *
 * @param node the name of the node; empty if the request was in its client
 * @param role the node's role at that time, or {@code down} or {@code paused}; empty if it had none
 * @param timer the name of the timer that ended this wait with another attempt; empty if no timer did
 */
public record Wait(Kind kind, String node, String role, String timer, long nanos) {
    /** The state of a request's latest messages. */
    public enum Kind {
        /** A message was on its way to or from the node. */
        TRANSIT("in transit"),
        /** A partition dropped a message to or from the node. */
        PARTITION("lost in a partition"),
        /** A message to or from the node was lost or corrupted in the network, or its receiver was down. */
        LOST("lost"),
        /** A full queue dropped a message to or from the node. */
        OVERFLOW("lost to a full queue"),
        /** A message had arrived at the node, and waited for it or used its CPU. */
        QUEUED("queued"),
        /** The node had received a message, and had not responded or passed it on. */
        UNANSWERED("no response"),
        /** The node's machine or a link to it refused a message. */
        REFUSED("refused"),
        /** The node ended the request with an error. */
        REJECTED("error response"),
        /** The client had a response or had given up an attempt, and had not sent its next message. */
        BACKOFF("backoff"),
        /** The request was due but its client was busy or down, or its client was paused. */
        BUSY_CLIENT("busy client"),
        /** The client had not sent any message. */
        CLIENT("in the client");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /** Returns the name in charts and in JSON. */
        public String label() {
            return label;
        }
    }
}
