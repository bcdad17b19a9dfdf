package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.MetricKind.Unit;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunDetails;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The measured values of each threshold over many runs: how many runs missed it, the median, and the worst value with its seed. Memory is
 * bounded, since the median is that of values rounded to three digits.
 */
final class ThresholdTable {
    private static final MathContext THREE_DIGITS = new MathContext(3, RoundingMode.HALF_UP);

    private final Map<String, Row> rows = new LinkedHashMap<>();

    /** The values of one threshold. */
    static final class Row {
        final String name;

        /** The limit as in the scenario, such as {@code < 500ms}. */
        final String limit;

        /** The number of runs by rounded value. */
        final TreeMap<BigDecimal, Long> values = new TreeMap<>();

        private Unit unit = Unit.NANOSECONDS;
        long missed;
        /** The worst value as text; null if nothing was measured. */
        @Nullable
        String worst;

        /** The smallest seed with the worst value. */
        long worstSeed;

        /** The smallest rounded value that is a lower bound; null if there is none. The median and the worst value may then be higher too. */
        @Nullable
        BigDecimal atLeastFrom;

        /** Why the smallest inconclusive seed did not decide the threshold; null if there is no such seed. */
        @Nullable
        String doubt;

        long doubtSeed;

        Row(String name, String limit) {
            this.name = name;
            this.limit = limit;
        }

        /** Returns the number of runs with a value. */
        long runs() {
            return values.values().stream().mapToLong(Long::longValue).sum();
        }

        /** Returns the median of the rounded values. */
        Measured median() {
            long left = (runs() + 1) / 2;
            BigDecimal median = BigDecimal.ZERO;
            for (Map.Entry<BigDecimal, Long> value : values.entrySet()) {
                median = left > 0 ? value.getKey() : median;
                left -= value.getValue();
            }
            return new Measured(median, atLeastFrom != null && median.compareTo(atLeastFrom) >= 0);
        }

        void addLowerBound(@Nullable BigDecimal rounded) {
            atLeastFrom = rounded == null ? atLeastFrom : atLeastFrom == null ? rounded : rounded.min(atLeastFrom);
        }

        /** Returns the worst value, rounded, as text; empty if there is none. */
        String worstText() {
            return worst == null
                    ? ""
                    : unit == Unit.NANOSECONDS ? Durations.brief(worst, limit) : brief(unit.parse(worst));
        }

        String brief(BigDecimal value) {
            return unit == Unit.NANOSECONDS ? Durations.brief(value.longValue()) : unit.text(value);
        }

        void add(BigDecimal rounded, long runs) {
            values.merge(rounded, runs, Long::sum);
        }

        void addDoubt(String reason, long seed) {
            if (doubt == null || Long.compareUnsigned(seed, doubtSeed) < 0) {
                doubt = reason;
                doubtSeed = seed;
            }
        }

        void addWorst(String value, long seed) {
            unit = Unit.of(value);
            BigDecimal number = unit.parse(value);
            int order = worst == null ? 1 : number.compareTo(unit.parse(worst)) * (limit.startsWith(">") ? -1 : 1);
            if (order > 0 || (order == 0 && Long.compareUnsigned(seed, worstSeed) < 0)) {
                worst = value;
                worstSeed = seed;
            }
        }
    }

    void add(RunResult.Threshold threshold, RunDetails details, long seed) {
        if (threshold.notExercised() != null) {
            return;
        }
        Row row = row(threshold.name(), threshold.limit());
        if (threshold.verdict() == Verdict.INCONCLUSIVE) {
            row.addDoubt(details.valueOf(threshold), seed);
        } else {
            Unit unit = Unit.of(threshold.value());
            Measured measured = details.measured(threshold);
            // Percentages have few distinct values, and three digits would turn 99.99% into 100%.
            BigDecimal rounded =
                    unit == Unit.PERCENT ? measured.value() : measured.value().round(THREE_DIGITS);
            row.add(rounded, 1);
            row.addLowerBound(measured.atLeast() ? rounded : null);
            row.missed += threshold.verdict() == Verdict.FAIL ? 1 : 0;
            row.addWorst(threshold.value(), seed);
        }
    }

    void add(ThresholdTable others) {
        others.rows.values().forEach(this::add);
    }

    void add(Row other) {
        Row row = row(other.name, other.limit);
        other.values.forEach(row::add);
        row.missed += other.missed;
        row.addLowerBound(other.atLeastFrom);
        if (other.doubt != null) {
            row.addDoubt(other.doubt, other.doubtSeed);
        }
        if (other.worst != null) {
            row.addWorst(other.worst, other.worstSeed);
        }
    }

    /** Returns the row of a threshold, which is created if it does not exist. */
    Row row(String name, String limit) {
        return rows.computeIfAbsent(name + " " + limit, missing -> new Row(name, limit));
    }

    /** Returns a row for each limit of each metric. */
    List<Row> rows() {
        return List.copyOf(rows.values());
    }
}
