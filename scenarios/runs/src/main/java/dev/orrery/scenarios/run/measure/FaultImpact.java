package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold.During;
import dev.orrery.scenarios.result.Harm;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.scenarios.run.measure.Stretches.Stretch;
import dev.orrery.scenarios.run.observe.RoleTerms.Succession;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.check.RecordedFacts;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.node.Roles;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.LockStep;
import java.util.ArrayList;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calculation of a run's {@link ImpactTable}. Times are in virtual nanoseconds. */
public final class FaultImpact {
    /** The difference in percentage points from which zones or operations are listed separately. */
    private static final int MIN_SPREAD = 20;

    /** The number of requests from which a percentage counts. */
    static final int MIN_REQUESTS = 10;

    /** The number of consecutive successes whose mean can be the usual latency. */
    private static final int USUAL_REQUESTS = 20;

    private static final int MAX_CLIENTS = 3;
    private static final String ZONE = "zone ";
    private static final String HOLDER = "holder";
    private static final List<String> SUCCEEDED_ROLES =
            Stream.concat(Roles.LEADERS.stream(), Stream.of(HOLDER)).toList();

    private final PlayedRun played;
    private final FaultLabels labels;

    private final MeasuredRequests metrics;
    private final Stretches stretches;
    private final String operation;

    /** The name that thresholds have for the operation. */
    private final String f;

    private final long slowFrom;
    private @Nullable Boolean hasCaches;
    private @Nullable List<Row> knownRows;

    private final Set<Long> openOutages = new TreeSet<>();

    /** A stretch with what its clients saw. The time without a fault joins several stretches. */
    private record Row(
            Stretch stretch,
            List<Stretch> joined,
            List<Request> requests,
            List<Outage> outages,
            Map<String, Measured> zoneOutages) {
        /** Returns the active and instantaneous faults, or else the faults that it follows. */
        List<ExecutedFault> faults() {
            return Stream.concat(
                            stretch.active().stream(),
                            stretch.ended().stream()
                                    .filter(fault -> stretch.active().isEmpty() || fault.at() == stretch.from()))
                    .toList();
        }
    }

    FaultImpact(PlayedRun played, MeasuredRequests metrics) {
        this.played = played;
        labels = new FaultLabels(played);

        this.metrics = metrics;
        stretches = new Stretches(metrics.faults(), played.measuredUntil());
        operation = metrics.mainOperation();
        f = MeasuredRequests.thresholdName(operation);
        slowFrom = Math.max(
                Outages.MIN_NANOS,
                Outages.MIN_MEDIANS
                        * usualLatency(metrics.ledger().only(Request::succeeded).all()));
    }

    /** Returns the lowest mean of consecutive successes. A median of the whole run would hide a slowdown that lasts for most of it. */
    private static long usualLatency(List<Request> successes) {
        int size = Math.min(USUAL_REQUESTS, successes.size());
        long lowest = size == 0 ? 0 : Long.MAX_VALUE;
        long sum = 0;
        for (int i = 0; i < successes.size(); i++) {
            sum += Math.max(0, successes.get(i).serviceTime()) / size;
            if ((i + 1) % size == 0) {
                lowest = Math.min(lowest, sum);
                sum = 0;
            }
        }
        return lowest;
    }

    /** Returns the numbers of each period. */
    public ImpactTable table() {
        return table(/* isDetailed= */ false);
    }

    /** Returns the numbers, with the details that only a report needs: hit rates, where the requests waited, and the recorded facts. */
    ImpactTable detailedTable() {
        return table(/* isDetailed= */ true);
    }

    private ImpactTable table(boolean isDetailed) {
        if (metrics.ledger().all().isEmpty()) {
            return ImpactTable.NONE;
        }
        List<ImpactPeriod> periods = new ArrayList<>(
                rows().stream().map(row -> period(row, isDetailed)).toList());
        played.faults().executed().stream()
                .filter(fault ->
                        played.faults().withoutEffect().containsKey(fault.id()) && fault.at() < played.measuredUntil())
                .forEach(fault -> periods.add(ImpactPeriod.withoutEffect(fault, labels.of(fault))));
        periods.sort(Comparator.comparingLong(ImpactPeriod::from));
        return new ImpactTable(
                operation,
                periods,
                isDetailed ? metrics.atLeastFrom() : atLeastFromOfMain(),
                List.copyOf(openOutages),
                slowFrom,
                isDetailed ? facts(periods) : List.of());
    }

    private Map<String, Long> atLeastFromOfMain() {
        return metrics.latencies(f)
                .atLeastFrom()
                .map(nanos -> Map.of(operation, nanos))
                .orElse(Map.of());
    }

    /** Restricts some requests and their outages to those that count in the rows with faults, or in the row without. */
    MeasuredRequests only(MeasuredRequests some, During during) {
        List<Row> rows = rows();
        Row first = rows.get(0);
        // A harmless change, such as a new node, has a row although no fault is active.
        Set<Request> requests = rows.stream()
                .filter(row -> row.faults().isEmpty() || (row.stretch().active().isEmpty() && !hasHarm(row)))
                .flatMap(row -> row.requests().stream())
                .collect(Collectors.toSet());
        boolean isFirst = during == During.NO_FAULT;
        return some.only(
                request -> requests.contains(request) == isFirst,
                outage -> first.joined().contains(stretches.all.get(indexOf(outage))) == isFirst);
    }

    /** Returns the time without a fault, and then the stretches. The former includes each harmless stretch that follows a fault's end. */
    private List<Row> rows() {
        if (knownRows == null) {
            knownRows = findRows();
        }
        return knownRows;
    }

    private List<Row> findRows() {
        List<List<Request>> divided =
                stretches.divide(metrics.ledger().withoutLater().all());
        List<Row> rows = new ArrayList<>();
        for (Stretch stretch : stretches.all) {
            rows.add(new Row(
                    stretch,
                    new ArrayList<>(List.of(stretch)),
                    divided.get(rows.size()),
                    new ArrayList<>(),
                    new TreeMap<>()));
        }
        metrics.outages()
                .noticeable()
                .forEach(outage -> rows.get(indexOf(outage)).outages().add(outage));
        for (String zone : played.history().zones()) {
            MeasuredRequests ofZone = metrics.inZone(zone);
            for (Outage outage : ofZone.outages().noticeable()) {
                rows.get(indexOf(outage)).zoneOutages().merge(ZONE + zone, length(outage, ofZone), FaultImpact::longer);
            }
        }
        List<Row> kept = new ArrayList<>(rows.subList(0, 1));
        long outageEnd = 0;
        for (Row row : rows.subList(1, rows.size())) {
            if (row.faults().stream()
                            .allMatch(fault -> fault.at() < fault.activeUntil()
                                    && fault.activeUntil() <= row.stretch().from())
                    && !hasHarm(row)) {
                // An outage can outlast its fault, and delay requests by too little to call them slow.
                for (Request request : row.requests()) {
                    kept.get(request.dueAt() < outageEnd ? kept.size() - 1 : 0)
                            .requests()
                            .add(request);
                }
                kept.get(0).joined().add(row.stretch());
            } else {
                outageEnd = row.outages().stream().mapToLong(Outage::to).reduce(outageEnd, Math::max);
                kept.add(
                        row.stretch().active().isEmpty() && hasHarm(row)
                                ? untilRecovered(row, outageEnd, kept.get(0))
                                : row);
            }
        }
        return kept;
    }

    private boolean hasHarm(Row row) {
        return !row.outages().isEmpty()
                || !row.zoneOutages().isEmpty()
                || row.requests().stream().anyMatch(this::isHarmed);
    }

    /** Ends a row with the first success after its harm, and gives the rest to the time without a fault. Otherwise, a longer run would hide the harm. */
    private Row untilRecovered(Row row, long outageEnd, Row normal) {
        Stretch stretch = row.stretch();
        long harmEnd = row.requests().stream()
                .filter(this::isHarmed)
                .mapToLong(Request::dueAt)
                .reduce(Math.max(outageEnd, stretch.from()), Math::max);
        long until = row.requests().stream()
                .filter(request -> request.succeeded() && request.dueAt() > harmEnd)
                .mapToLong(request -> request.dueAt() + 1)
                .reduce(stretch.until(), Math::min);
        if (until == stretch.until()) {
            return row;
        }
        Map<Boolean, List<Request>> isLater =
                row.requests().stream().collect(Collectors.partitioningBy(request -> request.dueAt() >= until));
        normal.requests().addAll(isLater.getOrDefault(true, List.of()));
        normal.joined().add(new Stretch(until, stretch.until(), stretch.active(), stretch.ended()));
        Stretch recovery = new Stretch(stretch.from(), until, stretch.active(), stretch.ended());
        return new Row(
                recovery,
                List.of(recovery),
                new ArrayList<>(isLater.getOrDefault(false, List.of())),
                row.outages(),
                row.zoneOutages());
    }

    /** An outage starts with the last response, which can be shortly before a fault. */
    private int indexOf(Outage outage) {
        return stretches.of(outage.from(), outage.from() + Math.min(slowFrom, outage.length() / 2));
    }

    /** A request with a longer timeout is meant to wait, and so is a contender for a lock once it has asked. */
    private boolean isHarmed(Request request) {
        if (request.count() == 0 || request.arrivedAt() < metrics.ledger().from() || request.missed()) {
            return request.count() > 0
                    && request.arrivedAt() >= metrics.ledger().from();
        }
        return request.latency() - request.workNanos() >= slowFrom
                && request.timeout() <= played.scenario().workload().timeout()
                && (metrics.lockStep(request.name()) != LockStep.ACQUIRE
                        || request.sentAt() - request.dueAt() >= slowFrom);
    }

    private ImpactPeriod period(Row row, boolean isDetailed) {
        RequestLedger ledger = metrics.ledger().with(row.requests());
        List<ExecutedFault> faults = row.faults();
        long from = row.stretch().from();
        Measured outage = row.outages().stream()
                .map(each -> length(each, metrics))
                .reduce(FaultImpact::longer)
                .orElse(null);
        List<Request> harmed = ledger.only(this::isHarmed).due();
        long until = faults.stream().mapToLong(ExecutedFault::activeUntil).max().orElse(Long.MAX_VALUE);

        return new ImpactPeriod(
                faults.stream().map(ExecutedFault::id).toList(),
                kinds(faults.stream()),
                kinds(row.stretch().active().stream().filter(fault -> fault.at() < from)),
                labels.at(from, faults),
                from,
                until == Long.MAX_VALUE ? null : until,
                faults.isEmpty()
                        ? null
                        : (Long)
                                (row.stretch().until() == Long.MAX_VALUE
                                        ? ImpactPeriod.END
                                        : row.stretch().until()),
                /* effective= */ true,
                ledger.counts(),
                p99(ledger),
                outage,
                faults.isEmpty() ? null : recovery(row, harmed),
                parts(row, outage, ledger),
                row.zoneOutages(),
                faults.isEmpty() ? Map.of() : successions(row),
                isDetailed && hasCaches() ? hitRate(row) : null,
                isDetailed ? harm(row, harmed) : null);
    }

    /**
     * Returns the time until the harm ended, which is a lower bound unless its end was seen; null without harm or a success. While a fault
     * lasts, only a response that ends an outage of all zones shows an end, because the last of many scattered slow requests is chance.
     */
    private @Nullable Measured recovery(Row row, List<Request> harmed) {
        long from = row.stretch().from();
        long lastHarm = harmed.stream().mapToLong(Request::dueAt).max().orElse(-1);
        Outage outage =
                row.outages().isEmpty() ? null : row.outages().get(row.outages().size() - 1);
        long ofZones = row.zoneOutages().values().stream()
                .mapToLong(Measured::nanos)
                .max()
                .orElse(0);
        if (ofZones >= (outage == null ? 0 : outage.length()) + ZoneFigures.MIN_OUTAGE_NANOS) {
            return new Measured(ofZones, true);
        }
        if (outage != null && lastHarm <= outage.to()) {
            return new Measured(outage.to() - Math.min(outage.from(), from), !outage.answered());
        }
        boolean isConfirmed = (harmed.isEmpty() || row.stretch().active().isEmpty())
                && row.requests().stream().anyMatch(request -> request.succeeded() && request.dueAt() > lastHarm);
        return isConfirmed || !harmed.isEmpty() ? new Measured(Math.max(0, lastHarm - from), !isConfirmed) : null;
    }

    private @Nullable Harm harm(Row row, List<Request> harmed) {
        List<Outage> outages = row.outages();
        if (harmed.isEmpty() && outages.isEmpty()) {
            return null;
        }
        long outagesEnd =
                outages.isEmpty() ? 0 : outages.get(outages.size() - 1).to();
        List<Request> slow =
                harmed.stream().filter(request -> !request.missed()).toList();
        List<String> clients = clients(harmed);
        return new Harm(
                slow.stream().mapToLong(Request::count).sum(),
                harmed.stream()
                        .mapToLong(Request::dueAt)
                        .min()
                        .orElseGet(() -> outages.get(0).from()),
                harmed.stream().mapToLong(Request::dueAt).max().orElse(outagesEnd),
                harmed.stream().mapToLong(Request::endedAt).reduce(outagesEnd, Math::max),
                clients.size() <= Math.min(MAX_CLIENTS, harmed.size() / 2)
                                && clients.size() < clients(row.requests()).size()
                        ? clients
                        : List.of(),
                new RequestWaits(played)
                        .shares(
                                harmed.isEmpty()
                                        ? outages.stream()
                                                .flatMap(outage -> metrics.outages().during(outage).stream())
                                                .distinct()
                                                .toList()
                                        : harmed),
                new LatencySplit(
                                slow.stream().filter(Request::succeeded).toList(),
                                List.of(),
                                played.clients()::latencyParts)
                        .mean());
    }

    private List<String> clients(List<Request> requests) {
        return requests.stream()
                .map(Request::client)
                .distinct()
                .map(played.faults()::principal)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the facts of the whole run, and what else was recorded while requests failed or were slow. */
    private List<Fact> facts(List<ImpactPeriod> periods) {
        RecordedFacts recorded = played.facts();
        Set<Fact> facts = new LinkedHashSet<>(recorded.facts().during(0, Long.MAX_VALUE));
        periods.stream()
                .flatMap(period -> Stream.ofNullable(period.harm()))
                .forEach(harm -> Stream.ofNullable(recorded.further().between(harm.first(), harm.end()))
                        .forEach(reason -> facts.add(new Fact(harm.first(), harm.end(), reason))));
        return facts.stream().sorted(Comparator.comparingLong(Fact::from)).toList();
    }

    /** Returns the time from a row's start until the next term of each role whose former term belongs to that row. */
    private Map<String, Measured> successions(Row row) {
        long from = row.stretch().from();
        Map<String, Measured> times = new LinkedHashMap<>();
        for (String role : played.roles().isOneGroup() ? SUCCEEDED_ROLES : List.of(HOLDER)) {
            played.roles()
                    .terms()
                    .succession(role, from)
                    .filter(term -> belongsTo(row, term, role))
                    .map(Succession::successorFrom)
                    .ifPresent(next -> times.put(
                            role, new Measured(Math.min(next, played.endedAt()) - from, next > played.endedAt())));
        }
        return times;
    }

    /**
     * The end of a term belongs to the row that started with the last fault to hit its node, or else to the row in which it came. A lock
     * changes hands all the time, so its holder must have been hit.
     */
    private boolean belongsTo(Row row, Succession term, String role) {
        return metrics.faultsAt(term.at()).stream()
                .filter(fault -> fault.at() >= term.termFrom())
                .filter(fault ->
                        fault.nodes().stream().anyMatch(node -> node.name().equals(term.node())))
                .map(ExecutedFault::at)
                .max(Long::compare)
                .map(hitAt -> hitAt == row.stretch().from())
                .orElse(!role.equals(HOLDER) && term.at() < row.stretch().until());
    }

    private boolean hasCaches() {
        if (hasCaches == null) {
            hasCaches = Lookups.between(played, 0, Long.MAX_VALUE).hitRate().isPresent();
        }
        return hasCaches;
    }

    private @Nullable String hitRate(Row row) {
        long warmUp = metrics.ledger().from();
        return row.joined().stream()
                .map(stretch ->
                        Lookups.between(played, Math.max(warmUp, stretch.from()), Math.max(warmUp, stretch.until())))
                .reduce(Lookups::plus)
                .flatMap(Lookups::hitRate)
                .map(MetricKind.Unit.PERCENT::rounded)
                .orElse(null);
    }

    private Measured length(Outage outage, MeasuredRequests seenBy) {
        Measured length = seenBy.outages().measured(outage);
        if (length.atLeast()) {
            openOutages.add(length.nanos());
        }
        return length;
    }

    private static Measured longer(Measured one, Measured other) {
        return one.nanos() >= other.nanos() ? one : other;
    }

    /** Returns the p99 in the form that a result stores, which has no range. */
    private @Nullable Measured p99(RequestLedger ledger) {
        return metrics.latencies(MetricValues.timed(ledger, f))
                .percentile(0.99)
                .filter(_ -> ledger.counts().due() > 0)
                .map(p99 -> new Measured(p99.nanos(), p99.atLeast()))
                .orElse(null);
    }

    /** Returns the requests by zone if the zones fared differently, or else by operation if the operations did. */
    private Map<String, RequestCounts> parts(Row row, @Nullable Measured longest, RequestLedger ledger) {
        if (row.zoneOutages().isEmpty() && row.requests().stream().noneMatch(Request::missed)) {
            return Map.of();
        }
        long noticeable = (longest == null ? 0 : longest.nanos()) + ZoneFigures.MIN_OUTAGE_NANOS;
        Map<String, RequestCounts> zones = played.history().zones().isEmpty()
                ? Map.of()
                : counts(ledger, request -> ZONE + played.history().zoneOf(request.client()));
        if (differ(zones) || row.zoneOutages().values().stream().anyMatch(outage -> outage.nanos() >= noticeable)) {
            return zones;
        }
        // The steps of a sequence count as one request, so they have no separate success rates.
        Map<String, RequestCounts> operations =
                operation.equals(LatencyFigures.ALL) ? counts(ledger, Request::name) : Map.of();
        return differ(operations) ? operations : Map.of();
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
                .filter(each -> each.decided() >= MIN_REQUESTS)
                .sorted(Comparator.comparingLong(FaultImpact::percentOk))
                .toList();
        if (byShare.isEmpty()) {
            return false;
        }
        RequestCounts best = byShare.get(byShare.size() - 1);
        return percentOk(best) - percentOk(byShare.get(0)) >= MIN_SPREAD && missesClearlyMore(byShare.get(0), best);
    }

    /** Returns whether the odds of a missed request are more than twice the usual odds, and three standard deviations above them. */
    static boolean missesClearlyMore(RequestCounts requests, RequestCounts usual) {
        double missed = requests.missed();
        double usualShare = usual.missed() / (double) Math.max(1, usual.decided());
        double expected = usualShare * requests.decided();
        return missed * (1 - usualShare) > 2 * usualShare * requests.ok()
                && missed > expected + 3 * Math.sqrt(expected * (1 - usualShare));
    }

    private static long percentOk(RequestCounts counts) {
        return 100 * counts.ok() / counts.decided();
    }

    private static List<String> kinds(Stream<ExecutedFault> faults) {
        return faults.map(fault -> fault.planned().fault().kind()).distinct().toList();
    }
}
