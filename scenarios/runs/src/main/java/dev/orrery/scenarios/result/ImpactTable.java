package dev.orrery.scenarios.result;

import dev.orrery.reports.plot.Table;
import dev.orrery.scenarios.Threshold;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.request.RequestCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The impact of each fault of a run on its clients.
 *
 * @param operation the operation whose latency the periods show: {@value LatencyFigures#ALL}, or the acquisition of a lock
 * @param periods the time without a fault, and then the faults by start time; empty if the run has no requests
 * @param atLeastFrom by operation, the shortest latency in nanoseconds that a timeout or the end of the run cut short
 * @param openOutages the lengths in nanoseconds of the outages whose start or end no client saw
 * @param showsWaits whether the latencies and recovery times are shown
 */
@API(status = API.Status.INTERNAL)
public record ImpactTable(
        String operation,
        List<ImpactPeriod> periods,
        Map<String, Long> atLeastFrom,
        List<Long> openOutages,
        boolean showsWaits) {
    /** The table of a result that did not record the impact. */
    public static final ImpactTable NONE = new ImpactTable(LatencyFigures.ALL, List.of(), Map.of(), List.of());

    /** Creates a table that shows all columns. */
    public ImpactTable(
            String operation, List<ImpactPeriod> periods, Map<String, Long> atLeastFrom, List<Long> openOutages) {
        this(operation, periods, atLeastFrom, openOutages, /* showsWaits= */ true);
    }

    /**
     * Returns the table to show for a workload. The waits of a leader election or a scheduled job would mislead: standbys are meant to wait,
     * a deposed leader fails long after the takeover, and a job sends nothing between its periods.
     */
    public ImpactTable shownFor(@Nullable LockUsage electionOrJob) {
        return new ImpactTable(operation, periods, atLeastFrom, openOutages, electionOrJob == null);
    }

    /** Returns the periods with faults, ordered by missed requests, then by outage, and then by latency. */
    public List<ImpactPeriod> worstFirst() {
        return periods.stream()
                .skip(1)
                .sorted(Comparator.comparingLong(ImpactPeriod::missed)
                        .thenComparingLong(period -> nanos(period.outage()))
                        .thenComparingLong(this::shownP99)
                        .reversed())
                .toList();
    }

    /** Returns whether a period had more failed requests, slow requests, an outage, or a p99 more than a tenth above the p99 without a fault. */
    public boolean isNoticeable(ImpactPeriod period) {
        return missesClearlyMore(period.requests(), periods.get(0).requests())
                || nanos(period.recoveredAfter()) > 0
                || period.outage() != null
                || 10 * shownP99(period) > 11 * shownP99(periods.get(0));
    }

    /** Returns whether the odds of a missed request are more than twice the usual odds, and three standard deviations above them. */
    public static boolean missesClearlyMore(RequestCounts requests, RequestCounts usual) {
        double missed = requests.missed();
        double usualShare = usual.missed() / (double) Math.max(1, usual.decided());
        double expected = usualShare * requests.decided();
        return missed * (1 - usualShare) > 2 * usualShare * requests.ok()
                && missed > expected + 3 * Math.sqrt(expected * (1 - usualShare));
    }

    /** Returns a latency percentile of an operation, marked as a lower bound if it depends on a request that was cut short. */
    public Measured latency(String name, long nanos) {
        return new Measured(
                nanos,
                nanos
                        >= atLeastFrom.getOrDefault(
                                name.equals(Threshold.ALL_OPERATIONS) ? LatencyFigures.ALL : name, Long.MAX_VALUE));
    }

    /** Returns the length of an outage, marked as a lower bound if it may have lasted longer. */
    public Measured outage(long nanos) {
        return new Measured(nanos, openOutages.contains(nanos));
    }

    /** Returns the text of the time without a fault and of the worst periods. The rows of zones and operations are indented. */
    public Table cells(int maxPeriods) {
        List<ImpactPeriod> shown = new ArrayList<>(periods.stream().limit(1).toList());
        worstFirst().stream()
                .limit(maxPeriods)
                .sorted(Comparator.comparingLong(ImpactPeriod::from))
                .forEach(shown::add);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("period", "answered", heading("p99"), "outage", "recovered after"));
        for (ImpactPeriod period : shown) {
            rows.add(List.of(
                    period.title(),
                    period.effective() ? RequestFigures.answered(period.requests()) : "no effect",
                    text(period.p99()),
                    text(period.outage()),
                    period.isRecoveryUnknown() ? "unknown" : text(period.recoveredAfter())));
            period.parts()
                    .forEach((part, counts) -> rows.add(List.of(
                            "  " + part,
                            RequestFigures.answered(counts),
                            "",
                            period.zoneOutages().containsKey(part)
                                    ? text(period.zoneOutages().get(part))
                                    : "",
                            "")));
        }
        if (!showsWaits) {
            rows.replaceAll(row -> List.of(row.get(0), row.get(1), row.get(3)));
        }
        return new Table("impact", "Impact of the faults", rows.get(0), rows.subList(1, rows.size()));
    }

    /** Returns the reason for an unknown recovery among the worst periods; empty if they have none. */
    public Optional<String> footnote(int maxPeriods) {
        return worstFirst().stream()
                .limit(maxPeriods)
                .filter(period -> showsWaits && period.isRecoveryUnknown())
                .findFirst()
                .map(
                        period ->
                                "a recovery is unknown if requests were already slow or failing before the fault, or if none followed it");
    }

    /** Returns the heading of a latency statistic, such as {@code acquire p99}. */
    public String heading(String statistic) {
        return operation.equals(LatencyFigures.ALL) ? statistic : operation + " " + statistic;
    }

    private long shownP99(ImpactPeriod period) {
        return showsWaits ? nanos(period.p99()) : 0;
    }

    private static long nanos(@Nullable Measured time) {
        return time == null ? 0 : time.nanos();
    }

    private static String text(@Nullable Measured time) {
        return time == null || time.nanos() == 0 ? "-" : time.text();
    }
}
