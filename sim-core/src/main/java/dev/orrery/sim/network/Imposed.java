package dev.orrery.sim.network;

/** A handle for an active link condition, which applies to a set of links until it is lifted. */
public final class Imposed {
    final LinkCondition condition;
    final LinkSet links;
    /** Name of the condition in traces, such as {@code loss:f2}. */
    final String label;

    long messages;
    boolean hasHit;

    Imposed(LinkCondition condition, LinkSet links, String label) {
        this.condition = condition;
        this.links = links;
        this.label = label;
    }

    /** Returns the number of messages that were sent over the affected links while the condition was active. */
    public long messages() {
        return messages;
    }

    /** Returns whether the condition has dropped, delayed, duplicated or corrupted a message. */
    public boolean hasHit() {
        return hasHit;
    }
}
