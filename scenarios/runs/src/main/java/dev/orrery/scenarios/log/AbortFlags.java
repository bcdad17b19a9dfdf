package dev.orrery.scenarios.log;

import java.util.regex.Pattern;

/** The flags with which HAProxy and Envoy log that a response broke off after its status was sent. */
final class AbortFlags {
    /** Any cause of termination during the transfer of data. */
    private static final Pattern HAPROXY = Pattern.compile("[^-L][DL].*");

    /** A closed or reset connection, a protocol error or a timeout. */
    private static final Pattern ENVOY = Pattern.compile(".*\\b(?:UC|DC|UR|LR|UPE|DPE|UT|SI|UMSDR)\\b.*");

    private final Rows rows;
    private final Pattern aborted;
    private final int field;

    AbortFlags(Columns columns) {
        rows = columns.rows;
        boolean isHaproxy = columns.dialect == Dialect.HAPROXY;
        aborted = isHaproxy ? HAPROXY : ENVOY;
        field = rows.names().indexOf(isHaproxy ? "termination_state" : "response_flags");
    }

    /** Returns the current row's flags if they contradict its successful status; otherwise an empty string. */
    String despite(String status) {
        // A tunnel, which has the status 101, normally ends in one of these ways.
        if (field < 0 || !(status.startsWith("2") || status.startsWith("3"))) {
            return "";
        }
        String flags = rows.get(field);
        return aborted.matcher(flags).matches() ? flags : "";
    }
}
