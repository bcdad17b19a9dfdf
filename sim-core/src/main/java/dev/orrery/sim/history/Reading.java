package dev.orrery.sim.history;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * The fields of a recorded history that were read, so that a misunderstanding becomes visible. A text is empty if no field has that
 * meaning.
 *
 * @param order the field that orders the events, if it is not their time
 * @param time the field with the times
 * @param unit the unit of the times, such as {@code ms} or {@code date}; empty if it is unknown, and only their order is used
 * @param process the field with the process or client
 * @param operation the field with the name of the operation
 * @param answer the field with the answers
 * @param ignored all fields that were not used
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record Reading(
        String order, String time, String unit, String process, String operation, String answer, List<String> ignored) {
    /** The maximum number of ignored fields in the text. */
    private static final int MAX_NAMED = 5;

    /** Keeps a copy of the list. */
    public Reading {
        ignored = List.copyOf(ignored);
    }

    /** Returns the fields in one line, such as {@code time from t_ns, process from client, operation from f, answer from value}. */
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
