package dev.orrery.sim.history;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A summary of the fields that were read from a recorded history, so that you can spot a misinterpreted field. A string is empty if no
 * field serves that purpose.
 *
 * @param order the field that orders the events, if they are not ordered by time
 * @param time the field that contains the timestamps
 * @param unit the timestamp unit, such as {@code ms} or {@code date}; empty if it is unknown, in which case timestamps are used only for
 *     ordering
 * @param process the field that identifies the process or client
 * @param operation the field that contains the operation name
 * @param answer the field that contains the response
 * @param ignored all fields that were not used
 */
public record Reading(
        String order, String time, String unit, String process, String operation, String answer, List<String> ignored) {
    /** The maximum number of ignored fields in the text. */
    private static final int MAX_NAMED = 5;

    /** Copies the list. */
    public Reading {
        ignored = List.copyOf(ignored);
    }

    /** Returns a one-line summary, such as {@code time from t_ns, process from client, operation from f, response from value}. */
    public String text() {
        List<String> parts = new ArrayList<>();
        if (!order.isEmpty()) {
            parts.add("order from " + order);
        }
        if (!time.isEmpty()) {
            parts.add(from("time", time) + scale());
        } else if (order.isEmpty()) {
            parts.add("file order (no timestamps)");
        }
        parts.add(process.isEmpty() ? "no process" : from("process", process));
        parts.add(operation.isEmpty() ? "no operation names" : from("operation", operation));
        parts.add(answer.isEmpty() ? "no responses" : from("response", answer));
        String rest = ignored.size() > MAX_NAMED ? " and " + (ignored.size() - MAX_NAMED) + " more" : "";
        return String.join(", ", parts)
                + (ignored.isEmpty()
                        ? ""
                        : "; ignored: " + ignored.stream().limit(MAX_NAMED).collect(Collectors.joining(", ")) + rest);
    }

    private static String from(String role, String field) {
        return field.equals(role) ? role : role + " from " + field;
    }

    private String scale() {
        return switch (unit) {
            case "" -> " in an unknown unit (used only for ordering)";
            case "date" -> " as a date";
            default -> time.endsWith(unit) ? "" : " in " + unit;
        };
    }
}
