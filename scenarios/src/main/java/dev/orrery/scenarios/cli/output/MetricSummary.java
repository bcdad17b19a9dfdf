package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.series.BackendTable;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.ImpactReport;
import dev.orrery.reports.wording.ImpactRow;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.document.Codec;
import dev.orrery.scenarios.result.AttemptFigures;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.CapacityFigures.ServerLoad;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Extent;
import dev.orrery.scenarios.result.RunResult.Goal;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines of a run's summary for what was measured: outages, requests, latency, load and faults. */
final class MetricSummary {
    /** The maximum number of terms in the sum of a latency's parts. */
    private static final int MAX_TERMS = 4;

    /** The maximum number of rows in the table of a load balancer's servers. */
    private static final int MAX_BACKENDS = 12;

    private static final String INDENT = TextLayout.INDENT;

    /** The maximum number of faults that are listed one by one; all of them are in the result. */
    private static final int MAX_LISTED = 3;

    /** The percentage of retries among all attempts from which on they are reported. */
    private static final int MIN_RETRY_PERCENT = 5;

    private final RunResult result;
    private final StatusSymbols symbols;
    private final List<String> lines = new ArrayList<>();

    private MetricSummary(RunResult result, StatusSymbols symbols) {
        this.result = result;
        this.symbols = symbols;
    }

    static List<String> lines(RunResult result, StatusSymbols symbols, boolean verbose) {
        MetricSummary summary = new MetricSummary(result, symbols);
        boolean hasTable = result.impact().periods().size() > 1;
        summary.addImpact(new ImpactReport(result, verbose ? ImpactReport.Size.ALL : ImpactReport.Size.BRIEF));
        // Any other verdict names them itself.
        if (result.outcome().verdict() == Verdict.FAIL) {
            RunWording.unrecovered(result).ifPresent(words -> summary.addFigure("unrecovered", words));
        }
        summary.lines.addAll(LockSummary.lines(result));
        // Without wall-clock times, the requests of a test are unknown.
        if (result.hasServices() ? result.requests().counts().due() > 0 : result.hasLoad()) {
            summary.addFigures(verbose || !hasTable);
        }
        if (result.goals().stream().anyMatch(goal -> verbose || goal.seen() == 0)) {
            summary.addFigure(
                    "goals", result.goals().stream().map(MetricSummary::goal).collect(Collectors.joining(", ")));
        }
        summary.addBalance();
        summary.addCapacity();
        summary.addFaults(verbose);
        summary.addExtent();
        summary.addGuarantee();
        return summary.lines;
    }

    private void addImpact(ImpactReport report) {
        report.table().ifPresent(table -> {
            lines.addAll(TextLayout.table(table.columns(), table.rows(), 1));
            report.legend().forEach(line -> lines.add(INDENT + symbols.faint(line)));
        });
        for (ImpactRow row : report.harmed()) {
            List<String> waits = new ArrayList<>(report.waits(row));
            if (row.periods().size() > 1 && !waits.isEmpty()) {
                // Its name is long.
                waits.add(0, "");
            }
            TextLayout.addField(lines, row.name() + ":", waits);
        }
        lines.replaceAll(String::stripTrailing);
        TextLayout.addField(lines, "recorded", report.facts());
        if (!report.outages().isEmpty()) {
            addFigure(
                    "unavailable",
                    Stream.concat(report.outages().stream().map(report::describe), report.otherOutages().stream())
                            .collect(Collectors.joining(", ")));
        }
        if (report.isCutShort()) {
            lines.add(INDENT + symbols.faint("-v lists all periods, facts and outages"));
        }
    }

    private void addFigures(boolean isDetailed) {
        RequestFigures requests = result.requests();
        addFigure(
                "requests",
                Format.count(requests.counts().due())
                        + " due" + RunWording.measuredPeriod(result) + ": "
                        + RequestFigures.describe(requests.counts()));
        ImpactTable impact = result.impact();
        boolean isLock = !impact.operation().equals(LatencyFigures.ALL);
        String note = result.latency().isEmpty()
                ? "  (time waited: no request succeeded)"
                : result.lock() instanceof Leadership ? "  (includes the time as a standby)" : "";
        Optional<String> latency = requests.latency(impact.operation()).map(all -> percentiles(all, impact));
        latency.filter(all -> isDetailed || !(result.lock() instanceof Leadership))
                .ifPresent(all -> addFigure(isLock ? impact.operation() : "latency", all + note));
        result.capacity().latencyRemarks().forEach(remark -> addFigure("", remark));
        if (isDetailed) {
            result.latency().stream()
                    .limit(1)
                    .map(successful -> percentiles(successful, ImpactTable.NONE))
                    .filter(successful -> isLock || !latency.equals(Optional.of(successful)))
                    .forEach(successful -> addFigure(isLock ? "all steps" : "successful", successful));
            result.breakdown().stream()
                    .filter(breakdown -> !breakdown.statistic().equals(LatencyBreakdown.MEAN) && breakdown.total() > 0)
                    .forEach(this::addParts);
        }
        if (ZoneFigures.differ(result.zones())) {
            Table zones = RunWording.zones(result);
            lines.addAll(TextLayout.table(zones.columns(), zones.rows(), 1));
        }
        AttemptFigures attempts = result.attempts();
        if (attempts.retryPercent() >= MIN_RETRY_PERCENT) {
            addFigure("attempts", RunWording.attempts(attempts));
        }
    }

    private static String percentiles(LatencyFigures latency, ImpactTable impact) {
        LongFunction<String> time = nanos -> impact.latency(latency.f(), nanos).text();
        return "p50 " + time.apply(latency.p50()) + "  p99 " + time.apply(latency.p99()) + "  p99.9 "
                + time.apply(latency.p999()) + "  max " + time.apply(latency.max());
    }

    private void addParts(LatencyBreakdown breakdown) {
        List<Map.Entry<String, Long>> parts = breakdown.causes().entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .toList();
        List<String> terms = new ArrayList<>();
        long rest = breakdown.total();
        for (Map.Entry<String, Long> part : parts.size() > MAX_TERMS ? parts.subList(0, MAX_TERMS - 1) : parts) {
            terms.add(part.getKey() + " " + Durations.brief(part.getValue()));
            rest -= part.getValue();
        }
        if (rest > 0) {
            terms.add((parts.size() - terms.size()) + " smaller parts " + Durations.brief(rest));
        }
        addFigure(breakdown.statistic() + " parts", String.join(" + ", terms));
    }

    /** Lists the most loaded server for each kind of load. */
    static String peaks(LoadBalance balance) {
        List<String> peaks = new ArrayList<>();
        for (LoadBalance.Load load : LoadBalance.Load.values()) {
            balance.peak(load)
                    .ifPresent(peak -> peaks.add(
                            balance.label(load) + (load == LoadBalance.Load.REQUESTS ? " while running " : " ")
                                    + peak.ratio() + "x (" + peak.server() + ")"));
        }
        return String.join(", ", peaks);
    }

    private void addBalance() {
        LoadBalance balance = result.balance();
        if (balance == null) {
            return;
        }
        String peaks = peaks(balance);
        if (!peaks.isEmpty()) {
            addFigure("balance", "max/mean " + peaks);
        }
        balance.caveat().ifPresent(caveat -> addFigure("", caveat));
        if (!balance.changes().isEmpty()) {
            addFigure(
                    "moved",
                    balance.movedPercent() + "% of " + balance.item()
                            + (balance.changes().size() == 1
                                    ? " in the membership change "
                                            + balance.changes().get(0).label()
                                    : ", summed over "
                                            + Format.count(balance.changes().size(), "membership change"))
                            + "; a balanced placement would move " + balance.minimumPercent() + "%");
        }
    }

    private void addCapacity() {
        CapacityFigures capacity = result.capacity();
        if (!capacity.backends().isEmpty()) {
            addBackends(capacity);
        }
        if (!capacity.servers().isEmpty()
                && (capacity.backends().isEmpty() || capacity.backends().size() > MAX_BACKENDS)) {
            addFigure("cpu", busiest(capacity.servers()));
        }
        long lost = capacity.servers().stream().mapToLong(ServerLoad::lost).sum();
        if (lost > 0) {
            addFigure("queue full", Format.count(lost, "message") + " lost");
        }
        if (!capacity.hotKeys().isEmpty()) {
            addFigure(
                    "hot keys",
                    capacity.hotKeys().stream()
                            .limit(MAX_LISTED)
                            .map(key -> key.key() + " (" + key.percent() + "% of operations)")
                            .collect(Collectors.joining(", ")));
        }
        if (!capacity.remark().isEmpty()) {
            addFigure("load", capacity.remark());
        }
    }

    private void addBackends(CapacityFigures capacity) {
        BackendTable.hitRate(capacity.backends()).ifPresent(rate -> addFigure("hit rate", rate));
        Table table = BackendTable.of(capacity);
        lines.addAll(TextLayout.table(
                table.columns(), table.rows().stream().limit(MAX_BACKENDS).toList(), 1));
        if (capacity.backends().size() > MAX_BACKENDS) {
            addFigure(
                    "",
                    "and " + Format.count(capacity.backends().size() - MAX_BACKENDS, "more server")
                            + " in the HTML report");
        }
    }

    private static String busiest(List<ServerLoad> servers) {
        int listed = servers.size() == MAX_LISTED + 1 ? servers.size() : MAX_LISTED;
        String first = servers.stream()
                .limit(listed)
                .map(server -> server.node() + " " + server.busyPercent() + "%")
                .collect(Collectors.joining(", "));
        int others = servers.size() - listed;
        return first + " busy"
                + (others > 0
                        ? ", " + Format.count(others, "other server") + " at most "
                                + servers.get(listed).busyPercent() + "%"
                        : "");
    }

    private static String goal(Goal goal) {
        return goal.name() + (goal.seen() == 0 ? " not seen" : " " + Format.count(goal.seen()) + "x");
    }

    private void addFaults(boolean verbose) {
        ExecutedPlan plan = result.plan();
        if (!plan.steps().isEmpty()) {
            Map<String, Long> kinds = plan.effective().stream()
                    .collect(Collectors.groupingBy(ExecutedPlan.Step::kind, TreeMap::new, Collectors.counting()));
            List<String> counts = new ArrayList<>();
            kinds.forEach((kind, count) -> counts.add(Format.count(count) + " " + kind));
            int idle = plan.steps().size() - plan.effective().size();
            if (idle > 0) {
                counts.add(Format.count(idle) + (counts.isEmpty() ? "" : " more") + " without effect");
            }
            addFigure("faults", String.join(", ", counts));
        }
        result.details()
                .overlaps()
                .forEach(each -> TextLayout.addField(
                        lines,
                        each.label(),
                        Stream.concat(Stream.of(each.description()), Stream.ofNullable(each.note()))
                                .toList()));
        addSome("not fired", plan.skipped());
        if (verbose) {
            addSome("held back", plan.heldBack());
        }
    }

    private void addSome(String name, List<String> faults) {
        faults.stream().limit(MAX_LISTED).forEach(fault -> addFigure(name, fault));
        if (faults.size() > MAX_LISTED) {
            addFigure("", "and " + Format.count(faults.size() - MAX_LISTED) + " more");
        }
    }

    private void addExtent() {
        Extent extent = result.extent();
        lines.add(INDENT
                + symbols.faint(Durations.brief(extent.virtualNanos()) + " virtual in "
                        + Format.wallTime(extent.wallNanos()) + " ("
                        + Format.speed(extent.virtualNanos(), extent.wallNanos()) + "), "
                        + Format.count(extent.events()) + " events, digest "
                        + Codec.hexadecimal(extent.digest())));
    }

    private void addGuarantee() {
        if (result.scheduler().schedule() instanceof Schedule.Pct pct) {
            lines.add(INDENT
                    + symbols.faint(
                            PctGuarantee.sentence(pct, result.scheduler().chains())));
        }
    }

    private void addFigure(String name, String figure) {
        lines.add(TextLayout.field(name, figure));
    }
}
