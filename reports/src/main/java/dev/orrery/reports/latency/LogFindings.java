package dev.orrery.reports.latency;

import dev.orrery.reports.latency.IncidentSearch.Block;
import dev.orrery.reports.latency.IncidentSearch.Incident;
import dev.orrery.reports.latency.SymptomTable.Cell;
import dev.orrery.reports.log.LogPeriod;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.plot.Hue;
import dev.orrery.reports.plot.TimeFrame;
import dev.orrery.reports.series.TimeWindows;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sentences that lead a log's report, in descending order of the requests that they affect. */
public record LogFindings(LogAnalysis log) {
    /** Fewer requests say too little about a server or an endpoint. */
    static final int MIN_REQUESTS = 20;

    private static final int MAX_INCIDENTS = 5;

    /** The factor by which a period must be slower to spoil a prediction, which is no more exact than that. */
    private static final double NOTABLY_SLOWER = 1.25;

    private static final String SLOW = "slow period";
    private static final String ERRORS = "period with failures";
    private static final String SILENCE = "no traffic";
    private static final String STALL = "stall";

    /** A sentence about the period between two offsets, with a word for it in a chart's legend. Without that word, it is not marked. */
    private record Finding(long affected, String text, String kind, long from, long until) {
        Finding(long affected, String text) {
            this(affected, text, "", 0, 0);
        }
    }

    /** Describes the largest slow period among some requests of a log, and says how to avoid it. */
    public static Optional<String> slowPeriod(RequestReader reader, List<LoggedRequest> requests) {
        RequestTable table = new RequestTable(List.of());
        table.read(reader, requests);
        LogFindings findings = new LogFindings(new LogAnalysis(table, List.of(), null));
        return findings.log.incidents.stream()
                .filter(incident -> incident.symptom().isLatency())
                .filter(incident -> incident.symptom() != Symptom.SLOW
                        || incident.inside().meanNanos()
                                > NOTABLY_SLOWER * incident.usual().meanNanos())
                .map(findings::of)
                .filter(findings::hasPeriod)
                .findFirst()
                .map(slow -> slow.text + findings.avoiding(" To avoid that period, use", reader.period()));
    }

    List<String> all() {
        return Stream.concat(log.runs.finding(log.name()), ranked().stream().map(Finding::text))
                .toList();
    }

    /** Returns the periods of the findings, for the charts. */
    List<TimeFrame.Fault> bands() {
        return ranked().stream()
                .filter(this::hasPeriod)
                .map(each -> new TimeFrame.Fault(
                        each.kind,
                        each.kind,
                        switch (each.kind) {
                            case SLOW, STALL -> Hue.ORANGE;
                            case ERRORS -> Hue.VERMILION;
                            default -> Hue.INK;
                        },
                        each.from,
                        each.until,
                        List.of(),
                        each.text))
                .toList();
    }

    /** Returns the options that select the first period of the findings that has requests, and the options that avoid all their periods. */
    Stream<String> selection() {
        LogPeriod period = log.sources.get(0).period();
        // A stall has no requests to select, and is no gap in the log that the user should skip.
        List<Finding> periods = ranked().stream()
                .filter(each -> hasPeriod(each) && !each.kind.equals(STALL))
                .toList();
        if (period == null || periods.isEmpty()) {
            return Stream.empty();
        }
        Stream<String> select = periods.stream()
                .filter(each -> !each.kind.equals(SILENCE))
                .limit(1)
                .map(first -> "to examine one period of the findings, use --from "
                        + period.format(log.timeline.time(first.from)) + " --until "
                        + period.format(log.timeline.time(first.until)));
        return Stream.concat(select, Stream.of(avoiding("to avoid all periods of the findings, use", period)))
                .filter(hint -> !hint.isEmpty())
                .reduce((first, second) -> first + "; " + second)
                .stream();
    }

    /** Selects the longest time without a finding. A window beside a finding may be partly affected. */
    private String avoiding(String lead, LogPeriod period) {
        TimeWindows windows = log.timeline.windows;
        int count = windows.count();
        BitSet affected = new BitSet();
        affected.set(count);
        ranked().stream()
                .filter(this::hasPeriod)
                .forEach(each -> affected.set(Math.max(0, windows.of(each.from) - 1), windows.of(each.until - 1) + 2));
        int from = Collections.max(
                IntStream.range(0, count).boxed().toList(), Comparator.comparingInt(i -> affected.nextSetBit(i) - i));
        int until = affected.nextSetBit(from);
        return from == until
                ? ""
                : lead
                        + (from == 0 ? "" : " --from " + period.format(log.timeline.time(windows.start(from))))
                        + (until == count ? "" : " --until " + period.format(log.timeline.time(windows.start(until))));
    }

    private boolean hasPeriod(Finding finding) {
        return !finding.kind.isEmpty() && finding.until - finding.from < log.timeline.windows.end();
    }

    private Finding of(Incident incident) {
        Block block = withRequests(incident);
        String part = GrownPart.in(log, block.from(), block.until())
                .filter(name -> incident.symptom().isLatency())
                .map(name -> " Most of the increase was " + name + " time.")
                .orElse("");
        return new Finding(
                incident.rank(),
                describe(incident, block) + part + traffic(block),
                incident.symptom().isLatency() ? SLOW : ERRORS,
                log.timeline.windows.start(block.from()),
                log.timeline.end(block.until() - 1));
    }

    private Finding ofTraffic(Dips.Dip dip) {
        double usual = dip.around().count() / dip.around().per();
        long missed = Math.round(usual * dip.inside().per() - dip.inside().count());
        if (log.stalls.contains(dip)) {
            return of(dip, missed, "The server stalled, and kept its clients waiting", "", STALL);
        }
        if (dip.inside().count() == 0) {
            return of(dip, missed, "No request arrived", "", SILENCE);
        }
        String rate = LogTables.number(1e9 * dip.inside().count() / dip.inside().per());
        return of(
                dip,
                missed,
                "The traffic fell to " + rate + "/s",
                LogTables.number(1e9 * usual) + "/s",
                "less traffic");
    }

    private Finding ofHitRate(Dips.Dip dip) {
        double lost = dip.around().share() - dip.inside().share();
        return of(
                dip,
                Math.round(lost * (dip.inside().count() + dip.inside().per())),
                "The hit rate of the proxy's cache fell to "
                        + Format.percent(dip.inside().share()),
                Format.percent(dip.around().share()),
                "fewer cache hits");
    }

    private Finding of(Dips.Dip dip, long affected, String what, String usual, String kind) {
        TimeWindows moments = log.timeline.moments;
        long from = moments.start(dip.from());
        long until = Math.min(moments.end(), moments.start(dip.until()));
        String text = what
                + between(from, until, moments)
                + (usual.isEmpty() ? "." : ", against " + usual + " around that time.");
        return new Finding(affected, text, kind, from, until);
    }

    /** Limits an incident of the whole log to the windows in which its servers got requests, if that is clearly less than the log. */
    private Block withRequests(Incident incident) {
        Block block = incident.block();
        IntSummaryStatistics used = IntStream.range(block.from(), block.until())
                .filter(i -> new Block(block.rows(), i, i + 1).total(incident.symptom(), List.of()).requests > 0)
                .summaryStatistics();
        return isWholeLog(block) && 10 * (used.getMax() + 1 - used.getMin()) < 9 * log.windows.size()
                ? new Block(block.rows(), used.getMin(), used.getMax() + 1)
                : block;
    }

    private boolean isWholeLog(Block block) {
        return block.until() - block.from() == log.windows.size();
    }

    /** Returns a sentence if clearly more requests started during an incident than in the other windows with traffic. */
    private String traffic(Block block) {
        Map<Boolean, Double> rates = IntStream.range(0, log.windows.size())
                .filter(i -> log.windows.get(i).requests() > 0)
                .boxed()
                .collect(Collectors.partitioningBy(
                        i -> i >= block.from() && i < block.until(),
                        Collectors.averagingDouble(i -> log.rates.get(i).started())));
        double during = rates.getOrDefault(true, 0.0);
        double usual = rates.getOrDefault(false, 0.0);
        return usual > 0 && during > 1.5 * usual
                ? " The total traffic was " + LogTables.number(during) + "/s then, against the usual "
                        + LogTables.number(usual) + "/s."
                : "";
    }

    private Finding during(long affected, String what, String kind, int from, int until) {
        return new Finding(
                affected,
                what + between(from, until) + ".",
                kind,
                log.timeline.windows.start(from),
                log.timeline.end(until - 1));
    }

    /** Returns whether events are frequent and concentrated enough to call the time from the first to the last a period with failures. */
    private boolean isBurst(LongSummaryStatistics starts) {
        long requests = log
                .windows
                .subList(log.timeline.windowAt(starts.getMin()), log.timeline.windowAt(starts.getMax()) + 1)
                .stream()
                .mapToLong(RequestGroup::requests)
                .sum();
        return starts.getCount() >= Math.max(MIN_REQUESTS, requests / 100) && 10 * requests < 9 * log.total.requests();
    }

    private List<Finding> ranked() {
        List<Finding> findings = new ArrayList<>();
        for (LogSource source : log.sources) {
            source.proxyEvents()
                    .forEach((event, starts) -> findings.add(during(
                            starts.getCount(),
                            Format.count(starts.getCount(), "request") + " " + event,
                            isBurst(starts) ? ERRORS : "",
                            log.timeline.windowAt(starts.getMin()),
                            log.timeline.windowAt(starts.getMax()) + 1)));
        }
        log.incidents.stream().limit(MAX_INCIDENTS).map(this::of).forEach(findings::add);
        log.saturation.ifPresent(point -> findings.add(new Finding(log.total.requests(), describe(point))));
        log.trafficDips.forEach(dip -> findings.add(ofTraffic(dip)));
        log.hitRateDips.forEach(dip -> findings.add(ofHitRate(dip)));
        ServerGap.largest(log.symptoms, log.windows.size())
                .ifPresent(gap -> findings.add(during(
                        0,
                        RequestGroup.shown(gap.server().toString()) + " got none of its pool's requests",
                        "idle server",
                        gap.from(),
                        gap.until())));
        long failedChecks = log.sum(source -> source.checks().failed());
        if (failedChecks > 0) {
            String name = Collections.max(
                            log.sources,
                            Comparator.comparingLong(source -> source.checks().failed()))
                    .checks()
                    .mostFailed();
            findings.add(new Finding(
                    failedChecks,
                    share(failedChecks, log.sum(source -> source.checks().total()), "k6 check")
                            + (name.isEmpty()
                                    ? " failed."
                                    : " failed, most often \"" + RequestGroup.shown(name) + "\".")));
        }
        if (log.total.errors() > 0) {
            findings.add(errors());
        }
        findings.add(new Finding(
                0,
                log.total.latency() == null
                        ? "The log has " + Format.count(log.total.requests(), "request") + ", but no known latencies."
                        : "The median latency was " + log.main().text(LatencyFigures::p50)
                                + (log.main().isLowerBound(LatencyFigures::p99)
                                        ? ", and the p99 was "
                                        : ", and 99% of the requests took at most ")
                                + log.main().text(LatencyFigures::p99)
                                + "."));
        if (log.total.errors() == 0 && log.hasAllFailures()) {
            findings.add(new Finding(0, "No request ended with an error."));
        }
        findings.sort(Comparator.comparingLong(finding -> -finding.affected()));
        return findings;
    }

    private String describe(Saturation point) {
        return "The system saturated at " + LogTables.number(point.perSecond()) + " responses per second from "
                + log.timeline.moment(log.timeline.windows.start(point.window()), log.timeline.windows)
                + (point.workers() == 0 ? "" : ", like a server with " + Format.count(point.workers(), "worker"))
                + ". The median latency then rose from "
                + log.charted(point.window()).text(LatencyFigures::p50) + " to "
                + log.charted(point.peak()).text(LatencyFigures::p50) + ".";
    }

    private String describe(Incident incident, Block block) {
        Cell inside = incident.inside();
        Cell usual = incident.usual();
        String servers = incident.isWholePool() && block.rows().size() > 1
                ? block.rows().get(0).server().pool().replaceFirst(".+", "pool $0")
                : block.rows().stream()
                        .map(row -> row.server().toString())
                        .sorted()
                        .collect(Collectors.joining(", "));
        String place = incident.endpoint().isEmpty() && !log.servers.isEmpty() ? servers : incident.endpoint();
        String what = (place.isEmpty() ? "" : " to " + RequestGroup.shown(place)) + " "
                + incident.symptom().words
                + (isWholeLog(block) ? " the whole time" : between(block.from(), block.until()));
        if (incident.symptom() != Symptom.SLOW) {
            return share(incident.affected(), inside.requests, "request") + what + ", against the usual "
                    + RequestGroup.percent(Math.round(usual.sum), usual.requests) + ".";
        }
        return "Requests" + what + ": the mean of " + Format.count(inside.requests, "request") + " was "
                + Durations.brief(Math.round(inside.meanNanos())) + ", against "
                + (isWholeLog(incident.block()) ? "the others' " : "the usual ")
                + Durations.brief(Math.round(usual.meanNanos())) + "."
                + (incident.keptRising()
                        ? " The latency kept rising, as in an overload, up to " + Durations.brief(inside.maxNanos) + "."
                        : "");
    }

    private String between(int from, int until) {
        return between(log.timeline.windows.start(from), log.timeline.end(until - 1), log.timeline.windows);
    }

    private String between(long from, long until, TimeWindows division) {
        return " between " + log.timeline.moment(from, division) + " and " + log.timeline.moment(until, division);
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
                share(log.total.errors(), log.total.requests(), "request")
                        + (log.total.counts().unknown() == 0
                                ? " did not succeed."
                                : " failed or have an unknown outcome.")
                        + (dropped == 0 ? "" : " The load generator never sent " + Format.count(dropped) + " of them.")
                        + log.errors.stream()
                                .filter(error -> !error.status().isEmpty())
                                .findFirst()
                                .map(this::mostFrequent)
                                .orElse(""));
    }

    private String mostFrequent(LogAnalysis.ErrorCount error) {
        return " The most frequent error is "
                + RequestGroup.shown(error.status()
                        .replaceFirst("^(200 )?gRPC", "gRPC status")
                        .replaceFirst("^0$", "status 0"))
                + (log.endpoints.size() > 1 ? " from " + RequestGroup.shown(error.endpoint()) : "")
                + " (" + Format.count(error.requests(), "request") + ")"
                + (error.message().isEmpty() ? "." : ", for example \"" + RequestGroup.shown(error.message()) + "\".");
    }

    static String share(long part, long whole, String noun) {
        return Format.count(part) + " of " + Format.count(whole, noun) + " (" + RequestGroup.percent(part, whole) + ")";
    }
}
