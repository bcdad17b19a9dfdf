package dev.orrery.reports.latency;

import dev.orrery.reports.latency.IncidentSearch.Block;
import dev.orrery.reports.latency.IncidentSearch.Incident;
import dev.orrery.reports.latency.SymptomTable.Cell;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences that lead a log's report, in descending order of the requests that they affect. */
record LogFindings(LogAnalysis log) {
    /** Fewer requests say too little about a server or an endpoint. */
    static final int MIN_REQUESTS = 20;

    private static final int MAX_INCIDENTS = 5;

    private record Finding(long affected, String text) {}

    List<String> all() {
        List<Finding> findings = new ArrayList<>();
        log.incidents.stream()
                .limit(MAX_INCIDENTS)
                .forEach(incident -> findings.add(new Finding(incident.rank(), describe(incident))));
        log.saturation.ifPresent(point -> findings.add(new Finding(log.total.requests(), describe(point))));
        ServerGap.largest(log.symptoms, log.windows.size())
                .ifPresent(gap -> findings.add(new Finding(
                        0,
                        RequestGroup.shown(gap.server().toString()) + " got none of its pool's requests"
                                + between(gap.from(), gap.until()) + ".")));
        long failedChecks = log.sum(source -> source.checks().failed());
        if (failedChecks > 0) {
            findings.add(new Finding(
                    failedChecks,
                    share(failedChecks, log.sum(source -> source.checks().total()), "k6 check") + " failed."));
        }
        if (log.total.errors() > 0) {
            findings.add(errors());
        }
        findings.add(new Finding(
                0,
                log.total.latency() == null
                        ? "The log has " + Format.count(log.total.requests(), "request") + ", but no known latencies."
                        : "The median latency was " + log.total.text(LatencyFigures::p50)
                                + (log.total.latency().p99() >= log.total.atLeastFrom()
                                        ? ", and the p99 was "
                                        : ", and 99% of the requests took at most ")
                                + log.total.text(LatencyFigures::p99)
                                + "."));
        if (log.total.errors() == 0 && log.hasAllFailures()) {
            findings.add(new Finding(0, "No request ended with an error."));
        }
        findings.sort(Comparator.comparingLong(finding -> -finding.affected()));
        return Stream.concat(log.runs.finding(log.name()), findings.stream().map(Finding::text))
                .toList();
    }

    private String describe(Saturation point) {
        return "The system saturated at " + LogTables.number(point.perSecond()) + " responses per second from "
                + log.timeline.moment(log.timeline.windows.start(point.window()))
                + (point.workers() == 0 ? "" : ", like a server with " + Format.count(point.workers(), "worker"))
                + ". The median latency then rose from "
                + log.charted(point.window()).text(LatencyFigures::p50) + " to "
                + log.charted(point.peak()).text(LatencyFigures::p50) + ".";
    }

    private String describe(Incident incident) {
        Block block = incident.block();
        Cell inside = incident.inside();
        Cell usual = incident.usual();
        String servers = incident.isWholePool() && block.rows().size() > 1
                ? block.rows().get(0).server().pool()
                : block.rows().stream()
                        .map(row -> row.server().toString())
                        .sorted()
                        .collect(Collectors.joining(", "));
        String what = (servers.isEmpty() || log.servers.isEmpty() ? "" : " to " + RequestGroup.shown(servers)) + " "
                + incident.symptom().words
                + (block.until() - block.from() == log.windows.size()
                        ? " over the whole log"
                        : between(block.from(), block.until()));
        if (incident.symptom() != Symptom.SLOW) {
            return share(incident.affected(), inside.requests, "request") + what + ", against the usual "
                    + RequestGroup.percent(Math.round(usual.sum), usual.requests) + ".";
        }
        return Format.count(inside.requests, "request") + what + ": they took "
                + Durations.brief(Math.round(inside.meanNanos())) + " on average, against the usual "
                + Durations.brief(Math.round(usual.meanNanos())) + "."
                + (incident.keptRising()
                        ? " The latency kept rising, as in an overload, up to " + Durations.brief(inside.maxNanos) + "."
                        : "");
    }

    private String between(int from, int until) {
        return " between " + log.timeline.moment(log.timeline.windows.start(from)) + " and "
                + log.timeline.moment(log.timeline.end(until - 1));
    }

    /** Ranks the total by the errors that are neither 4xx nor part of an incident. */
    private Finding errors() {
        long explained = log.incidents.stream()
                .filter(incident ->
                        incident.symptom() == Symptom.SERVER_ERROR || incident.symptom() == Symptom.OTHER_ERROR)
                .mapToLong(Incident::affected)
                .sum();
        long dropped = log.total.counts().neverSent();
        return new Finding(
                100 * log.total.errors() < log.total.requests()
                        ? -1
                        : Math.max(
                                0,
                                log.total.errors()
                                        - explained
                                        - log.errors(Symptom.CLIENT_ERROR::includes, Threshold.ALL_OPERATIONS)),
                share(log.total.errors(), log.total.requests(), "request") + " did not succeed."
                        + (dropped == 0 ? "" : " The load generator never sent " + Format.count(dropped) + " of them.")
                        + log.errors.stream()
                                .filter(error -> !error.status().isEmpty())
                                .findFirst()
                                .map(this::mostFrequent)
                                .orElse(""));
    }

    private String mostFrequent(LogAnalysis.ErrorCount error) {
        return " The most frequent error is "
                + RequestGroup.shown(error.status().replaceFirst("^(200 )?gRPC", "gRPC status"))
                + (log.endpoints.size() > 1 ? " from " + RequestGroup.shown(error.endpoint()) : "")
                + " (" + Format.count(error.requests(), "request") + ")"
                + (error.message().isEmpty() ? "." : ", for example \"" + RequestGroup.shown(error.message()) + "\".");
    }

    private static String share(long part, long whole, String noun) {
        return Format.count(part) + " of " + Format.count(whole, noun) + " (" + RequestGroup.percent(part, whole) + ")";
    }
}
