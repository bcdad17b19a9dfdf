package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.PlannedFault;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes scenarios and fault plans as YAML: the inverse of reading. Defaults are left out.
 *
 * <pre>
 * faults:
 *   - partition: {target: {nodes: [n1]}}
 *     at: 5s
 *     for: 4s
 * </pre>
 */
public final class ScenarioWriter {

    private static final String FAULTS = "faults";

    private ScenarioWriter() {}

    /** Writes a scenario, which reads back as an equal one. */
    public static String write(Scenario scenario) {
        StringBuilder yaml = new StringBuilder();
        Optional<ScenarioKind> kind = Catalog.onClassPath().kinds().stream()
                .filter(each -> each.includes(scenario))
                .findFirst();
        Shape<Scenario> shape = kind.map(ScenarioKind::shape).orElse(ScenarioKeys.SHAPE);
        shape.entries(scenario).forEach((key, value) -> {
            if (key.equals(FAULTS)) {
                append(yaml, scenario.faults().faults());
            } else if (kind.isPresent() && key.equals(kind.get().key())) {
                yaml.append(kind.get().writeKey(scenario));
            } else {
                yaml.append(key).append(": ").append(value).append('\n');
            }
        });
        return yaml.append(scenario.defaults().comment()).toString();
    }

    /** Writes the planned faults as the key {@code faults}; empty if there are none. */
    public static String faults(FaultPlan plan) {
        StringBuilder yaml = new StringBuilder();
        append(yaml, plan.faults());
        return yaml.toString();
    }

    private static void append(StringBuilder yaml, List<PlannedFault> faults) {
        if (faults.isEmpty()) {
            return;
        }
        yaml.append(FAULTS).append(":\n");
        for (PlannedFault fault : faults) {
            String mark = "  - ";
            for (Map.Entry<String, String> entry :
                    FaultKeys.SHAPE.entries(fault).entrySet()) {
                yaml.append(mark)
                        .append(entry.getKey())
                        .append(": ")
                        .append(entry.getValue())
                        .append('\n');
                mark = "    ";
            }
        }
    }
}
