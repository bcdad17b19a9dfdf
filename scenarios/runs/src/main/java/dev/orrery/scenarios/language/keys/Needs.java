package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.history.History;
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
            Measure.named(name)
                    .ifPresent(measure ->
                            warn(name, measure.isLatency() ? missingOperation(name) : unmetNeed(measure), entry.key()));
        }
    }

    private @Nullable String missingOperation(String metric) {
        String f = ThresholdsForm.operation(metric);
        // Operations that cannot be planned may be sent regardless of the mix, as final reads are.
        boolean isOptional = workload.provider().plannable().stream()
                .anyMatch(example -> example.f().equals(f));
        return unless(
                !isOptional
                        || workload.mix().parts().getOrDefault(f, 0L) > 0
                        || !workload.planned().isEmpty(),
                f + " in the workload's mix");
    }

    private @Nullable String unmetNeed(Measure measure) {
        List<String> roles = system.provider().roles();
        return switch (measure) {
            case WRITES_LOST ->
                unless(reports(measure.word()), "a system that counts lost writes, such as primary-copy");
            case REPLICA_LAG -> unless(reports(measure.word()), "a system with a replicated log, such as raft-kv");
            case SEVERAL_LEADERS ->
                unless(
                        reports(measure.word()) && (roles.contains("leader") || roles.contains("primary")),
                        "a system with a leader");
            case SEVERAL_HOLDERS -> unless(roles.contains("holder"), "a lock, such as raft-lock");
            case TAKEOVER, NEEDLESS_LOSSES ->
                unless(
                        lockUsage() instanceof Leadership,
                        "the leader-election workload on a lock (for the failover of servers, use unavailable)");
            case DUPLICATE_RUNS, MISSED_PERIODS -> unless(lockUsage() instanceof JobRuns, "the scheduled-job workload");
            case UNAVAILABLE ->
                unless(!(lockUsage() instanceof JobRuns), "continuous requests (for a job, use missed-periods)");
            default ->
                unless(
                        !measure.isBalance() || reports("balance") || reports(measure.word()),
                        "a system with a hash ring, such as dynamo-kv");
        };
    }

    private @Nullable LockUsage lockUsage() {
        return workload.provider().lockUsage(workload.options(), new History(), List.of(), 0);
    }

    private boolean reports(String metric) {
        return system.provider().reports(metric, system.options());
    }

    private static @Nullable String unless(boolean isMet, String need) {
        return isMet ? null : need;
    }

    private void warn(String name, @Nullable String need, YamlNode place) {
        if (need != null) {
            scope.problem(
                    ProblemCode.NEVER_APPLIES, place, "'" + name + "' cannot apply to this scenario: it needs " + need);
        }
    }
}
