package dev.orrery.scenarios.result;

import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * The parts of a {@link RunResult} that are newer than its released components.
 *
 * @param overlaps the longest overlap of leaders, and the longest overlap of lock holders
 * @param switchedOff the checks that were not exercised because their feature is switched off, unless the scenario names them
 * @param notGuaranteed the checks that only counted violations because the system's options allow them, each with the reason
 */
@API(status = API.Status.INTERNAL)
public record RunDetails(
        ImpactTable impact, List<Overlap> overlaps, List<String> switchedOff, Map<String, String> notGuaranteed) {
    static final RunDetails NONE = new RunDetails(ImpactTable.NONE, List.of(), List.of(), Map.of());

    /** A time in which several nodes had an exclusive role. */
    @API(status = API.Status.INTERNAL)
    public record Overlap(String role, String description) {
        /** Returns the label that goes with the description. */
        public String label() {
            return role.equals("holder") ? "two holders" : "two leaders";
        }
    }
}
