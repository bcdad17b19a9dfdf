package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.NodeReports.RoleChange;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.scenarios.run.measure.FaultPeriods.Period;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.scenarios.run.play.RunSetup;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.LinkFault;
import dev.orrery.sim.fault.Links;
import dev.orrery.sim.fault.NetworkFault;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The calculation of a run's {@link ImpactTable}. Times are in virtual nanoseconds. */
public final class FaultImpact {

    /** The difference in percentage points from which zones or operations are listed separately. */
    private static final int MIN_SPREAD = 20;

    private static final int MAX_NAMES = 3;

    /** The length from which a label lists no further kind of fault. */
    private static final int MAX_LABEL = 40;

    private static final String ZONE = "zone ";

    private final PlayedRun played;
    private final RunSetup setup;
    private final MeasuredRequests metrics;
    private final String operation;

    /** The name that thresholds have for the operation. */
    private final String f;

    private final Set<Long> openOutages = new TreeSet<>();

    public FaultImpact(PlayedRun played, MeasuredRequests metrics) {
        this.played = played;
        setup = played.setup();
        this.metrics = metrics;

        operation = metrics.mainOperation();
        f = MeasuredRequests.thresholdName(operation);
    }

    public ImpactTable table() {
        if (metrics.ledger().all().isEmpty()) {
            return ImpactTable.NONE;
        }
        List<Outage> outages = metrics.noticeableOutages();
        FaultPeriods periods = new FaultPeriods(metrics, outages, setup.scenario());
        outages.forEach(outage -> add(periods.of(outage), outage));
        for (String zone :
                setup.options().reports() ? setup.simulation().history().zones() : List.<String>of()) {
            MeasuredRequests ofZone = metrics.inZone(zone);
            for (Outage outage : ofZone.noticeableOutages()) {
                Period period = periods.of(outage);
                Measured length = length(outage, ofZone);
                period.zoneOutages.merge(ZONE + zone, length, FaultImpact::longer);
                extendRecovery(period, period.from, outage, length);
            }
        }
        List<ImpactPeriod> rows = new ArrayList<>(List.of(row(periods.withoutFault, true)));
        periods.all.forEach(period -> rows.add(row(period, true)));
        Map<String, String> idle = setup.faults().withoutEffect();
        setup.faults().executed().stream()
                .filter(fault -> idle.containsKey(fault.id()))
                .forEach(fault -> rows.add(row(new Period().add(fault), false)));
        rows.sort(Comparator.comparingLong(ImpactPeriod::from));
        return new ImpactTable(operation, rows, atLeastFrom(), List.copyOf(openOutages));
    }

    /** A sweep needs only the main operation. */
    private Map<String, Long> atLeastFrom() {
        return setup.options().reports()
                ? metrics.atLeastFrom()
                : metrics.atLeastFrom(metrics.ledger(), f, MetricValues.timed(metrics.ledger(), f))
                        .map(nanos -> Map.of(operation, nanos))
                        .orElse(Map.of());
    }

    private void add(Period period, Outage outage) {
        Measured length = length(outage, metrics);
        period.longestOutage = longer(period.longestOutage, length);
        // An outage starts with the last response, which can be shortly before its fault.
        extendRecovery(period, Math.min(period.from, outage.from()), outage, length);
    }

    private static void extendRecovery(Period period, long start, Outage outage, Measured length) {
        Measured recovery = period.recovery;
        long untilItsEnd = outage.to() - start;
        if (recovery != null && untilItsEnd >= recovery.nanos()) {
            // If a success ended it, only its start is uncertain.
            boolean isEndOpen = length.atLeast()
                    && period.requests.stream()
                            .noneMatch(request -> request.succeeded() && request.endedAt() == outage.to());
            period.recovery = new Measured(untilItsEnd, recovery.atLeast() || isEndOpen);
        }
    }

    private Measured length(Outage outage, MeasuredRequests seenBy) {
        Measured length = seenBy.measured(outage);
        if (length.atLeast()) {
            openOutages.add(length.nanos());
        }
        return length;
    }

    private static Measured longer(@Nullable Measured known, Measured other) {
        return known != null && known.nanos() >= other.nanos() ? known : other;
    }

    private ImpactPeriod row(Period period, boolean effective) {
        RequestLedger ledger = metrics.ledger().with(period.requests);
        Map<String, RequestCounts> parts = setup.options().reports() ? parts(period, ledger) : Map.of();

        return new ImpactPeriod(
                period.faults.stream().map(ExecutedFault::id).toList(),
                kinds(period.faults),
                kinds(period.during),
                setup.options().reports() ? label(period) : "",
                period.from,
                period.faults.isEmpty() || period.until == Long.MAX_VALUE ? null : period.until,
                period.faults.isEmpty()
                        ? null
                        : (Long) (period.reach == Long.MAX_VALUE ? ImpactPeriod.END : period.reach),
                effective,
                ledger.counts(),
                p99(ledger),
                period.longestOutage,
                period.recovery,
                parts,
                period.zoneOutages);
    }

    private @Nullable Measured p99(RequestLedger ledger) {
        List<Request> timed = MetricValues.timed(ledger, f);
        if (timed.isEmpty()) {
            return null;
        }
        long p99 = LatencyDistribution.of(timed).quantile(0.99);
        return new Measured(p99, metrics.atLeastFrom(ledger, f, timed).orElse(Long.MAX_VALUE) <= p99);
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
        List<RequestCounts> byShare = counts.values().stream()
                .filter(each -> each.decided() >= FaultPeriods.MIN_REQUESTS)
                .sorted(Comparator.comparingLong(FaultImpact::percentOk))
                .toList();
        if (byShare.isEmpty()) {
            return false;
        }
        RequestCounts best = byShare.get(byShare.size() - 1);
        return percentOk(best) - percentOk(byShare.get(0)) >= MIN_SPREAD
                && ImpactTable.missesClearlyMore(byShare.get(0), best);
    }

    private static long percentOk(RequestCounts counts) {
        return 100 * counts.ok() / counts.decided();
    }

    private static List<String> kinds(List<ExecutedFault> faults) {
        return faults.stream()
                .map(fault -> fault.planned().fault().kind())
                .distinct()
                .toList();
    }

    private String label(Period period) {
        String end = Durations.brief(period.until);
        boolean differs = period.from < period.until
                && period.until != period.reach
                && !end.equals(Durations.brief(period.reach));
        String during = kinds(period.during).size() == 1
                ? kinds(period.during).get(0) + " " + targets(period.during, /* hasRoles= */ false)
                : Counted.first(MAX_NAMES, kinds(period.during));
        return label(period.faults)
                + (!differs ? "" : period.until == Long.MAX_VALUE ? " until the end" : " (ended " + end + ")")
                + (period.during.isEmpty() ? "" : ", during " + during.strip())
                + (period.inheritsBacklog && period.during.isEmpty() ? ", while still recovering" : "")
                + (period.isInterrupted ? ", except later rows" : "");
    }

    /** Returns whether a fault impairs only links between servers, which is the default. */
    private boolean sparesClients(ExecutedFault fault) {
        return fault.planned().fault().action() instanceof LinkFault link
                && link.links().peers() == Links.Peers.SERVERS
                && !played.clients().isEmpty()
                && Collections.disjoint(fault.nodes(), played.clients());
    }

    /** Lists as many kinds of fault as fit, each with its targets. */
    private String label(List<ExecutedFault> faults) {
        StringBuilder label = new StringBuilder();
        int omitted = faults.size();
        Map<String, List<ExecutedFault>> groups = new LinkedHashMap<>();
        Function<ExecutedFault, String> time = fault ->
                fault.at() - faults.get(0).at() < FaultPeriods.QUIET ? "" : " at " + Durations.brief(fault.at());
        faults.forEach(fault -> groups.computeIfAbsent(
                        fault.planned().fault().kind() + time.apply(fault), first -> new ArrayList<>())
                .add(fault));
        for (List<ExecutedFault> same : groups.values()) {
            String kind = kinds(same).get(0);
            String words = ((same.size() == 1 ? "" : same.size() + "x ") + kind + " " + targets(same, same.size() == 1))
                            .strip()
                    + (same.stream().allMatch(this::sparesClients) ? " between servers" : "")
                    + time.apply(same.get(0));
            if (label.length() > 0 && label.length() + words.length() > MAX_LABEL) {
                return label + " + " + omitted + " more";
            }
            label.append(label.length() == 0 ? "" : " + ").append(words);
            omitted -= same.size();
        }
        return faults.isEmpty() ? "no fault" : label.toString();
    }

    /** Lists the nodes that faults hit. Roles change between faults, so only a single fault shows them. */
    private String targets(List<ExecutedFault> faults, boolean hasRoles) {
        Set<String> nodes = new LinkedHashSet<>();
        for (ExecutedFault fault : faults) {
            List<List<String>> groups =
                    fault.planned().fault().action() instanceof NetworkFault.Partition cut ? cut.groups() : List.of();
            // A node on both sides of a partition loses no link.
            fault.nodes().stream()
                    .filter(node -> groups.size() != 2 || !groups.get(1).contains(node.name()))
                    .forEach(node -> nodes.add(node.name() + (hasRoles ? role(node.name(), fault.at()) : "")));
        }
        return nodes.size() > MAX_NAMES ? nodes.size() + " nodes" : String.join(", ", nodes);
    }

    /** Returns a suffix for a node that had an exclusive role, such as leader, when a fault hit it. */
    private String role(String node, long time) {
        if (setup.scenario()
                .system()
                .resource()
                .filter(resource -> resource.name().equals(node))
                .isPresent()) {
            return " (resource)";
        }
        String suffix = "";
        for (RoleChange change : setup.reports().roles()) {
            if (change.at() <= time && change.node().equals(node)) {
                suffix = RoleRank.of(change.role()) == RoleRank.FIRST
                        ? " (" + change.role() + ")"
                        : change.at() < time ? "" : suffix;
            }
        }
        return suffix;
    }
}
