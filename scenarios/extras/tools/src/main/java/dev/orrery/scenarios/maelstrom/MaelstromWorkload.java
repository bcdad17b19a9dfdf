package dev.orrery.scenarios.maelstrom;

import java.util.Locale;

/** Maelstrom's workloads, with the lines for them in a scenario. */
public enum MaelstromWorkload {
    ECHO("name: echo"),
    UNIQUE_IDS("name: unique-ids"),
    BROADCAST("name: broadcast, options: {quiet: %4$ds}"),
    G_SET("name: g-set, options: {quiet: %4$ds}"),
    G_COUNTER("name: g-counter, options: {quiet: %4$ds}"),
    PN_COUNTER("name: pn-counter, options: {quiet: %4$ds}"),
    KAFKA("name: kafka, options: {quiet: %4$ds, writes-per-key: %3$d}, keys: {count: %1$d}"),
    LIN_KV(
            "name: register, options: {writes-per-key: %3$d}, mix: {read: 1, write: 1, cas: 1, delete: 0}, keys: {count: %1$d}"),
    TXN_LIST_APPEND("name: list-append, options: {max-steps: %2$d, writes-per-key: %3$d}, keys: {count: %1$d}"),
    TXN_RW_REGISTER("name: rw-register, options: {max-steps: %2$d, writes-per-key: %3$d}, keys: {count: %1$d}");

    private final String lines;

    MaelstromWorkload(String lines) {
        this.lines = lines;
    }

    /** Returns Maelstrom's name for the workload. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns its keys under {@code workload}. */
    String keys(int keyCount, int maxSteps, int maxWrites, int quietSeconds) {
        return String.format(Locale.ROOT, lines, keyCount, maxSteps, maxWrites, quietSeconds);
    }

    /** Returns whether each client ends with a read. */
    boolean endsWithRead() {
        return this == BROADCAST || this == G_SET || this == G_COUNTER || this == PN_COUNTER || this == KAFKA;
    }
}
