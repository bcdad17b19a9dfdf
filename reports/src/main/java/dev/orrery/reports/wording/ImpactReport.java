package dev.orrery.reports.wording;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.Harm;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.WaitShare;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.collection.Spans;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The content of a run's summary for the terminal and the HTML report: its periods, where their requests waited, and the recorded facts. */
public final class ImpactReport {
    /** The percentage below which a part of the latency is not named. */
    private static final int MIN_PERCENT = 5;

    private final RunResult result;
    private final ImpactTable impact;
    private final Size size;
    private final List<ImpactRow> rows;
    private final List<ImpactRow> harmed;

    /** The maximum numbers of rows, of rows whose waits are described, of facts and of outages. */
    public enum Size {
        /** The default in a terminal. */
        BRIEF(8, 3, 6, 3),
        /** The HTML report. */
        PAGE(16, 16, 20, 10),
        /** The terminal with {@code -v}. */
        ALL(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);

        private final int rows;
        private final int waits;
        private final int facts;
        private final int outages;

        Size(int rows, int waits, int facts, int outages) {
            this.rows = rows;
            this.waits = waits;
            this.facts = facts;
            this.outages = outages;
        }
    }

    /** Arranges the measurements of a run. */
    public ImpactReport(RunResult result, Size size) {
        this.result = result;
        this.size = size;
        impact = result.impact();
        rows = ImpactRow.fold(impact.periods(), size.rows);
        harmed = findHarmed();
    }

    /** Returns the periods; empty if the run had no fault. The rows of zones and operations are indented. */
    public Optional<Table> table() {
        if (rows.size() < 2) {
            return Optional.empty();
        }
        List<Map<String, String>> cells = new ArrayList<>();
        for (ImpactRow row : rows) {
            cells.add(cells(row));
            ImpactPeriod period = row.periods().get(0);
            (row.periods().size() == 1 ? period.parts() : Map.<String, RequestCounts>of()).forEach((part, counts) -> {
                cells.add(counts("  " + part, counts));
                cells.get(cells.size() - 1)
                        .put("outage", text(period.zoneOutages().get(part)));
            });
        }
        List<String> columns = List.copyOf(cells.get(0).keySet());
        return Optional.of(new Table(
                "impact",
                "Requests by period",
                columns,
                cells.stream()
                        .map(row -> columns.stream()
                                .map(column -> row.getOrDefault(column, ""))
                                .toList())
                        .toList()));
    }

    private Map<String, String> cells(ImpactRow row) {
        Map<String, String> cells = counts(row.title(), row.requests());
        if (row.periods().stream().noneMatch(ImpactPeriod::effective)) {
            cells.put("requests", "no effect");
        }
        List<Harm> harms = row.requests().missed() + row.slow() == 0 ? List.of() : row.harms();
        if (impact.periods().stream().anyMatch(period -> period.harm() != null)) {
            cells.put("slow", row.slow() == 0 ? "-" : Format.count(row.slow()));
            cells.put(
                    "first",
                    harms.stream()
                            .map(Harm::first)
                            .min(Long::compare)
                            .map(Durations::brief)
                            .orElse("-"));
            cells.put(
                    "last",
                    harms.stream()
                            .map(Harm::last)
                            .max(Long::compare)
                            .map(Durations::brief)
                            .orElse("-"));
        }
        // Standbys of a leader election are meant to wait, and a job sends nothing between its periods.
        if (result.lock() == null) {
            cells.put(impact.heading("p99"), text(row.longest(ImpactPeriod::p99)));
        }
        cells.put("outage", text(row.longest(ImpactPeriod::outage)));

        return cells;
    }

    private static Map<String, String> counts(String title, RequestCounts counts) {
        Map<String, String> cells = new LinkedHashMap<>();
        cells.put("period", title);
        cells.put("requests", Format.count(counts.due()));
        cells.put("not ok", counts.missed() == 0 ? "-" : Format.count(counts.missed()));
        return cells;
    }

    private static String text(@Nullable Measured time) {
        return time == null || time.nanos() == 0 ? "-" : time.text();
    }

    /** Returns the lines that define the columns of the table, as far as its rows need them. */
    public List<String> legend() {
        List<String> lines = new ArrayList<>();
        if (rows.stream()
                .anyMatch(row -> !row.harms().isEmpty() && row.requests().missed() + row.slow() > 0)) {
            // A contender for a lock is meant to wait once it has asked.
            lines.add("not ok: no success in time. slow: waited " + Durations.brief(impact.slowFrom()) + " or more"
                    + (impact.operation().equals(LatencyFigures.ALL) ? "" : " before it asked for the lock")
                    + ". first, last: when such a request was due");
        }
        if (impact.periods().stream().anyMatch(ImpactReport::reachesBeyond)) {
            lines.add(
                    "an outage counts where it started. A request counts where it was due, or under a fault that started early in its wait");
        }
        if (rows.size() < impact.periods().size()) {
            lines.add("a row of several periods has their worst p99 and outage");
        }
        return lines;
    }

    /** Returns whether a period shows an outage that is clearly longer than itself, or requests from clearly before it. */
    private static boolean reachesBeyond(ImpactPeriod period) {
        Long until = period.countedUntil();
        return (period.harm() != null && period.harm().first() < period.from() - Outages.MIN_NANOS)
                || (period.outage() != null
                        && until != null
                        && until >= 0
                        && period.outage().nanos() > until - period.from() + Outages.MIN_NANOS);
    }

    /** Returns whether any periods are folded, or any waits, facts or outages of faults are omitted for their number. */
    public boolean isCutShort() {
        return rows.size() < impact.periods().size()
                || harmed.size() > size.waits
                || facts().size() > size.facts
                || otherOutages().isPresent();
    }

    /** Returns the rows with the most harm, in the order of the table. */
    public List<ImpactRow> harmed() {
        if (harmed.size() <= size.waits) {
            return harmed;
        }
        List<ImpactRow> most =
                harmed.stream().sorted(ImpactRow.BY_HARM).limit(size.waits).toList();
        return harmed.stream().filter(most::contains).toList();
    }

    /** In a brief summary, joins the rows whose faults and main waits are alike. A few slow requests without a fault are the usual startup. */
    private List<ImpactRow> findHarmed() {
        Map<Object, List<ImpactRow>> alike = new LinkedHashMap<>();
        for (ImpactRow row : rows) {
            boolean isStartup = row.periods().get(0).faults().isEmpty()
                    && row.requests().missed() == 0
                    && row.longest(ImpactPeriod::outage) == null
                    && 100 * row.slow() < MIN_PERCENT * row.requests().due();
            if (!row.harms().isEmpty() && (size == Size.ALL || !isStartup)) {
                Object main =
                        row.waits().stream().findFirst().map(wait -> List.of(wait.kind(), wait.role(), wait.timer()));
                Object key = size != Size.BRIEF || row.periods().size() > 1
                        ? row
                        : List.of(row.periods().get(0).kindLabel(), main);
                alike.computeIfAbsent(key, first -> new ArrayList<>()).add(row);
            }
        }
        return alike.values().stream().map(ImpactRow::joining).toList();
    }

    /** Returns lines that say where the failed and slow requests of a row waited; none if that is unknown. */
    public List<String> waits(ImpactRow row) {
        List<String> clients =
                row.harms().stream().anyMatch(harm -> harm.clients().isEmpty())
                        ? List.of()
                        : row.harms().stream()
                                .flatMap(harm -> harm.clients().stream())
                                .distinct()
                                .sorted()
                                .toList();
        List<String> kinds = new ArrayList<>(List.of("failed", "slow"));
        kinds.removeIf(
                kind -> (kind.equals("slow") ? row.slow() : row.requests().missed()) == 0);
        String subject = (kinds.isEmpty() ? "requests in the outage" : Counted.listed(kinds) + " requests")
                + (clients.isEmpty() ? "" : ", all from " + Counted.some(clients) + ",");
        List<String> lines = new ArrayList<>();
        WaitShare.describe(row.waits())
                .forEach(place -> lines.add((lines.isEmpty() ? subject + " waited " : "and ") + place));
        Map<String, Long> parts = row.slowParts();
        long total = parts.values().stream().mapToLong(Long::longValue).sum();
        if (total > 0) {
            lines.add(parts.entrySet().stream()
                    .filter(part -> 100.0 * part.getValue() / total >= MIN_PERCENT)
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                    .map(part -> Math.round(100.0 * part.getValue() / total) + "% " + part.getKey())
                    .collect(Collectors.joining(", ", "the latency of the slow successes was ", "")));
        }
        return lines;
    }

    /** Returns the facts of the rows with the most harm in the order of time, or else the facts since the first fault. */
    public List<String> facts() {
        long firstFault =
                rows.size() < 2 ? Long.MAX_VALUE : impact.periods().get(1).from();
        Spans<Fact> recorded = new Spans<>(impact.facts(), Fact::from, Fact::until);
        List<Fact> facts = size == Size.ALL || harmed.isEmpty()
                ? impact.facts().stream()
                        .filter(fact -> size == Size.ALL || fact.from() >= firstFault)
                        .toList()
                : harmed().stream()
                        .flatMap(row -> row.periods().stream().map(period -> ImpactRow.of(List.of(period))))
                        .sorted(ImpactRow.BY_HARM)
                        .flatMap(row -> row.periods().get(0).duringHarm(recorded).stream())
                        .distinct()
                        .toList();
        return Stream.concat(
                        facts.stream()
                                .limit(size.facts)
                                .sorted(Comparator.comparingLong(Fact::from))
                                .map(Fact::text),
                        Stream.of("and " + Format.count(facts.size() - size.facts, "more fact"))
                                .filter(more -> facts.size() > size.facts))
                .toList();
    }

    /** Returns the longest outages, in the order of time. */
    public List<Outage> outages() {
        return ZoneOutages.andOverall(result).stream()
                .sorted(Comparator.comparingLong(Outage::length).reversed())
                .limit(size.outages)
                .sorted(Comparator.comparingLong(Outage::from))
                .toList();
    }

    /** Returns the length of an outage, and when and for whom it happened. */
    public String describe(Outage outage) {
        return impact.outage(outage.length()).text() + " starting at " + Durations.brief(outage.from())
                + (outage.to() == result.extent().virtualNanos() ? " and lasting until the end" : "")
                + (outage.isTotal() ? "" : " for " + outage.scope());
    }

    /** Counts the outages that are not listed; empty if all are. */
    public Optional<String> otherOutages() {
        int others = ZoneOutages.andOverall(result).size() - size.outages;
        return others > 0 ? Optional.of("and " + Format.count(others, "shorter outage")) : Optional.empty();
    }
}
