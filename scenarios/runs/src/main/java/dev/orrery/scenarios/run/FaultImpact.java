package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.NodeReports.RoleChange;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.NetworkFault;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.LockStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The calculation of a run's {@link ImpactTable}. Each request and each outage belongs to one period. Times are in virtual nanoseconds. */
final class FaultImpact {
    /** The time without a failed or slow request that shows a recovery. It is also the period of an instantaneous fault. */
    private static final long QUIET = 1_000_000_000;

    /** The difference in percentage points from which zones or operations are listed separately. */
    private static final int MIN_SPREAD = 20;

    /** The number of requests from which such a difference, or a median, counts. */
    private static final int MIN_REQUESTS = 10;

    private static final int MAX_NAMES = 3;

    /** The length from which a label lists no further kind of fault. */
    private static final int MAX_LABEL = 40;

    private static final String ZONE = "zone ";

    private final RunSetup setup;
    private final RequestMetrics metrics;
    private final String operation;
    private final List<Request> byDueTime;
    private final Set<Long> openOutages = new TreeSet<>();

    /** The wait that was unusually long before the first fault. A long fault raises the median of the whole run. */
    private long slowBeforeFaults = Long.MAX_VALUE;

    /** Overlapping faults, and what the clients saw of them. */
    private static final class Period {
        final List<ExecutedFault> faults = new ArrayList<>();
        final List<Request> requests = new ArrayList<>();
        final Map<String, Measured> zoneOutages = new TreeMap<>();
        long from;
        long until;

        /** The time before which its requests were due, including the recovery. */
        long reach;

        @Nullable
        Measured recovery;

        @Nullable
        Measured longestOutage;

        Period add(ExecutedFault fault) {
            faults.add(fault);
            from = faults.get(0).at();
            until = Math.max(until, fault.activeUntil());
            reach = Math.max(reach, fault.until() == fault.at() ? fault.at() + QUIET : until);
            return this;
        }

        void add(Outage outage, Measured length) {
            longestOutage = longer(longestOutage, length);
            if (recovery != null && outage.to() - from > recovery.nanos()) {
                recovery = new Measured(outage.to() - from, recovery.atLeast() || !outage.answered());
            }
        }

        boolean overlaps(Outage outage) {
            return from < outage.to()
                    && outage.from() < Math.max(reach, recovery == null ? 0 : from + recovery.nanos());
        }
    }

    FaultImpact(RunSetup setup, RequestMetrics metrics) {
        this.setup = setup;
        this.metrics = metrics;
        byDueTime = new ArrayList<>(metrics.ledger().all());
        byDueTime.sort(Comparator.comparingLong(Request::dueAt));
        operation = metrics.mainOperation();
    }

    ImpactTable table() {
        if (byDueTime.isEmpty()) {
            return ImpactTable.NONE;
        }
        List<Period> periods = new ArrayList<>();
        for (ExecutedFault fault : metrics.faults()) {
            if (periods.isEmpty() || fault.at() >= periods.get(periods.size() - 1).reach) {
                periods.add(new Period());
            }
            periods.get(periods.size() - 1).add(fault);
        }
        List<Request> before = periods.isEmpty() ? List.of() : endedBefore(periods.get(0).from);
        slowBeforeFaults = before.size() < MIN_REQUESTS ? Long.MAX_VALUE : Outages.unusualWait(before);
        // If requests also fail without a fault, their failures cannot show when a fault's impact ended.
        if (before.stream().noneMatch(this::isHurt)) {
            for (int i = 0; i < periods.size(); i++) {
                followRecovery(
                        periods.get(i),
                        i == 0 ? 0 : periods.get(i - 1).reach,
                        i + 1 < periods.size() ? periods.get(i + 1).from : Long.MAX_VALUE);
            }
        }
        Period rest = assignRequests(periods);
        metrics.noticeableOutages()
                .forEach(outage -> periodOf(outage, periods, rest).add(outage, length(outage, metrics)));
        for (String zone :
                setup.options.reports() ? setup.simulation().history().zones() : List.<String>of()) {
            RequestMetrics ofZone = metrics.inZone(zone);
            for (Outage outage : ofZone.noticeableOutages()) {
                periodOf(outage, periods, rest)
                        .zoneOutages
                        .merge(ZONE + zone, length(outage, ofZone), FaultImpact::longer);
            }
        }
        List<ImpactPeriod> rows = new ArrayList<>(List.of(row(rest, true)));
        periods.forEach(period -> rows.add(row(period, true)));
        Map<String, String> idle = setup.faults().withoutEffect();
        setup.faults().executed().stream()
                .filter(fault -> idle.containsKey(fault.id()))
                .forEach(fault -> rows.add(row(new Period().add(fault), false)));
        rows.sort(Comparator.comparingLong(ImpactPeriod::from));
        return new ImpactTable(operation, rows, metrics.atLeastFrom(), List.copyOf(openOutages));
    }

    private static Period periodOf(Outage outage, List<Period> periods, Period rest) {
        return periods.stream()
                .filter(period -> period.overlaps(outage))
                .findFirst()
                .orElse(rest);
    }

    private Measured length(Outage outage, RequestMetrics seenBy) {
        Measured length = seenBy.measured(outage);
        if (length.atLeast()) {
            openOutages.add(length.nanos());
        }
        return length;
    }

    private static Measured longer(@Nullable Measured known, Measured other) {
        return known != null && known.nanos() >= other.nanos() ? known : other;
    }

    /** Adds each request to the first period that it overlaps, and returns the period of the other requests. */
    private Period assignRequests(List<Period> periods) {
        Period rest = new Period();
        int first = 0;
        for (Request request : byDueTime) {
            while (first < periods.size() && periods.get(first).reach <= request.dueAt()) {
                first++;
            }
            boolean overlaps = first < periods.size() && periods.get(first).from <= request.endedAt();
            (overlaps ? periods.get(first) : rest).requests.add(request);
        }
        return rest;
    }

    private List<Request> dueBetween(long from, long until) {
        return byDueTime.subList(
                Bisection.first(byDueTime.size(), index -> byDueTime.get(index).dueAt() >= from),
                Bisection.first(byDueTime.size(), index -> byDueTime.get(index).dueAt() >= until));
    }

    /** Examines only the second half of the time, because the first half includes the startup. */
    private List<Request> endedBefore(long time) {
        return dueBetween(time / 2, time).stream()
                .filter(request -> request.endedAt() < time)
                .toList();
    }

    /** Returns whether a request failed or was slow. A contender for a lock, or a request with a longer timeout, is meant to wait. */
    private boolean isHurt(Request request) {
        long wait = request.latency() - request.workNanos();
        return request.missed()
                || ((wait >= slowBeforeFaults || metrics.isUnusuallyLong(wait))
                        && metrics.lockStep(request.name()) != LockStep.ACQUIRE
                        && request.timeout() <= setup.scenario.workload().timeout());
    }

    /** Extends a period for as long as requests keep failing or being slow, at most until the next period. */
    private void followRecovery(Period period, long previous, long next) {
        long lastDue = period.from;
        long lastEnd = period.from;
        long lastHealthy = -1;
        long proof = QUIET;
        boolean isQuiet = true;
        for (Request request : dueBetween(previous, next)) {
            boolean isOwn = request.endedAt() >= period.from
                    && (request.dueAt() < period.reach || request.endedAt() < next || !isQuiet);
            if (isOwn && isHurt(request)) {
                // Rare failures need a longer time without any to show that they have stopped.
                proof = Math.max(proof, 2 * (request.dueAt() - lastDue));
                lastDue = request.dueAt();
                lastEnd = Math.max(lastEnd, request.endedAt());
                period.reach = Math.max(period.reach, lastDue + 1);
                isQuiet = false;
            } else if (request.succeeded()) {
                lastHealthy = request.dueAt();
                isQuiet |= lastHealthy - QUIET >= lastDue;
                if (lastHealthy - QUIET >= Math.max(period.reach, lastEnd)) {
                    break;
                }
            }
        }
        period.reach = isQuiet ? period.reach : next;
        boolean isProven = isQuiet && lastHealthy - lastEnd >= (period.until <= lastHealthy ? 0 : proof);
        boolean wasHurt = !isQuiet || lastEnd > period.from;
        period.recovery = wasHurt || lastHealthy >= period.from
                ? new Measured(Math.min(lastEnd, next) - period.from, wasHurt && !isProven)
                : null;
    }

    private ImpactPeriod row(Period period, boolean effective) {
        RequestLedger ledger = metrics.ledger().with(period.requests);
        Map<String, RequestCounts> parts = setup.options.reports() ? parts(period, ledger) : Map.of();

        List<String> kinds = period.faults.stream()
                .map(fault -> fault.planned().fault().kind())
                .distinct()
                .toList();
        return new ImpactPeriod(
                period.faults.stream().map(ExecutedFault::id).toList(),
                kinds,
                setup.options.reports() ? label(period.faults, kinds) : "",
                period.from,
                period.faults.isEmpty() || period.until == Long.MAX_VALUE ? null : period.until,
                effective,
                ledger.counts(),
                p99(RunMetrics.timed(
                        ledger, operation.equals(LatencyFigures.ALL) ? Threshold.ALL_OPERATIONS : operation)),
                period.longestOutage,
                period.recovery,
                parts,
                period.zoneOutages);
    }

    private static @Nullable Measured p99(List<Request> timed) {
        if (timed.isEmpty()) {
            return null;
        }
        long p99 = LatencyDistribution.of(timed).quantile(0.99);
        return new Measured(p99, RequestMetrics.shortestCutShort(timed).orElse(Long.MAX_VALUE) <= p99);
    }

    /** Returns the requests by zone if the zones fared differently, or else by operation if the operations did. */
    private Map<String, RequestCounts> parts(Period period, RequestLedger ledger) {
        if (period.zoneOutages.isEmpty() && period.requests.stream().noneMatch(Request::missed)) {
            return Map.of();
        }
        long noticeable =
                (period.longestOutage == null ? 0 : period.longestOutage.nanos()) + ZoneFigures.MIN_OUTAGE_NANOS;
        Map<String, RequestCounts> zones =
                counts(ledger, request -> ZONE + setup.simulation().history().zoneOf(request.client()));
        if (differ(zones) || period.zoneOutages.values().stream().anyMatch(outage -> outage.nanos() >= noticeable)) {
            return zones;
        }
        // The steps of a sequence count as one request, so they have no separate success rates.
        Map<String, RequestCounts> operations = counts(ledger, Request::name);
        return operation.equals(LatencyFigures.ALL) && differ(operations) ? operations : Map.of();
    }

    private static Map<String, RequestCounts> counts(RequestLedger ledger, Function<Request, String> part) {
        Map<String, RequestCounts> counts = new TreeMap<>();
        ledger.all().stream()
                .collect(Collectors.groupingBy(part, TreeMap::new, Collectors.toList()))
                .forEach((name, own) -> counts.put(name, ledger.with(own).counts()));
        counts.values().removeIf(each -> each.due() == 0);
        return counts;
    }

    private static boolean differ(Map<String, RequestCounts> counts) {
        long[] percents = counts.values().stream()
                .filter(each -> each.decided() >= MIN_REQUESTS)
                .mapToLong(each -> 100 * each.ok() / each.decided())
                .sorted()
                .toArray();
        return percents.length > 0 && percents[percents.length - 1] - percents[0] >= MIN_SPREAD;
    }

    /** Lists as many kinds of fault as fit, each with its targets. */
    private String label(List<ExecutedFault> faults, List<String> kinds) {
        StringBuilder label = new StringBuilder();
        int omitted = faults.size();
        for (String kind : kinds) {
            List<ExecutedFault> same = faults.stream()
                    .filter(fault -> fault.planned().fault().kind().equals(kind))
                    .toList();
            String words = ((same.size() == 1 ? "" : same.size() + "x ") + kind + " " + targets(same)).strip();
            if (label.length() > 0 && label.length() + words.length() > MAX_LABEL) {
                return label + " + " + omitted + " more";
            }
            label.append(label.length() == 0 ? "" : " + ").append(words);
            omitted -= same.size();
        }
        return faults.isEmpty() ? "no fault" : label.toString();
    }

    /** Lists the nodes that faults hit. Roles change between faults, so only a single fault shows them. */
    private String targets(List<ExecutedFault> faults) {
        Set<String> nodes = new LinkedHashSet<>();
        for (ExecutedFault fault : faults) {
            List<List<String>> groups =
                    fault.planned().fault().action() instanceof NetworkFault.Partition cut ? cut.groups() : List.of();
            // A node on both sides of a partition loses no link.
            fault.nodes().stream()
                    .filter(node -> groups.size() != 2 || !groups.get(1).contains(node.name()))
                    .forEach(
                            node -> nodes.add(node.name() + (faults.size() == 1 ? role(node.name(), fault.at()) : "")));
        }
        return nodes.size() > MAX_NAMES ? nodes.size() + " nodes" : String.join(", ", nodes);
    }

    /** Returns a suffix for a node that had an exclusive role, such as leader, when a fault hit it. */
    private String role(String node, long time) {
        String suffix = "";
        for (RoleChange change : setup.reports().roles) {
            if (change.at() <= time && change.node().equals(node)) {
                suffix = RoleRank.of(change.role()) == RoleRank.FIRST
                        ? " (" + change.role() + ")"
                        : change.at() < time ? "" : suffix;
            }
        }
        return suffix;
    }
}
