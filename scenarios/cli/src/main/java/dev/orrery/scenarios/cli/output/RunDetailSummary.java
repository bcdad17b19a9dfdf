package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.series.BackendTable;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.CapacityFigures.ServerLoad;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Extent;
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

/** The further measurements that {@code -v} adds to a run's summary: requests, latency, load, faults and the run's length. */
final class RunDetailSummary {
    /** The maximum number of terms in the sum of a latency's parts. */
    private static final int MAX_TERMS = 4;

    /** The percentage of retries among all attempts from which on they are reported. */
    private static final int MIN_RETRY_PERCENT = 5;

    private final RunResult result;
    private final List<String> lines = new ArrayList<>();

    private RunDetailSummary(RunResult result) {
        this.result = result;
    }

    static List<String> lines(RunResult result) {
        RunDetailSummary summary = new RunDetailSummary(result);
        if (result.requests().counts().due() > 0) {
            summary.addRequests();
        }
        summary.addCapacity();
        summary.addFaults();
        summary.addExtent();
        return summary.lines;
    }

    private void addRequests() {
        RequestFigures requests = result.requests();
        add(
                "requests",
                Format.count(requests.counts().due()) + " due" + RunWording.measuredPeriod(result) + ": "
                        + RequestFigures.describe(requests.counts()));
        RunWording.unrecovered(result).ifPresent(words -> add("unrecovered", words));
        ImpactTable impact = result.impact();
        boolean isLock = !impact.operation().equals(LatencyFigures.ALL);
        Optional<String> latency = requests.latency(impact.operation()).map(all -> percentiles(all, impact));
        latency.ifPresent(all -> add(isLock ? impact.operation() : "latency", all));
        result.capacity().latencyRemarks().forEach(remark -> add("", remark));
        result.latency().stream()
                .limit(1)
                .map(successful -> percentiles(successful, ImpactTable.NONE))
                .filter(successful -> isLock || !latency.equals(Optional.of(successful)))
                .forEach(successful -> add(isLock ? "all steps" : "successful", successful));
        result.breakdown().stream()
                .filter(breakdown -> !breakdown.statistic().equals(LatencyBreakdown.MEAN) && breakdown.total() > 0)
                .forEach(this::addParts);
        if (result.attempts().retryPercent() >= MIN_RETRY_PERCENT) {
            add("attempts", RunWording.attempts(result.attempts()));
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
        add(breakdown.statistic() + " parts", String.join(" + ", terms));
    }

    private void addCapacity() {
        CapacityFigures capacity = result.capacity();
        Optional.ofNullable(result.balance()).flatMap(LoadBalance::caveat).ifPresent(caveat -> add("balance", caveat));
        BackendTable.hitRate(capacity.backends()).ifPresent(rate -> add("hit-rate", rate));
        lines.addAll(RunSummary.table(BackendTable.of(capacity), 1));
        if (capacity.backends().isEmpty()) {
            add(
                    "cpu",
                    capacity.servers().stream().map(server -> server.node() + " " + server.busyPercent() + "% busy"));
        }
        long lost = capacity.servers().stream().mapToLong(ServerLoad::lost).sum();
        if (lost > 0) {
            add("queue full", Format.count(lost, "message") + " lost");
        }
        add("hot keys", capacity.hotKeys().stream().map(key -> key.key() + " (" + key.percent() + "% of operations)"));
        if (!capacity.remark().isEmpty()) {
            add("load", capacity.remark());
        }
    }

    private void addFaults() {
        ExecutedPlan plan = result.plan();
        Map<String, Long> kinds = plan.effective().stream()
                .collect(Collectors.groupingBy(ExecutedPlan.Step::kind, TreeMap::new, Collectors.counting()));
        int idle = plan.steps().size() - plan.effective().size();
        add(
                "faults",
                Stream.concat(
                        kinds.entrySet().stream().map(kind -> Format.count(kind.getValue()) + " " + kind.getKey()),
                        Stream.of(Format.count(idle) + " without effect").filter(words -> idle > 0)));

        TextLayout.addField(lines, "not fired", plan.skipped());
        TextLayout.addField(lines, "held back", plan.heldBack());
    }

    private void addExtent() {
        Extent extent = result.extent();
        add(
                "run",
                Durations.brief(extent.virtualNanos()) + " virtual in "
                        + Format.wallTime(extent.wallNanos()) + " ("
                        + Format.speed(extent.virtualNanos(), extent.wallNanos()) + "), "
                        + Format.count(extent.events()) + " events, digest "
                        + Codec.hexadecimal(extent.digest()));
        if (result.scheduler().schedule() instanceof Schedule.Pct pct) {
            add("pct", PctGuarantee.sentence(pct, result.scheduler().chains()));
        }
    }

    /** Adds a line with some values, if there are any. */
    private void add(String name, Stream<String> values) {
        values.reduce((list, value) -> list + ", " + value).ifPresent(list -> add(name, list));
    }

    private void add(String name, String value) {
        lines.add(TextLayout.field(name, value));
    }
}
