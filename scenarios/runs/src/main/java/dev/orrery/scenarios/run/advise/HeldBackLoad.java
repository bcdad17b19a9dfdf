package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.ExecutedFault;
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
import java.util.Set;

/** The warnings about requests that had to wait in their clients, because the clients were too few. */
final class HeldBackLoad {
    /** The wait for a busy client from which a request counts as held back, in nanoseconds. */
    private static final long MIN_WAIT = 1_000_000;

    private static final String POOL = "workload.driver.max-pool-size";

    private HeldBackLoad() {}

    /** The waits for busy clients. */
    private static final class Waits {
        long held;
        long longest;

        void add(Request request, long wait) {
            held += wait > MIN_WAIT ? Math.max(1, request.count()) : 0;

            longest = Math.max(longest, wait);
        }

        /** Returns whether more than 1% of the requests waited, which can move the p99, or any request for its whole timeout. */
        boolean matter(long due, long timeout) {
            return 100 * held > due || longest > timeout;
        }
    }

    /** The requests that a client has to catch up on after it was stopped. Times are in nanoseconds. */
    private static final class Backlog {
        long until = -1;
        long longestWait;

        /** Adds the next request, and returns whether the backlog explains its wait. Waits that keep growing show a shortage of clients. */
        boolean explains(Request request, long wait, boolean wasDueWhileStopped) {
            if (wasDueWhileStopped) {
                longestWait = Math.max(longestWait, wait);
            } else if (request.dueAt() > until) {
                return false;
            }
            until = Math.max(until, request.endedAt());
            return wait <= longestWait;
        }
    }

    static List<FaultWarning> warnings(
            Scenario scenario, MeasuredRequests requests, int clients, boolean hasViolation) {
        RequestLedger ledger = requests.ledger();
        WorkloadSpec workload = scenario.workload();
        boolean hasRate = workload.canBeElastic()
                || !(workload.hooks().setsOwnPace()
                        || workload.hooks().ignoredKeys().contains("rate"));
        int pool = workload.driver().maxPoolSize();
        boolean isPooled = pool > 0 && pool < clients;
        boolean isLimited = isPooled || !workload.load().isElastic() || clients == Load.MAX_ELASTIC_CLIENTS;
        // The clients of a lock send in pairs, and are meant to wait for each other.
        if (!hasRate || !isLimited || !(workload.load() instanceof Load.Open open) || open.inPairs()) {
            return List.of();
        }
        Map<String, Long> busyUntil = new HashMap<>();
        Map<String, Backlog> backlogs = new HashMap<>();
        Waits busy = new Waits();

        long due = 0;
        for (Request request : ledger.between(0, ledger.until()).due()) {
            long blockedUntil = isPooled ? request.sentAt() : busyUntil.getOrDefault(request.client(), 0L);
            long wait = Math.min(request.sentAt(), blockedUntil) - request.dueAt();
            busyUntil.merge(request.client(), request.endedAt(), Math::max);
            boolean isDueToStop = backlogs.computeIfAbsent(request.client(), client -> new Backlog())
                    .explains(request, wait, wait > MIN_WAIT && wasStopped(request, requests.faults()));
            if (request.dueAt() >= ledger.from()) {
                due += request.count();
                busy.add(request, isDueToStop ? 0 : wait);
            }
        }
        List<FaultWarning> warnings = new ArrayList<>();
        boolean hasLimits = !scenario.thresholds().isEmpty();
        if (busy.matter(due, workload.timeout())) {
            String what = " delayed " + Counted.grouped(busy.held) + " of " + Counted.of(due, "request") + " by up to "
                    + Durations.brief(busy.longest) + ": ";
            FaultWarning shortage = isPooled
                    ? FaultWarning.ofSetting(
                            POOL, "a pool of " + Counted.of(pool, "connection") + what + "raise '" + POOL + "'")
                    : FaultWarning.ofSetting(
                            "workload.clients", Counted.of(clients, "busy client") + what + advice(scenario));
            warnings.add(hasLimits || (!hasViolation && waitsShow(scenario, ledger)) ? shortage : shortage.minor());
        }

        return warnings;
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

    private static String advice(Scenario scenario) {
        WorkloadSpec workload = scenario.workload();
        if (workload.zones().total() > 0) {
            return "raise the numbers in 'workload.zones'";
        } else if (workload.load().isElastic()) {
            return "set a higher 'workload.clients'";
        }
        return workload.canBeElastic() && scenario.schedule().equals(Schedule.TIME)
                ? "omit or raise 'workload.clients'"
                : "raise 'workload.clients', or lower 'workload.rate'";
    }
}
