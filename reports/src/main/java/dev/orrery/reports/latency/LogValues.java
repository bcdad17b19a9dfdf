package dev.orrery.reports.latency;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.language.Suggestion;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.run.measure.Percentages;
import dev.orrery.sim.request.RequestCounts;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** The values of a log's metrics. Their ranges cover what the log lacks. */
record LogValues(LogAnalysis log) {
    /** Returns the value of a metric that the analysis was asked for; empty if there is nothing to measure. */
    Optional<Measured> of(Metric metric) {
        return Optional.ofNullable(log.runRequests)
                .flatMap(run -> run.recorded(metric))
                .or(() -> counted(metric));
    }

    private Optional<Measured> counted(Metric metric) {
        return group(metric)
                .flatMap(group -> switch (metric.kind().source()) {
                    case LATENCIES -> latency(metric, group);
                    case OUTAGES -> Optional.empty();
                    case RESPONSES -> throughput(metric, group);
                    default -> percentage(metric, group);
                })
                .map(value -> otherRequests(metric)
                        .map(reason -> value.orWorse(metric.kind(), reason))
                        .orElse(value));
    }

    /** Returns why a metric has no value. */
    String whyAbsent(Metric metric) {
        if (group(metric).isEmpty()) {
            List<String> names = log.endpoints.stream().map(RequestGroup::name).toList();
            return UnknownWord.message(
                    "no counted request has the endpoint",
                    metric.f(),
                    names.stream()
                            .filter(name -> name.endsWith(" " + metric.f()))
                            .findFirst()
                            .or(() -> Suggestion.nearest(metric.f(), names)));
        }
        return switch (metric.kind()) {
            case THROUGHPUT -> "a rate needs exact timestamps";
            case UNAVAILABLE -> "only the history of a run has this metric, and only for all operations";
            default -> "no request has a latency";
        };
    }

    private Optional<RequestGroup> group(Metric metric) {
        return isOfAll(metric)
                ? Optional.of(log.total)
                : log.endpoints.stream()
                        .filter(endpoint -> endpoint.name().equals(metric.f()))
                        .findFirst();
    }

    private static boolean isOfAll(Metric metric) {
        return metric.f().equals(Threshold.ALL_OPERATIONS);
    }

    /** Returns why the counted requests may not be the requests that a limit is meant for. */
    private Optional<String> otherRequests(Metric metric) {
        return log.rareNames
                .rivalOf(metric.f())
                .map(rival -> "it omits the requests for " + rival + ": check the two thresholds separately")
                .or(() -> log.duplicates.stream().findFirst())
                .or(() -> Optional.ofNullable(log.runRequests)
                        .map(requests -> requests.run().doubt())
                        .filter(doubt -> !doubt.isEmpty()))
                .or(() -> Optional.of("only the last run was checked: choose with --run")
                        .filter(_ -> log.runs.isAssumed()));
    }

    private Optional<Measured> latency(Metric metric, RequestGroup group) {
        Measured value = log.limitedLatencies.of(metric);
        if (value == null) {
            return Optional.empty();
        }
        if (log.sources.stream().anyMatch(LogSource::hasCoarseDurations)) {
            value = value.within(BigDecimal.valueOf(Timeline.SECOND), "the log has only whole seconds");
        }
        if (group.counts().ok() == 0) {
            value = value.orWorse(metric.kind(), "no request succeeded");
        }
        for (LogSource source : log.sources) {
            String doubt = source.omitsTimeouts()
                    ? "hey does not log timeouts: use a tool that does, such as vegeta or k6"
                    : source.durationDoubt();
            value = doubt == null ? value : value.orWorse(metric.kind(), doubt);
        }
        return Optional.of(value);
    }

    private Optional<Measured> throughput(Metric metric, RequestGroup group) {
        if (!log.hasTimes) {
            return Optional.empty();
        }
        long ok = group.counts().ok();
        long unreadable = log.sum(LogSource::unreadable);
        Measured value = Measured.exactly(log.perSecond(ok))
                .including(log.perSecond(ok + unreadable), LogSource.unreadable(unreadable));
        return Optional.of(
                log.total.requests() < LogFindings.MIN_REQUESTS
                        ? value.orWorse(
                                metric.kind(), "a rate needs at least " + LogFindings.MIN_REQUESTS + " requests")
                        : value);
    }

    private Optional<Measured> percentage(Metric metric, RequestGroup group) {
        boolean isOfServers = metric.name().endsWith(LogThresholds.SERVER_ERRORS);
        RequestCounts counts = isOfServers ? onlyServerErrors(group, metric.f()) : group.counts();
        return Percentages.of(metric.kind(), counts, counts)
                .map(value -> withUncounted(value, metric, counts))
                .map(value -> log.hasAllFailures()
                        ? value
                        : value.orWorse(metric.kind(), "the log may not show every failure: see the notes"));
    }

    /** Counts 4xx as a success. Any other failure is unknown, so that a server that never responds does not pass. */
    private RequestCounts onlyServerErrors(RequestGroup group, String endpoint) {
        long failed = log.errors(Symptom.SERVER_ERROR::includes, endpoint);
        long ok = group.counts().ok() + log.errors(Symptom.CLIENT_ERROR::includes, endpoint);
        return new RequestCounts(ok, 0, failed, group.requests() - ok - failed, 0, 0, 0);
    }

    /** Widens a percentage by each kind of request that may have failed although the counts do not show it. */
    private Measured withUncounted(Measured value, Metric metric, RequestCounts counts) {
        MetricKind kind = metric.kind();
        RequestCounts worst = kind == MetricKind.FAILED ? Percentages.unknownAsFailed(counts) : counts;

        long late = log.errors("info"::equals, metric.f()) > 0 ? Math.min(counts.ok(), log.maybeLate) : 0;
        worst = worst.plus(new RequestCounts(-late, late, 0, 0, 0, 0, 0));
        Measured range = Percentages.orAsBadAs(
                value, kind, worst, Format.count(late, "request") + " may have missed a deadline");

        // The total includes the dropped iterations, but the log does not say which endpoints they would have called.
        long dropped = isOfAll(metric) ? 0 : log.total.counts().neverSent();
        worst = worst.plus(new RequestCounts(0, 0, 0, 0, dropped, 0, 0));
        range = Percentages.orAsBadAs(
                range, kind, worst, "the endpoint of " + Format.count(dropped, "dropped iteration") + " is unknown");

        RunRequests run = log.runRequests;
        long lacking = run == null ? 0 : Math.max(0, run.counted().withUnsent().due() - log.total.requests());
        worst = worst.plus(new RequestCounts(0, 0, 0, 0, lacking, 0, 0));
        range = Percentages.orAsBadAs(range, kind, worst, "the history lacks " + Format.count(lacking, "request"));

        long unreadable = log.sum(LogSource::unreadable);
        long unknown = kind == MetricKind.UNKNOWN ? unreadable : 0;
        String reason = LogSource.unreadable(unreadable);
        worst = worst.plus(new RequestCounts(0, 0, unreadable - unknown, unknown, 0, 0, 0));
        RequestCounts best = counts.plus(new RequestCounts(unreadable, 0, 0, 0, 0, 0, 0));
        return Percentages.orAsBadAs(range, kind, worst, reason)
                .including(kind.of(best).orElseThrow(), reason);
    }
}
