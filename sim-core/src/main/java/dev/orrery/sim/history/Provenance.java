package dev.orrery.sim.history;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The origin of a history that a simulation recorded, with everything needed to rerun its checks.
 *
 * @param workload the name of the workload
 * @param options the workload's options that differ from their defaults, as they are written in a scenario
 * @param checks the names of the checks that the run applied to the history
 */
public record Provenance(String workload, Map<String, String> options, List<String> checks) {

    /** Copies the collections. */
    public Provenance {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
        checks = List.copyOf(checks);
    }
}
