package dev.orrery.sim.history.file;

import dev.orrery.sim.history.Measurement;
import dev.orrery.sim.request.RequestCounts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The form of a {@link Measurement} in the first event of a history. */
final class MeasurementField {
    static final String NAME = "measured";

    private static final int OUTCOMES = 7;

    private MeasurementField() {}

    static Map<String, Object> of(Measurement measured) {
        Map<String, Object> zones = new LinkedHashMap<>();
        measured.zones().forEach((zone, requests) -> {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("counts", List.copyOf(requests.counts().byOutcome().values()));
            fields.put(
                    "withUnsent", List.copyOf(requests.withUnsent().byOutcome().values()));
            fields.put("responses", requests.responses());
            fields.put("heldUp", List.copyOf(requests.unsent().keySet()));
            fields.put("unsent", List.copyOf(requests.unsent().values()));
            fields.put("unlisted", requests.unlisted());
            fields.put("outage", requests.outage());
            zones.put(zone, fields);
        });
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("from", measured.from());
        fields.put("until", measured.until());
        fields.put("timeout", measured.timeout());
        fields.put("operation", measured.operation());
        fields.put("completed", measured.completed());
        fields.put("cancelled", measured.cancelled());
        fields.put("doubt", measured.doubt());
        fields.put("zones", zones);
        return fields;
    }

    /** Reads the field; null if it has another form, as a field with that name has in another program's history. */
    static @Nullable Measurement read(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> fields
                && fields.get("from") instanceof Long from
                && fields.get("until") instanceof Long until
                && fields.get("timeout") instanceof Long timeout
                && fields.get("operation") instanceof String operation
                && fields.get("completed") instanceof Long completed
                && fields.get("doubt") instanceof String doubt
                && fields.get("zones") instanceof Map<?, ?> written)) {
            return null;
        }
        Map<String, Measurement.Requests> zones = new LinkedHashMap<>();
        written.forEach((zone, requests) -> zones.computeIfAbsent(String.valueOf(zone), _ -> requests(requests)));
        List<Integer> cancelled =
                numbers(fields.get("cancelled")).stream().map(Long::intValue).toList();
        return zones.size() == written.size() && zones.containsKey("")
                ? new Measurement(from, until, timeout, operation, completed, cancelled, doubt, zones)
                : null;
    }

    private static Measurement.@Nullable Requests requests(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> fields)) {
            return null;
        }
        RequestCounts counts = counts(fields.get("counts"));
        RequestCounts withUnsent = counts(fields.get("withUnsent"));
        List<Long> heldUp = numbers(fields.get("heldUp"));
        List<Long> behind = numbers(fields.get("unsent"));
        Map<Integer, Long> unsent = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(heldUp.size(), behind.size()); i++) {
            unsent.put(heldUp.get(i).intValue(), behind.get(i));
        }
        return counts != null
                        && withUnsent != null
                        && fields.get("responses") instanceof Long responses
                        && fields.get("unlisted") instanceof Long unlisted
                ? new Measurement.Requests(
                        counts, withUnsent, responses, unsent, unlisted, numbers(fields.get("outage")))
                : null;
    }

    private static @Nullable RequestCounts counts(@Nullable Object value) {
        List<Long> all = numbers(value);
        return all.size() == OUTCOMES
                ? new RequestCounts(all.get(0), all.get(1), all.get(2), all.get(3), all.get(4), all.get(5), all.get(6))
                : null;
    }

    private static List<Long> numbers(@Nullable Object value) {
        return value instanceof List<?> list
                ? list.stream()
                        .filter(Long.class::isInstance)
                        .map(Long.class::cast)
                        .toList()
                : List.of();
    }
}
