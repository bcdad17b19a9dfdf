package dev.orrery.reports.latency;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.language.keys.ThresholdOption;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.ThresholdResult;
import dev.orrery.scenarios.result.Verdict;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A limit on the change of a metric between two logs, such as {@code p99 <= +10%}, {@code p99 < +50ms} or {@code failed < +0.5pp}.
 *
 * @param limit the comparison and the signed amount, for the metric in either log
 * @param isRelative whether the amount is in percent of the earlier value, instead of the metric's unit
 */
public record ChangeLimit(Threshold limit, boolean isRelative) {
    private static final String POINTS = "pp";
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    /**
     * Parses an option; empty if its limit has no sign, so that it is no change.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static Optional<ChangeLimit> parse(String text) {
        ThresholdOption option = ThresholdOption.parse(text);
        if (!option.limit().matches("[+-].*")) {
            return Optional.empty();
        }
        MetricKind kind = LogThresholds.kindOf(option);
        String size = option.limit().substring(1);
        if (kind.isShare() != size.endsWith(POINTS)) {
            throw new IllegalArgumentException(
                    "'" + text + "' has the wrong unit: write the change of a percentage in points, as in"
                            + " \"failed < +0.5pp\", and any other change as in \"p99 < +10%\" or \"p99 < +50ms\"");
        }
        boolean isRelative = size.matches("[0-9]+(\\.[0-9]+)?%");
        String plain = isRelative ? kind.unit().text(BigDecimal.ONE) : size.replace(POINTS, "%");
        Threshold unsigned = new ThresholdOption(option.scope(), option.name(), option.sign(), plain).threshold(kind);
        BigDecimal amount = isRelative ? MetricKind.Unit.PERCENT.parse(size) : unsigned.limit();
        BigDecimal signed = option.limit().startsWith("-") ? amount.negate() : amount;
        return Optional.of(
                new ChangeLimit(unsigned.metric().limited(unsigned.comparison(), signed, option.limit()), isRelative));
    }

    /** Judges the change between two logs. */
    RunResult.Threshold check(LogAnalysis before, LogAnalysis after) {
        Metric metric = limit.metric();
        Threshold onChange = limit.on(new Metric(metric.name() + " change", metric.kind(), metric.f(), metric.part()));
        for (LogAnalysis log : List.of(before, after)) {
            LogValues values = new LogValues(log);
            if (values.of(metric).isEmpty()) {
                return ThresholdResult.unmeasured(onChange, "in " + log.name() + ", " + values.whyAbsent(metric))
                        .threshold();
            }
        }
        Measured first = new LogValues(before).of(metric).orElseThrow();
        Measured second = new LogValues(after).of(metric).orElseThrow();
        String reason = Stream.of(first.reason(), second.reason())
                .filter(each -> !each.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
        Measured change = Measured.exactly(change(first.value(), second.value()))
                .including(change(first.highest(), second.lowest()), reason)
                .including(change(first.lowest(), second.highest()), reason);
        Verdict verdict = change.against(onChange);
        String values = "from " + text(first) + " to " + text(second);
        return new RunResult.Threshold(
                onChange.metric().label(),
                onChange.bound(),
                verdict == Verdict.INCONCLUSIVE
                        ? values + ", but the true change is unknown, because " + reason
                        : values + size(change.value()),
                verdict);
    }

    private BigDecimal change(BigDecimal before, BigDecimal after) {
        BigDecimal difference = limit.convert(after).subtract(limit.convert(before));
        if (!isRelative || difference.signum() == 0) {
            return difference;
        }
        return before.signum() == 0
                ? Measured.UNBOUNDED
                : difference.multiply(HUNDRED).divide(before, MathContext.DECIMAL64);
    }

    private String size(BigDecimal change) {
        return isRelative && change.compareTo(Measured.UNBOUNDED) < 0
                ? " (" + (change.signum() > 0 ? "+" : "") + MetricKind.Unit.PERCENT.rounded(change, limit.limit()) + ")"
                : "";
    }

    private String text(Measured value) {
        MetricKind.Unit unit = limit.metric().kind().unit();
        return unit == MetricKind.Unit.NANOSECONDS ? value.text() : unit.rounded(limit.convert(value.value()));
    }
}
