package dev.orrery.reports.latency;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.language.keys.ThresholdParser;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Limits on the metrics of a log, with the names that they have in scenarios. */
public final class LogThresholds {
    /** The metrics that need nothing but requests. */
    private static final List<MetricKind> METRICS = MetricKind.LIMITED.stream()
            .filter(measure -> measure.isLatency() || measure.isShare() || measure == MetricKind.THROUGHPUT)
            .toList();

    /** A limit is not shown as met if more than one in this many requests could not be measured. */
    private static final int REQUESTS_PER_GAP = 1000;

    private static final BigDecimal SECOND = BigDecimal.valueOf(Timeline.SECOND);

    private static final String SERVER_ERRORS = "failed.5xx";

    private LogThresholds() {}

    /**
     * Parses a limit such as {@code p99<500ms}, {@code failed<1%} or {@code GET /cart:p99<1s}.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static Threshold parse(String text) {
        return ThresholdParser.option(
                        text,
                        name -> MetricKind.named(name.equals(SERVER_ERRORS) ? "failed" : name)
                                .filter(METRICS::contains))
                .orElseThrow(() -> new IllegalArgumentException("'" + text
                        + "' is not a threshold: write a metric and a limit in quotes, such as \"p99 < 500ms\" or"
                        + " \"failed < 1%\". The metrics are "
                        + METRICS.stream().map(MetricKind::word).collect(Collectors.joining(", "))
                        + ", " + SERVER_ERRORS + " and other percentiles"));
    }

    static RunResult.Threshold check(Threshold threshold, LogAnalysis log) {
        RequestGroup group = threshold.metric().f().equals(Threshold.ALL_OPERATIONS)
                ? log.total
                : log.endpoints.stream()
                        .filter(endpoint ->
                                endpoint.name().equals(threshold.metric().f()))
                        .findFirst()
                        .orElse(null);
        if (group == null) {
            return result(
                    threshold,
                    "no counted request has this endpoint: it is misspelled, absent or among the skipped lines",
                    Verdict.INCONCLUSIVE);
        }
        MetricKind measure = threshold.metric().kind();
        if (!log.hasTimes && measure == MetricKind.THROUGHPUT) {
            return result(threshold, "a rate needs exact timestamps", Verdict.INCONCLUSIVE);
        }
        RequestCounts counts = threshold.metric().name().endsWith(SERVER_ERRORS)
                ? onlyServerErrors(group, threshold.metric().f(), log)
                : group.counts();
        BigDecimal value = measure == MetricKind.THROUGHPUT
                ? log.perSecond(group.counts().ok())
                : measure.of(counts).map(threshold::convert).orElse(log.limitedLatencies.get(threshold));
        if (value == null) {
            return result(threshold, "no request has a latency", Verdict.INCONCLUSIVE);
        }
        String text = measure.unit().rounded(value, threshold.limit());
        if (measure.isLatency()
                && log.sources.stream().anyMatch(LogSource::hasCoarseDurations)
                && threshold.holds(value.subtract(SECOND)) != threshold.holds(value.add(SECOND))) {
            return result(threshold, text + ", but the log has only whole seconds", Verdict.INCONCLUSIVE);
        }
        if (!threshold.holds(value)) {
            boolean isLowerBound = measure.isLatency()
                    && group.isLowerBound(latency -> measure == MetricKind.MEAN ? latency.max() : value.longValue());
            return isLowerBound && threshold.mayHoldAbove(value)
                    ? result(threshold, "only a lower bound, because requests timed out", Verdict.INCONCLUSIVE)
                    : result(threshold, text, Verdict.FAIL);
        }
        String doubt = doubt(threshold, counts, log);
        long upgraded = log.sum(LogSource::upgraded);
        if (upgraded > 0) {
            text = Durations.brief(text, threshold.bound()) + ", without "
                    + Format.count(upgraded, "upgraded connection");
        }
        return doubt == null ? result(threshold, text, Verdict.PASS) : result(threshold, doubt, Verdict.INCONCLUSIVE);
    }

    /** Counts 4xx as a success. Any other failure is unknown, so that a server that never responds does not pass. */
    private static RequestCounts onlyServerErrors(RequestGroup group, String endpoint, LogAnalysis log) {
        long failed = log.errors(Symptom.SERVER_ERROR::includes, endpoint);
        long ok = group.counts().ok() + log.errors(Symptom.CLIENT_ERROR::includes, endpoint);
        return new RequestCounts(ok, 0, failed, group.requests() - ok - failed, 0, 0, 0);
    }

    /** Returns why a limit may be met only because of what the log lacks; otherwise null. */
    private static @Nullable String doubt(Threshold threshold, RequestCounts counts, LogAnalysis log) {
        MetricKind measure = threshold.metric().kind();
        Optional<String> rival = log.rareNames.rivalOf(threshold.metric().f());
        if (rival.isPresent()) {
            return "met without the requests for " + rival.get() + "; check the two thresholds separately";
        } else if (!log.duplicates.isEmpty()) {
            return log.duplicates.get(0);
        } else if (log.runs.isAssumed()) {
            return "met by the last run, but the others were not checked; choose with --run";
        }
        long tolerated = tolerated(threshold, counts.due());
        long unreadable = log.sum(LogSource::unreadable);
        if (unreadable > tolerated) {
            return Format.count(unreadable, "line") + " could not be read; remove any that are not requests";
        }
        if (measure.isLatency()) {
            boolean isProven = measure == MetricKind.PERCENTILE
                    && threshold.isUpperLimit()
                    && !log.beyondTimeouts.contains(threshold);
            long untimed = log.sum(source -> (isProven ? 0 : source.withoutDuration()) + source.dropped());
            if (counts.ok() == 0) {
                return "no request succeeded";
            } else if (untimed > tolerated) {
                return "the log has no duration for " + Format.count(untimed, "request");
            } else if (log.beyondTimeouts.contains(threshold)) {
                return "depends on requests that may have timed out before they reached the limit";
            } else if (threshold.isUpperLimit() && log.sources.stream().anyMatch(LogSource::omitsTimeouts)) {
                return "hey does not log timeouts; use a tool that does, such as vegeta or k6";
            }
            return log.sources.stream()
                    .map(LogSource::durationDoubt)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        }
        if (measure == MetricKind.THROUGHPUT && log.total.requests() < LogFindings.MIN_REQUESTS) {
            return "a rate needs at least " + LogFindings.MIN_REQUESTS + " requests";
        }
        return measure.isShare() ? doubtAboutShare(threshold, counts, log) : null;
    }

    private static @Nullable String doubtAboutShare(Threshold threshold, RequestCounts counts, LogAnalysis log) {
        long stated = log.errors("info"::equals, threshold.metric().f());
        long unclear = threshold.metric().kind() == MetricKind.FAILED ? counts.unknown() : 0;
        long late = stated > 0 ? Math.min(counts.ok(), log.maybeLate) : 0;
        RequestCounts worst = counts.plus(new RequestCounts(-late, late, unclear, -unclear, 0, 0, 0));
        if (!holds(threshold, worst)) {
            return "depends on " + Format.count(unclear + late, "request") + " with an unknown outcome"
                    + (late > 0 ? " or deadline" : "");
        }
        // The total includes the dropped iterations, but the log does not say which endpoints they would have called.
        long dropped = threshold.metric().f().equals(Threshold.ALL_OPERATIONS)
                ? 0
                : log.total.counts().neverSent();
        if (!holds(threshold, worst.plus(new RequestCounts(0, 0, 0, 0, dropped, 0, 0)))) {
            return "depends on " + Format.count(dropped, "dropped iteration") + " with an unknown endpoint";
        }
        return log.hasAllFailures() ? null : "the log may not show every failure; see the notes";
    }

    /** Returns how many requests may be missing: at most a tenth of those that the limit allows to be slow or to fail. */
    private static long tolerated(Threshold threshold, long due) {
        MetricKind measure = threshold.metric().kind();
        BigDecimal allowed = BigDecimal.ONE;
        if (measure.isShare()) {
            BigDecimal limit = threshold.convert(threshold.limit()).movePointLeft(2);
            allowed = measure.judge(1) > 0 ? allowed.subtract(limit) : limit;
        } else if (measure.isLatency() && measure != MetricKind.MEAN) {
            allowed = allowed.subtract(threshold.metric().quantile());
        }
        return Math.min(
                due / REQUESTS_PER_GAP,
                allowed.multiply(BigDecimal.valueOf(due)).longValue() / 10);
    }

    private static boolean holds(Threshold threshold, RequestCounts counts) {
        return threshold.holds(
                threshold.convert(threshold.metric().kind().of(counts).orElseThrow()));
    }

    private static RunResult.Threshold result(Threshold threshold, String value, Verdict verdict) {
        return new RunResult.Threshold(threshold.metric().label(), threshold.bound(), value, verdict);
    }
}
