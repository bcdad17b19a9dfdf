package dev.orrery.reports.latency;

import static dev.orrery.reports.document.JsonText.object;

import dev.orrery.reports.log.RequestKind;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.request.RequestCounts;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The metrics of a log as JSON values. Durations are in nanoseconds, and an unknown value is null. */
record LogJson(LogAnalysis log) {
    Map<String, @Nullable Object> metrics() {
        Map<String, @Nullable Object> json = object(
                "files",
                log.sources.stream()
                        .map(source -> object(
                                "name",
                                source.name(),
                                "format",
                                source.format(),
                                "times",
                                source.times(),
                                "unreadable",
                                source.unreadable()))
                        .toList());
        json.put("notes", log.notes());
        json.put("start", log.timeline.iso(0));
        json.put("durationNanos", log.timeline.windows.end());
        json.put("throughput", log.perSecond(log.total.counts().ok()));
        json.put("concurrency", ifTimed(log.concurrency(log.total)));
        json.put("total", group(log.total, "neverSent", log.total.counts().neverSent()));
        json.put("kinds", kinds(log.kinds));
        json.put(
                "endpoints",
                log.endpoints.stream()
                        .map(endpoint -> group(endpoint, "name", endpoint.name()))
                        .toList());
        json.put("servers", log.servers.stream().map(this::server).toList());
        json.put(
                "errors",
                log.errors.stream()
                        .map(error -> object(
                                "endpoint",
                                error.endpoint(),
                                "status",
                                error.status(),
                                "requests",
                                error.requests(),
                                "message",
                                error.message()))
                        .toList());
        json.put(
                "windows",
                IntStream.range(0, log.windows.size()).mapToObj(this::window).toList());
        if (!log.hasTimes) {
            List.of("durationNanos", "throughput", "concurrency", "windows").forEach(name -> json.put(name, null));
        }
        return json;
    }

    private Map<String, @Nullable Object> server(LogAnalysis.ServerLoad server) {
        Map<String, @Nullable Object> json =
                group(server.group(), "name", server.server().name());
        json.put("pool", server.server().pool());
        json.put("retried", server.server().hasFailed());
        json.put("load", Double.isNaN(server.load()) ? null : server.load());
        json.put("concurrency", ifTimed(log.concurrency(server.group())));
        return json;
    }

    private Map<String, @Nullable Object> window(int index) {
        Map<String, @Nullable Object> json =
                group(log.windows.get(index), "fromNanos", log.timeline.windows.start(index));
        json.put("ended", ifTimed(log.completions[index]));
        json.put("concurrency", ifTimed(log.concurrency[index]));
        return json;
    }

    private @Nullable Object ifTimed(Object value) {
        return log.total.latency() == null ? null : value;
    }

    private static Map<String, @Nullable Object> group(RequestGroup group, String key, Object value) {
        RequestCounts counts = group.counts();
        LatencyFigures latency = group.latency();
        Map<String, @Nullable Object> json =
                object(key, value, "requests", counts.due(), "ok", counts.ok(), "failed", counts.failed());
        json.put("unknown", counts.unknown());
        json.put("latencyNanos", latency == null ? null : latency(latency, group.p95()));
        if (group.isLowerBound(LatencyFigures::max)) {
            json.put("shortestTimeoutNanos", group.atLeastFrom());
        }
        return json;
    }

    private static Map<String, @Nullable Object> latency(LatencyFigures latency, long p95) {
        Map<String, @Nullable Object> json =
                object("count", latency.count(), "p50", latency.p50(), "p90", latency.p90(), "p95", p95);
        json.putAll(object("p99", latency.p99(), "p999", latency.p999(), "max", latency.max(), "mean", latency.mean()));
        return json;
    }

    private static Map<String, @Nullable Object> kinds(Map<RequestKind, Long> counts) {
        return object(
                "served",
                counts.getOrDefault(RequestKind.SERVED, 0L),
                "answeredByProxy",
                counts.getOrDefault(RequestKind.ANSWERED_BY_PROXY, 0L),
                "rejected",
                counts.getOrDefault(RequestKind.REJECTED, 0L),
                "connections",
                counts.getOrDefault(RequestKind.CONNECTION, 0L));
    }

    /** Starts a document. */
    static Map<String, @Nullable Object> document(
            String format, List<String> findings, List<RunResult.Threshold> thresholds) {
        Map<String, @Nullable Object> json =
                object("format", format, "v", 1, "orrery", Version.current().toString(), "findings", findings);
        json.put(
                "verdict",
                thresholds.isEmpty() ? null : LogReport.worst(thresholds).word());
        json.put("thresholds", ResultJson.THRESHOLDS.json(thresholds));
        return json;
    }
}
