package dev.orrery.scenarios.replay;

import dev.orrery.scenarios.explore.ClientBounds;
import dev.orrery.sim.explore.Step;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The path of a counterexample, from the header of its trace.
 *
 * @param extent the numbers of clients and operations
 * @param steps the steps after all nodes have booted
 */
public record RecordedPath(ClientBounds extent, List<Step> steps) {
    /** Keeps a copy. */
    public RecordedPath {
        steps = List.copyOf(steps);
    }

    /**
     * Reads the path.
     *
     * @return null if the trace is that of a run
     * @throws IllegalArgumentException if a step is invalid
     */
    static @Nullable RecordedPath of(JsonNode settings) {
        if (!settings.path("scheduler").asString("").equals("exhaustive")) {
            return null;
        }
        List<Step> steps = new ArrayList<>();
        settings.path("way").forEach(step -> steps.add(Step.parse(step.asString())));
        return new RecordedPath(
                new ClientBounds(
                        settings.path("clients").asInt(),
                        settings.path("operations").asInt()),
                steps);
    }
}
