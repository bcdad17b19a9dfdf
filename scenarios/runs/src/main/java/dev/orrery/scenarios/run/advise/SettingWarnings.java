package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.judge.JudgedRun;
import dev.orrery.scenarios.run.measure.GuessedTime;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The warnings about settings, often defaults, that made a run differ from the experiment that its scenario seems to describe. */
final class SettingWarnings {
    private static final List<String> STALE_READ_CHECKS = List.of("read-your-writes", "monotonic-reads");

    private SettingWarnings() {}

    /** Returns the warning for quorums that allow stale reads, with the checks for them that a scenario lacks. */
    private static Optional<FaultWarning> staleReads(Scenario scenario) {
        List<String> missing = new ArrayList<>(STALE_READ_CHECKS);
        scenario.checks().forEach(check -> missing.remove(check.name()));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(FaultWarning.ofSetting(
                        "system.options",
                        "these quorums allow stale reads: to fail on them, list " + String.join(" and ", missing)
                                + " under 'checks', beside the checks that you want to keep"));
    }

    /** Returns a warning if a scheduled job timed out, because the history does not show whether it wrote afterwards. */
    static Optional<FaultWarning> timedOutJob(RequestLedger ledger) {
        return ledger.all().stream()
                .filter(job -> job.name().equals("job") && job.timedOut())
                .findFirst()
                .map(
                        job -> FaultWarning.ofSetting(
                                "workload.timeout",
                                "the job of " + job.client() + " timed out at " + Durations.brief(job.endedAt())
                                        + ", so it counts as not completed, even if it wrote afterwards: if it was only slow or paused, raise 'workload.timeout'"));
    }

    static List<FaultWarning> of(JudgedRun judged) {
        PlayedRun played = judged.measured().played();
        MeasuredRequests requests = judged.measured().requests();

        Scenario scenario = played.scenario();
        RequestLedger ledger = requests.ledger();
        List<FaultWarning> warnings = new ArrayList<>();

        warnings.addAll(
                HeldBackLoad.warnings(scenario, requests, played.clients().ids().size(), judged.hasViolation()));

        triggeredInTheWarmUp(played, ledger).ifPresent(warnings::add);
        isolatedSeparately(scenario).ifPresent(warnings::add);
        if (judged.outcome().verdict() != Verdict.FAIL
                && !judged.notGuaranteed().isEmpty()) {
            staleReads(scenario).ifPresent(warnings::add);
        }
        // Without a threshold, no verdict says that the printed times rest on a guess.
        if (judged.thresholds().isEmpty() && !judged.hasViolation()) {
            GuessedTime.in(played)
                    .ifPresent(guess -> warnings.add(
                            FaultWarning.ofSetting(guess.key(), "the times depend on " + guess.timeAndFix())));
        }
        return warnings;
    }

    /** Warns about a fault whose time the validation could not know. */
    private static Optional<FaultWarning> triggeredInTheWarmUp(PlayedRun played, RequestLedger ledger) {
        return played.faults().triggered().stream()
                .filter(fault -> played.scenario().warmUp() > 0 && fault.at() < ledger.from())
                .filter(fault -> !played.faults().withoutEffect().containsKey(fault.id()))
                .findFirst()
                .map(
                        fault -> FaultWarning.ofSetting(
                                "warm-up",
                                "the " + fault.planned().fault().kind() + " at " + Durations.brief(fault.at())
                                        + " started during the warm-up, so the measurements can miss its cost: trigger it later, or set a shorter 'warm-up'"));
    }

    private static Optional<FaultWarning> isolatedSeparately(Scenario scenario) {
        return scenario.faults().faults().stream()
                .filter(planned -> planned.fault() instanceof Partition partition
                        && partition.shape() == Partition.Shape.ISOLATE
                        && partition.target().mode() == Target.Mode.ALL
                        && partition.target().nodes().size() > 1)
                .findFirst()
                .map(planned -> FaultWarning.ofSetting(
                        "faults",
                        "a partition also isolates its targets from each other: to keep them together, use 'groups'"));
    }
}
