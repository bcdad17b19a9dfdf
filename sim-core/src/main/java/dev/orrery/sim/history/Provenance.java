package dev.orrery.sim.history;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a history that a simulation recorded, with everything needed to rerun its checks.
 *
 * @param workload the name of the workload
 * @param options the workload's options that differ from their defaults, as they are written in a scenario
 * @param checks the names of the checks that the run applied to the history
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record Provenance(String workload, Map<String, String> options, List<String> checks) {

    /** Copies the collections. */
    public Provenance {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
        checks = List.copyOf(checks);
    }

    /** Returns the provenance in the first event of a recorded history; null if it has none. */
    static @Nullable Provenance of(RecordedEvent first) {
        if (!(first.get(JepsenEvent.WORKLOAD) instanceof String workload)) {
            return null;
        }
        Map<String, String> options = new LinkedHashMap<>();
        if (first.get(JepsenEvent.OPTIONS) instanceof Map<?, ?> chosen) {
            chosen.forEach((name, value) -> options.put(String.valueOf(name), String.valueOf(value)));
        }
        List<String> checks = first.get(JepsenEvent.CHECKS) instanceof List<?> names
                ? names.stream().map(String::valueOf).toList()
                : List.of();
        return new Provenance(workload, options, checks);
    }
}
