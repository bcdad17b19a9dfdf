package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.MetricKind.Unit;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.Threshold.Part;
import dev.orrery.sim.fault.Trigger.Comparison;
import dev.orrery.sim.workload.Rate;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parser of all limits, in scenarios and on the command line. It throws an {@link IllegalArgumentException} for an invalid limit. */
final class ThresholdParser {
    private static final Pattern BOUND = Pattern.compile("(<=|>=|<|>)\\s*(\\S+)");
    private static final long SECOND = 1_000_000_000;

    private ThresholdParser() {}

    static Metric metric(String name, MetricKind measure, Part part) {
        String f = measure.isLatency() ? Metric.operationIn(name) : Threshold.ALL_OPERATIONS;
        // Results and expectations identify a failure by its name, and availability is also the name of a check.
        boolean isRenamed = measure.isShare() || measure.source() == MetricKind.Source.OWN;
        return new Metric(isRenamed ? MetricKind.standardName(name) : name, measure, f, part);
    }

    /** Parses a comparison and a limit, such as {@code < 500ms}. */
    static Threshold parse(Metric metric, String text) {
        MetricKind measure = metric.kind();
        String example = "such as \"" + measure.unit().example() + "\"";
        Matcher bound = BOUND.matcher(text.strip());
        if (!bound.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a limit: write a comparison and a limit in quotes, " + example);
        }
        if ((measure.source() == MetricKind.Source.TRAFFIC
                        || measure.source() == MetricKind.Source.OWN
                        || measure.isBalance())
                && !metric.part().equals(Part.WHOLE)) {
            throw new IllegalArgumentException(
                    metric.name() + " is measured for the whole run: write only a limit, " + example);
        }
        if (metric.part().during() != Threshold.During.ALL
                && (!measure.needsRequests()
                        || measure == MetricKind.THROUGHPUT
                        || metric.f().equals(Threshold.STABLE))) {
            throw new IllegalArgumentException(metric.name() + " cannot be divided by faults: remove 'during'");
        }
        Comparison comparison = Comparisons.comparison(bound.group(1));
        String limit = bound.group(2);
        return metric.limited(comparison, limit(measure, limit), limit);
    }

    /** Returns the regular expression for a limit. A count that can be a mean may have decimals. */
    static String pattern(MetricKind measure) {
        return measure.unit().pattern()
                + (measure.source() == MetricKind.Source.TRAFFIC || measure == MetricKind.OWN_NUMBER
                        ? "(\\.[0-9]+)?"
                        : "");
    }

    private static BigDecimal limit(MetricKind measure, String text) {
        Unit unit = measure.unit();
        String number = text.replace(unit.suffix(), "");
        // Only a percentage of the requests has a maximum.
        if (!measure.isShare() && text.matches(pattern(measure)) && number.matches("[0-9.]+")) {
            return new BigDecimal(number);
        }
        return switch (unit) {
            case NANOSECONDS -> unit.parse(text);
            case PER_SECOND -> {
                Rate rate = Rate.parse(text);
                yield MetricKind.ratio(rate.count(), SECOND, rate.per()).orElseThrow();
            }
            case PERCENT -> unit.parse(Scalars.percent(text).toString());
            case RATIO ->
                throw new IllegalArgumentException("'" + text + "' is not a multiple of the fair share, such as 1.25x");
            case COUNT -> throw new IllegalArgumentException("'" + text + "' is not a number of events, such as 1");
        };
    }
}
