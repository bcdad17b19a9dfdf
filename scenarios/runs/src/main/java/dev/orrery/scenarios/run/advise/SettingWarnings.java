package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.OwnMetrics;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.judge.JudgedRun;
import dev.orrery.scenarios.run.judge.Rerun;
import dev.orrery.scenarios.run.judge.ThresholdCheck;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.measure.MetricValues;
import dev.orrery.scenarios.run.measure.WaitingRequests;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.scenarios.run.play.RunSetup;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The warnings about settings, often defaults, that made a run differ from the experiment that its scenario seems to describe. */
final class SettingWarnings {
    private static final List<String> STALE_READ_CHECKS = List.of("read-your-writes", "monotonic-reads");

    private SettingWarnings() {}

    /** Returns the warning for quorums that allow stale reads, with the checks for them that a scenario lacks. */
    static FaultWarning staleReads(Scenario scenario) {
        List<String> missing = new ArrayList<>(STALE_READ_CHECKS);
        scenario.checks().forEach(check -> missing.remove(check.name()));
        String advice = ": to fail on them, list " + String.join(" and ", missing)
                + " under 'checks', beside the checks that you want to keep";
        return FaultWarning.ofSetting(
                "system.options", "these quorums allow stale reads" + (missing.isEmpty() ? "" : advice));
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

    static List<FaultWarning> of(JudgedRun judged, Rerun rerun) {
        PlayedRun played = judged.measured().played();
        MeasuredRequests requests = judged.measured().requests();
        RunSetup setup = played.setup();
        Scenario scenario = setup.scenario();
        RequestLedger ledger = requests.ledger();
        List<FaultWarning> warnings = new ArrayList<>();
        BlockingSettings.of(setup, ledger, rerun).ifPresent(warnings::add);
        warnings.addAll(
                HeldBackLoad.warnings(scenario, requests, played.clients().size(), judged.hasViolation()));
        setup.faults().prolonged().stream()
                .limit(1)
                .forEach(fault -> warnings.add(FaultWarning.ofSetting(
                        "heal.core",
                        "the " + fault.planned().fault().kind() + " at " + Durations.brief(fault.at())
                                + " never ended, because the heal covered only "
                                + setup.faults().core().stream()
                                        .map(NodeId::name)
                                        .collect(Collectors.joining(", "))
                                + ": to restart and reconnect every server, set 'heal.core: all'")));
        triggeredInTheWarmUp(setup, ledger).ifPresent(warnings::add);
        outsideTheZones(scenario, setup).ifPresent(warnings::add);
        isolatedSeparately(scenario).ifPresent(warnings::add);
        scenario.thresholds().forEach(limit -> ignoredPart(limit).ifPresent(warnings::add));
        scenario.thresholds()
                .forEach(limit -> hiddenMetric(limit, setup.simulation()).ifPresent(warnings::add));
        if (judged.outcome().verdict() == Verdict.PASS) {
            excusedByTheHeal(played, requests).ifPresent(warnings::add);
            pooledSteps(scenario, ledger).ifPresent(warnings::add);
            slowWithoutCpu(scenario).ifPresent(warnings::add);
            understatedOutage(scenario, requests).ifPresent(warnings::add);
        }
        // A safeguard can also cause the outage that misses a threshold.
        if (!judged.hasViolation()) {
            setup.hooks()
                    .safeguards()
                    .forEach((option, what) -> warnings.add(FaultWarning.ofSetting("system.options." + option, what)));
        }
        return warnings;
    }

    /** Warns about a fault whose time the validation could not know. */
    private static Optional<FaultWarning> triggeredInTheWarmUp(RunSetup setup, RequestLedger ledger) {
        return setup.faults().triggered().stream()
                .filter(fault -> setup.scenario().warmUp() > 0 && fault.at() < ledger.from())
                .filter(fault -> !setup.faults().withoutEffect().containsKey(fault.id()))
                .findFirst()
                .map(
                        fault -> FaultWarning.ofSetting(
                                "warm-up",
                                "the " + fault.planned().fault().kind() + " at " + Durations.brief(fault.at())
                                        + " started during the warm-up, so measurements and thresholds can miss its cost: trigger it later, or set a shorter 'warm-up'"));
    }

    /** Warns if a missed limit would be met without the requests that were due before the first leader served any. */
    static Optional<FaultWarning> startup(Threshold missed, MeasuredRun measured) {
        MetricValues run = measured.metrics();
        MeasuredRequests requests = measured.requests();
        long servedAt = requests.ledger().all().stream()
                .filter(Request::succeeded)
                .mapToLong(Request::endedAt)
                .reduce(Long.MAX_VALUE, Math::min);
        long backlogUntil = requests.ledger().all().stream()
                .filter(request -> request.dueAt() < servedAt)
                .mapToLong(Request::endedAt)
                .reduce(servedAt, Math::max);
        boolean isStartup = missed.metric().kind().needsRequests()
                && measured.played().setup().scenario().system().electsLeader()
                && servedAt > run.from(missed.metric())
                && servedAt < run.until(missed.metric())
                && requests.faults().stream().allMatch(fault -> fault.at() > backlogUntil);
        if (!isStartup) {
            return Optional.empty();
        }
        Threshold later = missed.during(servedAt, missed.metric().part().until());
        return run.measured(later.metric())
                .filter(value ->
                        new ThresholdCheck(later, measured).result(value).verdict() == Verdict.PASS)
                .map(value -> FaultWarning.ofSetting(
                        "warm-up",
                        missed.metric().label()
                                + " missed its limit only because of requests before the first leader responded at "
                                + Durations.brief(servedAt) + ": to exclude them, set a longer 'warm-up'"));
    }

    private static Optional<FaultWarning> excusedByTheHeal(PlayedRun played, MeasuredRequests requests) {
        RunSetup setup = played.setup();
        Heal heal = setup.scenario().faults().heal();
        return heal == null
                        || heal.core().equals(Heal.ALL)
                        || setup.faults().unhealed().isEmpty()
                        || WaitingRequests.of(played)
                                .unrecovered(requests.waiting(), heal.at())
                                .isEmpty()
                ? Optional.empty()
                : Optional.of(
                        FaultWarning.ofSetting(
                                "heal",
                                "some clients or keys never succeeded again, perhaps because a server stayed faulty: to judge them, set 'heal.core: all'"));
    }

    private static Optional<FaultWarning> slowWithoutCpu(Scenario scenario) {
        for (PlannedFault planned : scenario.faults().faults()) {
            if (scenario.cpu().isEmpty()
                    && planned.fault().action() instanceof ProcessFault.Slow slow
                    && slow.cost() == ProcessFault.Slow.COST) {
                return Optional.of(FaultWarning.ofSetting(
                        "cpu",
                        "without 'cpu', a node that is " + slow.factor() + " times slower takes just "
                                + Durations.brief(slow.factor() * slow.cost())
                                + " per message: set 'cpu.service-time', or the fault's 'cost'"));
            }
        }
        return Optional.empty();
    }

    /** Warns if the protocol runs through a service, such as a proxy, to which no distance applies. */
    private static Optional<FaultWarning> outsideTheZones(Scenario scenario, RunSetup setup) {
        if (scenario.network().distances().isEmpty()) {
            return Optional.empty();
        }
        Set<String> services = setup.cluster().services().keySet();
        return setup.simulation().nodes().stream()
                .filter(node ->
                        services.contains(node.name()) && setup.cluster().takesPart(node))
                .findFirst()
                .map(node -> FaultWarning.ofSetting(
                        "network.distances",
                        node + " is in no zone, so 'network.distances' does not apply to its messages"));
    }

    private static Optional<FaultWarning> isolatedSeparately(Scenario scenario) {
        return scenario.faults().faults().stream()
                .filter(planned -> planned.fault() instanceof Partition partition
                        && partition.shape() == Partition.Shape.ISOLATE
                        && partition.target().mode() == Target.Mode.ALL
                        && (partition.target().nodes().size() > 1
                                || partition.target().zone() != null))
                .findFirst()
                .map(
                        planned -> FaultWarning.ofSetting(
                                "faults",
                                "a partition also isolates its targets from each other: to keep them together, use 'groups' or 'shape: zone'"));
    }

    private static Optional<FaultWarning> hiddenMetric(Threshold limit, Simulation simulation) {
        return Optional.of(limit.metric())
                .filter(metric -> metric.kind().isLatency() && metric.name().matches(OwnMetrics.NAME))
                .flatMap(new OwnMetrics(simulation.metrics(), simulation.now())::value)
                .map(
                        own -> FaultWarning.ofSetting(
                                "thresholds." + limit.metric().name(),
                                limit.metric().name()
                                        + " limits the clients' latency, not your metric with the same name: rename your metric"));
    }

    private static Optional<FaultWarning> ignoredPart(Threshold limit) {
        boolean ignoresAll = limit.metric().kind() == MetricKind.WRITES_LOST
                && !limit.metric().part().equals(Threshold.Part.WHOLE);
        boolean ignoresZone = !limit.metric().kind().needsRequests()
                && !limit.metric().part().zone().isEmpty();
        String scope = ignoresAll ? "the whole run: remove 'from', 'until' and 'zone'" : "all zones: remove 'zone'";
        return ignoresAll || ignoresZone
                ? Optional.of(FaultWarning.ofSetting(
                        "thresholds." + limit.metric().name(), limit.metric().name() + " is measured for " + scope))
                : Optional.empty();
    }

    private static Optional<FaultWarning> pooledSteps(Scenario scenario, RequestLedger ledger) {
        String first = ledger.all().isEmpty() ? "" : ledger.all().get(0).name();
        return scenario.thresholds().stream()
                .filter(limit -> limit.metric().kind().isLatency()
                        && limit.metric().f().equals(Threshold.ALL_OPERATIONS)
                        && scenario.workload().mix().parts().containsKey(first)
                        && scenario.system().hooks().lockStep(first) != null)
                .findFirst()
                .map(limit -> FaultWarning.ofSetting(
                        "thresholds",
                        limit.metric().name() + " pools all steps of the lock: to limit the wait for it, use " + first
                                + "-latency"));
    }

    private static Optional<FaultWarning> understatedOutage(Scenario scenario, MeasuredRequests requests) {
        boolean isUnderstated = scenario.workload().load() instanceof Load.Closed
                && scenario.thresholds().stream()
                        .filter(limit -> limit.metric().kind().isShare()
                                || (limit.metric().kind().isLatency()
                                        && !limit.metric().kind().isLongest()))
                        .anyMatch(limit -> hasTroubleAfter(limit.metric().part().from(), requests));
        return isUnderstated
                ? Optional.of(
                        FaultWarning.ofSetting(
                                "workload.think",
                                "with 'think', clients send nothing while they wait, so percentages and percentiles understate an outage: use 'rate', or a threshold on 'unavailable'"))
                : Optional.empty();
    }

    private static boolean hasTroubleAfter(long time, MeasuredRequests requests) {
        return requests.noticeableOutages().stream().anyMatch(outage -> outage.to() > time)
                || requests.ledger().due().stream().anyMatch(request -> request.missed() && request.endedAt() > time);
    }
}
