package dev.orrery.reports.wording;

import dev.orrery.scenarios.result.Harm;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.WaitShare;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.request.RequestCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row of a run's table: one period, or several that are folded.
 *
 * @param name its time, or the number of its periods, such as {@code 5s..9s} or {@code kill (12 periods)}
 * @param title its name with its faults
 */
public record ImpactRow(String name, String title, List<ImpactPeriod> periods) {
    private static final int MAX_NAMES = 4;

    /** The descending order by failed requests, then by outage, and then by slow requests. */
    static final Comparator<ImpactRow> BY_HARM = Comparator.comparingLong(
                    (ImpactRow row) -> row.requests().missed())
            .thenComparingLong(
                    row -> Objects.requireNonNullElse(row.longest(ImpactPeriod::outage), new Measured(0, false))
                            .nanos())
            .thenComparingLong(ImpactRow::slow)
            .reversed();

    /**
     * Returns the time without a fault, and at most a number of other rows. If there are more periods, those with the same kinds of
     * fault are folded, and then those with the least harm.
     */
    static List<ImpactRow> fold(List<ImpactPeriod> periods, int max) {
        List<ImpactRow> rows =
                periods.stream().skip(1).map(period -> of(List.of(period))).toList();
        if (rows.size() > max) {
            rows = periods.stream()
                    .skip(1)
                    .collect(Collectors.groupingBy(
                            period -> List.of(period.kindLabel(), period.effective()),
                            LinkedHashMap::new,
                            Collectors.toList()))
                    .values()
                    .stream()
                    .map(ImpactRow::of)
                    .toList();
        }
        List<ImpactRow> rest = rows.stream()
                .sorted(BY_HARM)
                .skip(rows.size() > max ? max - 1 : max)
                .toList();
        List<ImpactRow> shown = new ArrayList<>(periods.isEmpty() ? List.of() : List.of(of(periods.subList(0, 1))));
        rows.stream().filter(row -> !rest.contains(row)).forEach(shown::add);
        if (!rest.isEmpty()) {
            List<ImpactPeriod> others =
                    rest.stream().flatMap(row -> row.periods.stream()).toList();
            shown.add(new ImpactRow("the others", others.size() + " other periods", others));
        }
        return shown;
    }

    static ImpactRow of(List<ImpactPeriod> same) {
        ImpactPeriod first = same.get(0);
        if (same.size() == 1) {
            return new ImpactRow(
                    first.span(), first.span() + (first.faults().isEmpty() ? "" : " " + first.label()), same);
        }
        String name = first.kindLabel() + " (" + same.size() + " periods)";
        return new ImpactRow(name, name, same);
    }

    /** Returns one row for several, named by their times. */
    static ImpactRow joining(List<ImpactRow> rows) {
        String names =
                Counted.first(MAX_NAMES, rows.stream().map(ImpactRow::name).toList());
        return rows.size() == 1
                ? rows.get(0)
                : new ImpactRow(
                        names,
                        names,
                        rows.stream().flatMap(row -> row.periods.stream()).toList());
    }

    /** Returns the requests of all its periods. */
    public RequestCounts requests() {
        return periods.stream().map(ImpactPeriod::requests).reduce(RequestCounts.NONE, RequestCounts::plus);
    }

    long slow() {
        return periods.stream().mapToLong(ImpactPeriod::slow).sum();
    }

    /** Returns the longest of a duration among its periods; null if none has it. */
    @Nullable
    Measured longest(Function<ImpactPeriod, @Nullable Measured> duration) {
        return periods.stream()
                .flatMap(period -> Stream.ofNullable(duration.apply(period)))
                .max(Comparator.comparingLong(Measured::nanos))
                .orElse(null);
    }

    List<Harm> harms() {
        return periods.stream()
                .flatMap(period -> Stream.ofNullable(period.harm()))
                .toList();
    }

    /** Returns where its failed and slow requests waited, the largest share first. */
    public List<WaitShare> waits() {
        return WaitShare.sum(harms().stream().flatMap(harm -> harm.waits().stream()));
    }

    /** Returns the nanoseconds that its slow successes spent on each part of the latency. */
    Map<String, Long> slowParts() {
        Map<String, Long> parts = new LinkedHashMap<>();
        harms().stream()
                .flatMap(harm -> Stream.ofNullable(harm.slowParts()))
                .forEach(mean -> mean.causes()
                        .forEach((part, nanos) -> parts.merge(part, nanos * mean.operations(), Long::sum)));
        return parts;
    }
}
