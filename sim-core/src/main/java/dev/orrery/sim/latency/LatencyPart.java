package dev.orrery.sim.latency;

/** A cause of latency. Each nanosecond of an operation is attributed to exactly one part. */
public enum LatencyPart {
    CLIENT_QUEUE("client queue", "The request was due, but its client was busy or had no connection."),
    NETWORK("network", "Messages were in transit, or held back by a link."),
    CPU_QUEUE("CPU queue", "Messages waited for a free core, or for a slow server."),
    CPU_SERVICE("CPU service", "A core was processing a message."),
    DISK("disk", "Reads, writes and syncs ran, or waited for earlier ones."),
    LEADER_OR_LOCK(
            "leader or lock", "The request waited for a leader election, or for a lock that another client held."),
    RETRIES("retries", "Attempts that failed, timed out or were redirected, and the backoff after them."),
    TIMERS("timers", "A process waited for its own timer, such as a heartbeat, a commit wait or the client's work."),
    PAUSE("pause", "A process on the path was paused."),
    UNATTRIBUTED("unattributed", "The cause is unknown. For example, the request waited for a server to boot.");

    private final String label;
    private final String description;

    LatencyPart(String label, String description) {
        this.label = label;
        this.description = description;
    }

    /** Returns the label used in summaries and reports, such as {@code CPU queue}. */
    public String label() {
        return label;
    }

    /** Returns a sentence that says what happened during this part. */
    public String description() {
        return description;
    }

    /** Returns the position of this part in arrays and lists of all parts. */
    @SuppressWarnings("EnumOrdinal") // Files store the parts by name.
    public int index() {
        return ordinal();
    }
}
