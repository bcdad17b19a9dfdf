package dev.orrery.reports.latency;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The sentences that lead a log's report, with the most important first. */
record LogFindings(LogAnalysis log) {
    /** Fewer requests say too little about a server or an endpoint. */
    static final int MIN_REQUESTS = 20;

    private static final int MIN_IN_WINDOW = 10;

    /** A smaller difference in milliseconds may come from rounding. */
    private static final int MIN_MILLIS = 5;

    List<String> all() {
        List<String> findings = new ArrayList<>();
        slowPeriod().ifPresent(findings::add);
        failingServer().ifPresent(findings::add);
        slowServer().ifPresent(findings::add);
        findings.add(
                log.total.latency() == null
                        ? "The log has " + Format.count(log.total.requests(), "request") + ", but no known latencies."
                        : "The median latency was " + log.total.text(LatencyFigures::p50)
                                + ", and 99% of the requests took at most " + log.total.text(LatencyFigures::p99)
                                + ".");
        findings.addAll(100 * log.total.errors() >= log.total.requests() ? 0 : findings.size(), errors());
        busyServer().ifPresent(findings::add);
        return findings;
    }

    private List<String> errors() {
        if (log.total.errors() == 0) {
            return log.hasAllFailures() ? List.of("No request failed.") : List.of();
        }
        List<String> findings = new ArrayList<>();
        long dropped = log.total.counts().neverSent();
        findings.add(Format.count(log.total.errors()) + " of " + Format.count(log.total.requests(), "request") + " ("
                + log.total.errorRate() + ") did not succeed."
                + (dropped == 0 ? "" : " The load generator never sent " + Format.count(dropped) + " of them.")
                + log.errors.stream()
                        .filter(error -> !error.status().isEmpty())
                        .findFirst()
                        .map(error -> " The most frequent error is "
                                + RequestGroup.shown(error.status()) + " from "
                                + RequestGroup.shown(error.endpoint()) + " ("
                                + Format.count(error.requests(), "request") + ")"
                                + (error.message().isEmpty()
                                        ? "."
                                        : ", for example \"" + RequestGroup.shown(error.message()) + "\"."))
                        .orElse(""));
        log.endpoints.stream()
                .filter(endpoint -> endpoint.counts().ok() == 0
                        && 10 * endpoint.errors() >= log.total.errors()
                        && log.total.counts().ok() > 0)
                .findFirst()
                .ifPresent(endpoint -> findings.add(endpoint.shown() + " never succeeded."));
        log.servers.stream()
                .map(LogAnalysis.ServerLoad::group)
                .filter(server -> 2 * server.errors() > log.total.errors() && hasManyErrors(server))
                .findFirst()
                .ifPresent(server -> findings.add("Most errors came from " + server.shown() + ", where "
                        + server.errorRate() + " of the requests did not succeed."));
        worstWindow(window -> hasManyErrors(window) ? window.errors() : 0)
                .ifPresent(worst -> findings.add("Errors peaked " + around(worst, this::hasManyErrors) + "."));
        if (log.total.counts().neverSent() > 0) {
            findings.add("The load generator dropped "
                    + Format.count(log.total.counts().neverSent(), "iteration")
                    + ", which it could not start on time.");
        }
        return findings;
    }

    /** Returns whether a group has four times the error rate of all other requests. */
    private boolean hasManyErrors(RequestGroup group) {
        return group.errors() >= MIN_IN_WINDOW
                && group.errors() * (log.total.requests() - group.requests())
                        > 4 * (log.total.errors() - group.errors()) * group.requests();
    }

    private Optional<String> slowPeriod() {
        double usual = median(log.windows.stream()
                .filter(window -> window.timed() > 0)
                .mapToDouble(window -> window.millis(LatencyFigures::p90)));
        Predicate<RequestGroup> isSlow = window -> window.millis(LatencyFigures::p90) >= 4 * usual + MIN_MILLIS;
        return worstWindow(window ->
                        window.timed() >= MIN_IN_WINDOW && isSlow.test(window) ? window.millis(LatencyFigures::p90) : 0)
                .map(worst ->
                        "Requests that started " + around(worst, isSlow) + " were slow: their p90 latency reached "
                                + log.windows.get(worst).text(LatencyFigures::p90) + ", against the usual "
                                + brief(usual) + ".");
    }

    /** Returns the window with the highest score above 0. */
    private Optional<Integer> worstWindow(ToDoubleFunction<RequestGroup> score) {
        return IntStream.range(0, log.windows.size())
                .boxed()
                .filter(window -> score.applyAsDouble(log.windows.get(window)) > 0)
                .max(Comparator.comparingDouble(window -> score.applyAsDouble(log.windows.get(window))));
    }

    /** Describes the period of a window and of its neighbours that are affected too, across gaps of one window. */
    private String around(int window, Predicate<RequestGroup> affected) {
        int first = window;
        int last = window;
        for (int i = window - 1; i >= Math.max(0, first - 2); i--) {
            first = affected.test(log.windows.get(i)) ? i : first;
        }
        for (int i = window + 1; i < Math.min(log.windows.size(), last + 3); i++) {
            last = affected.test(log.windows.get(i)) ? i : last;
        }
        return "between " + log.timeline.moment(log.timeline.windows.start(first)) + " and "
                + log.timeline.moment(log.timeline.end(last));
    }

    private Optional<String> slowServer() {
        List<LogAnalysis.ServerLoad> measured = log.servers.stream()
                .filter(server -> server.load() > 0 && server.group().timed() >= MIN_REQUESTS)
                .limit(1000)
                .sorted(Comparator.comparingDouble(server -> -server.group().millis(LatencyFigures::p50)))
                .toList();
        for (LogAnalysis.ServerLoad server : measured) {
            double usual = median(measured.stream()
                    .filter(other ->
                            other.server().pool().equals(server.server().pool())
                                    && !other.server().equals(server.server()))
                    .mapToDouble(other -> other.group().millis(LatencyFigures::p50)));
            if (server.group().millis(LatencyFigures::p50) >= 2 * usual + MIN_MILLIS) {
                return Optional.of("The server " + server.group().shown() + " was slow: its median latency was "
                        + server.group().text(LatencyFigures::p50) + ", against " + brief(usual)
                        + " on a typical other server.");
            }
        }
        return Optional.empty();
    }

    private Optional<String> failingServer() {
        return log.servers.stream()
                .filter(server -> server.server().hasFailed() && server.group().requests() >= MIN_IN_WINDOW)
                .findFirst()
                .map(server -> "The balancer retried "
                        + Format.count(server.group().requests(), "request") + " after the server "
                        + RequestGroup.shown(server.server().name()) + " had failed.");
    }

    private Optional<String> busyServer() {
        return log.servers.stream()
                .filter(server -> server.load() >= 1.5 && server.group().requests() >= MIN_REQUESTS)
                .max(Comparator.comparingDouble(LogAnalysis.ServerLoad::load))
                .map(server -> "The server " + server.group().shown() + " received " + LogTables.number(server.load())
                        + " times as many requests as the average server"
                        + (server.server().pool().isEmpty() ? "." : " in its pool."));
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? Double.NaN : sorted[(sorted.length - 1) / 2];
    }

    private static String brief(double millis) {
        return Durations.brief(Math.round(millis * 1e6));
    }
}
