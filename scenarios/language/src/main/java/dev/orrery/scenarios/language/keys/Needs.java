package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.sim.check.Check;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The warnings about checks and metrics whose needs the system and the workload do not meet, with any seed. */
record Needs(SystemSpec system, WorkloadSpec workload, Scope scope) {

    /** Warns about each listed check that can never pass. */
    void checkChecks(List<Check> checks, YamlNode.Sequence places) {
        for (Check check : checks) {
            if (check instanceof Check.OnHistory onHistory) {
                YamlNode place = places.items().stream()
                        .filter(item -> item instanceof YamlNode.Scalar name
                                && name.text().equals(check.name()))
                        .findFirst()
                        .orElse(places);
                warn(
                        check.name(),
                        onHistory.make().get().unmetNeed(workload.mix().parts().keySet()),
                        place);
            }
        }
    }

    /** Warns about each threshold that can never be measured. */
    void checkThresholds(YamlNode.Mapping thresholds) {
        for (YamlNode.Entry entry : thresholds.entries()) {
            String name = entry.key().text();
            MetricKind.named(name)
                    .filter(metric -> system.provider().events().stream()
                            .noneMatch(event -> event.name().equals(name)))
                    .ifPresent(measure -> warn(
                            name,
                            measure.isLatency()
                                    ? missingOperation(name)
                                    : measure.unmetNeed(system, workload).orElse(null),
                            entry.key()));
        }
    }

    private @Nullable String missingOperation(String metric) {
        String f = Metric.operationIn(metric);
        // Operations that cannot be planned may be sent regardless of the mix, as final reads are.
        boolean isOptional = workload.hooks().plannable().stream()
                .anyMatch(example -> example.f().equals(f));
        boolean isSent = !isOptional
                || workload.mix().parts().getOrDefault(f, 0L) > 0
                || !workload.planned().isEmpty();
        return isSent ? null : f + " in the workload's mix";
    }

    private void warn(String name, @Nullable String need, YamlNode place) {
        if (need != null) {
            scope.problem(
                    ProblemCode.NEVER_APPLIES, place, "'" + name + "' cannot apply to this scenario: it needs " + need);
        }
    }
}
