package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.OwnMetrics;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The warnings about settings, often defaults, that made a run differ from the experiment that its scenario seems to describe. */
final class SettingWarnings {
    /** The wait for a busy client from which a request counts as held back, in nanoseconds. */
    private static final long MIN_WAIT = 1_000_000;

    private static final String POOL = "workload.driver.max-pool-size";

    private SettingWarnings() {}

    static List<FaultWarning> of(PlayedRun played, RequestMetrics requests, Verdict verdict, boolean hasViolation) {
        RunSetup setup = played.setup();
        Scenario scenario = setup.scenario;
        RequestLedger ledger = requests.ledger();
        List<FaultWarning> warnings = new ArrayList<>();
        BlockingSettings.of(setup, ledger).ifPresent(warnings::add);
        heldBackLoad(scenario, requests, played.clients().size())
                .map(warning -> scenario.thresholds().isEmpty() && (hasViolation || !waitsShow(scenario, ledger))
                        ? warning.minor()
                        : warning)
                .ifPresent(warnings::add);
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
        if (verdict == Verdict.PASS) {
            excusedByTheHeal(played, requests).ifPresent(warnings::add);
            pooledSteps(scenario, ledger).ifPresent(warnings::add);
            slowWithoutCpu(scenario).ifPresent(warnings::add);
            understatedOutage(scenario, requests).ifPresent(warnings::add);
        }
        // A safeguard can also cause the outage that misses a threshold.
        if (!hasViolation) {
            setup.cluster()
                    .safeguards()
                    .forEach((option, what) -> warnings.add(FaultWarning.ofSetting("system.options." + option, what)));
        }
        return warnings;
    }

    /** Warns about a fault whose time the validation could not know. */
    private static Optional<FaultWarning> triggeredInTheWarmUp(RunSetup setup, RequestLedger ledger) {
        return setup.faults().triggered().stream()
                .filter(fault -> setup.scenario.warmUp() > 0 && fault.at() < ledger.from())
                .filter(fault -> !setup.faults().withoutEffect().containsKey(fault.id()))
                .findFirst()
                .map(
                        fault -> FaultWarning.ofSetting(
                                "warm-up",
                                "the " + fault.planned().fault().kind() + " at " + Durations.brief(fault.at())
                                        + " started during the warm-up, so measurements and thresholds can miss its cost: trigger it later, or set a shorter 'warm-up'"));
    }

    /** Warns if a missed limit would be met without the requests that were due before the first leader served any. */
    static Optional<FaultWarning> startup(Threshold missed, RunMetrics run, RequestMetrics requests) {
        long servedAt = requests.ledger().all().stream()
                .filter(Request::succeeded)
                .mapToLong(Request::endedAt)
                .reduce(Long.MAX_VALUE, Math::min);
        long backlogUntil = requests.ledger().all().stream()
                .filter(request -> request.dueAt() < servedAt)
                .mapToLong(Request::endedAt)
                .reduce(servedAt, Math::max);
        boolean isStartup = missed.kind().needsRequests()
                && !run.scenario.system().hasServices()
                && run.scenario.system().provider().roles().contains("leader")
                && servedAt > run.from(Metric.of(missed))
                && servedAt < run.until(Metric.of(missed))
                && requests.faults().stream().allMatch(fault -> fault.at() > backlogUntil);
        if (!isStartup) {
            return Optional.empty();
        }
        Threshold later = missed.during(servedAt, missed.part().until());
        return run.measured(Metric.of(later))
                .filter(value -> new ThresholdCheck(later, run).result(value).verdict() == Verdict.PASS)
                .map(value -> FaultWarning.ofSetting(
                        "warm-up",
                        missed.label()
                                + " missed its limit only because of requests before the first leader responded at "
                                + Durations.brief(servedAt) + ": to exclude them, set a longer 'warm-up'"));
    }

    /** Warns if busy clients delayed more than 1% of the requests, which can move the p99, or any request for its whole timeout. */
    private static Optional<FaultWarning> heldBackLoad(Scenario scenario, RequestMetrics requests, int clients) {
        RequestLedger ledger = requests.ledger();
        WorkloadSpec workload = scenario.workload();
        boolean hasRate = workload.canBeElastic()
                || !(workload.provider().setsOwnPace()
                        || workload.provider().ignoredKeys().contains("rate"));
        int pool = workload.driver().maxPoolSize();
        boolean isPooled = pool > 0 && pool < clients;
        boolean isLimited = isPooled || !workload.load().isElastic() || clients == Load.MAX_ELASTIC_CLIENTS;
        if (!hasRate || !isLimited || !(workload.load() instanceof Load.Open)) {
            return Optional.empty();
        }
        Map<String, Long> busyUntil = new HashMap<>();
        long due = 0;
        long held = 0;
        long longest = 0;
        Request last = null;
        for (Request request : ledger.between(0, ledger.until()).due()) {
            long blockedUntil = isPooled ? request.sentAt() : busyUntil.getOrDefault(request.client(), 0L);
            long wait = Math.min(request.sentAt(), blockedUntil) - request.dueAt();
            busyUntil.merge(request.client(), request.endedAt(), Math::max);
            if (request.dueAt() >= ledger.from()) {
                due += request.count();
                held += wait > MIN_WAIT ? Math.max(1, request.count()) : 0;
                last = wait > longest ? request : last;
                longest = Math.max(longest, wait);
            }
        }
        if (100 * held <= due && longest <= workload.timeout()) {
            return Optional.empty();
        }
        if (last != null && wasStopped(last, requests.faults())) {
            return Optional.of(
                    FaultWarning.ofSetting(
                            "workload.clients",
                            "requests that were due at " + last.client()
                                    + " while it was down or paused waited for its return, so they count in the latency, the success rate and the recovery"));
        }
        String what = " held the load back, and delayed " + Counted.grouped(held) + " of " + Counted.of(due, "request")
                + " by up to " + Durations.brief(longest) + ": ";
        return Optional.of(
                isPooled
                        ? FaultWarning.ofSetting(
                                POOL, "a pool of " + Counted.of(pool, "connection") + what + "raise '" + POOL + "'")
                        : FaultWarning.ofSetting(
                                "workload.clients", Counted.of(clients, "client") + what + advice(scenario)));
    }

    private static boolean wasStopped(Request request, List<ExecutedFault> faults) {
        return faults.stream()
                .filter(fault -> Set.of("kill", "stop", "pause")
                        .contains(fault.planned().fault().kind()))
                .filter(fault -> fault.at() <= request.dueAt() && request.dueAt() < fault.activeUntil())
                .flatMap(fault -> fault.nodes().stream())
                .anyMatch(node -> node.name().equals(request.client()));
    }

    /** Returns whether the waits in the clients raise the median or the p99 of the latency by more than a quarter, or exceed the timeout. */
    private static boolean waitsShow(Scenario scenario, RequestLedger ledger) {
        LatencyDistribution with = LatencyDistribution.of(ledger.due().stream().mapToLong(Request::latency));
        LatencyDistribution without =
                LatencyDistribution.of(ledger.due().stream().mapToLong(Request::serviceTime));
        return 4 * with.median() > 5 * without.median()
                || 4 * with.quantile(0.99) > 5 * without.quantile(0.99)
                || ledger.due().stream()
                        .anyMatch(request -> request.sentAt() - request.dueAt()
                                > scenario.workload().timeout());
    }

    private static Optional<FaultWarning> excusedByTheHeal(PlayedRun played, RequestMetrics requests) {
        RunSetup setup = played.setup();
        Heal heal = setup.scenario.faults().heal();
        return heal == null
                        || setup.faults().unhealed().isEmpty()
                        || played.waiting()
                                .unrecovered(requests.waiting(), heal.at())
                                .isEmpty()
                ? Optional.empty()
                : Optional.of(
                        FaultWarning.ofSetting(
                                "heal",
                                "some clients or keys never succeeded again, perhaps because a server stayed faulty: to judge them, set 'heal.core: all'"));
    }

    private static String advice(Scenario scenario) {
        WorkloadSpec workload = scenario.workload();
        if (workload.zones().total() > 0) {
            return "raise the numbers in 'workload.zones'";
        } else if (workload.load().isElastic()) {
            return "set a higher 'workload.clients'";
        }
        return workload.canBeElastic() && scenario.schedule().equals(Schedule.TIME)
                ? "omit or raise 'workload.clients'"
                : "each of 'workload.clients' sends one request at a time";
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
                .map(
                        node -> FaultWarning.ofSetting(
                                "network.distances",
                                node
                                        + " is in no zone, so 'network.distances' does not apply to its messages: to put a server further away, add a 'delay' fault"));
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
        return Optional.of(Metric.of(limit))
                .filter(metric -> metric.measure().isLatency() && metric.name().matches(OwnMetrics.NAME))
                .flatMap(new OwnMetrics(simulation.metrics(), simulation.now())::value)
                .map(
                        own -> FaultWarning.ofSetting(
                                "thresholds." + limit.name(),
                                limit.name()
                                        + " limits the clients' latency, not your metric with the same name: rename your metric"));
    }

    private static Optional<FaultWarning> ignoredPart(Threshold limit) {
        boolean ignoresAll =
                limit.kind() == MetricKind.WRITES_LOST && !limit.part().equals(Threshold.Part.WHOLE);
        boolean ignoresZone =
                !limit.kind().needsRequests() && !limit.part().zone().isEmpty();
        String scope = ignoresAll ? "the whole run: remove 'from', 'until' and 'zone'" : "all zones: remove 'zone'";
        return ignoresAll || ignoresZone
                ? Optional.of(FaultWarning.ofSetting(
                        "thresholds." + limit.name(), limit.name() + " is measured for " + scope))
                : Optional.empty();
    }

    private static Optional<FaultWarning> pooledSteps(Scenario scenario, RequestLedger ledger) {
        String first = ledger.all().isEmpty() ? "" : ledger.all().get(0).name();
        return scenario.thresholds().stream()
                .filter(limit -> limit.kind().isLatency()
                        && limit.f().equals(Threshold.ALL_OPERATIONS)
                        && scenario.workload().mix().parts().containsKey(first)
                        && scenario.system().provider().lockStep(first) != null)
                .findFirst()
                .map(limit -> FaultWarning.ofSetting(
                        "thresholds",
                        limit.name() + " pools all steps of the lock: to limit the wait for it, use " + first
                                + "-latency"));
    }

    private static Optional<FaultWarning> understatedOutage(Scenario scenario, RequestMetrics requests) {
        boolean isUnderstated = scenario.workload().load() instanceof Load.Closed
                && scenario.thresholds().stream()
                        .filter(limit -> limit.kind().isShare()
                                || (limit.kind().isLatency() && !limit.kind().isLongest()))
                        .anyMatch(limit -> hasTroubleAfter(limit.part().from(), requests));
        return isUnderstated
                ? Optional.of(
                        FaultWarning.ofSetting(
                                "workload.think",
                                "with 'think', clients send nothing while they wait, so percentages and percentiles understate an outage: use 'rate', or a threshold on 'unavailable'"))
                : Optional.empty();
    }

    private static boolean hasTroubleAfter(long time, RequestMetrics requests) {
        return requests.noticeableOutages().stream().anyMatch(outage -> outage.to() > time)
                || requests.ledger().due().stream().anyMatch(request -> request.missed() && request.endedAt() > time);
    }
}
