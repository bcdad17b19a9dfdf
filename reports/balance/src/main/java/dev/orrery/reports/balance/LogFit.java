package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.balance.PolicyComparison.Result;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.log.LoggedRequest;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A comparison of the simulated baseline with the logged requests that it replays. */
final class LogFit {
    /** The resolution of most logs, in nanoseconds. */
    private static final long MILLISECOND = 1_000_000;

    private static final int MIN_PER_SERVER = 20;
    private static final double SLOWER = 1.5;

    final List<String> lines = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    final Map<String, @Nullable Object> json = new LinkedHashMap<>();

    private final List<LoggedRequest> requests;
    private final Result baseline;

    LogFit(PolicyComparison comparison) {
        requests = comparison.entries.stream().map(ReplayWindow.Entry::logged).toList();
        baseline = comparison.results.get(0);
        compareLatency();
        compareErrors();
        compareServers(comparison.input.placement().members());
    }

    private LatencyDistribution durations(Predicate<LoggedRequest> condition) {
        return LatencyDistribution.of(requests.stream()
                .filter(condition)
                .mapToLong(LoggedRequest::duration)
                .filter(nanos -> nanos >= 0));
    }

    private void compareLatency() {
        LatencyDistribution logged = durations(request -> true);
        json.put("latencyFits", null);
        if (logged.count() == 0) {
            lines.add("latency: unknown, because the log has no durations");
            return;
        }
        long p50 = baseline.latency().median();
        long p99 = logged.quantile(0.99);
        boolean fits = isClose(p50, logged.median()) && isClose(baseline.p99(), p99);
        json.put("latencyFits", fits);
        json.put("loggedP50Nanos", logged.median());
        json.put("loggedP99Nanos", p99);
        lines.add("p50 " + Durations.brief(p50) + " (log: " + Durations.brief(logged.median()) + "), p99 "
                + Durations.brief(baseline.p99()) + " (log: " + Durations.brief(p99) + ")");
        if (!fits) {
            warnings.add(
                    "the baseline does not fit the latency in the log, so do not rely on the simulated times. Check the"
                            + " timeout, --workers and --service-time");
        }
    }

    private static boolean isClose(long simulated, long logged) {
        return Math.abs(simulated - logged) <= PolicyComparison.TOLERANCE * logged + MILLISECOND;
    }

    private void compareErrors() {
        long failed = requests.stream()
                .filter(request -> request.outcome() != Request.Outcome.OK)
                .count();
        json.put("loggedErrors", failed);
        if (failed + baseline.errors() > 0) {
            lines.add(Format.count(baseline.errors(), "error") + " (log: " + Format.count(failed)
                    + "); logged errors are replayed as ordinary requests");
        }
        if (failed - baseline.errors() > PolicyComparison.TOLERANCE * requests.size()) {
            warnings.add(
                    Format.count(failed) + " of " + Format.count(requests.size(), "request")
                            + " in the log did not succeed, but simulated servers return no errors, so the results may be too good");
        }
    }

    private void compareServers(Members nodes) {
        Map<String, Long> counts = requests.stream()
                .collect(Collectors.groupingBy(LoggedRequest::server, TreeMap::new, Collectors.counting()));
        Load logged = new Load(
                nodes,
                nodes.list().stream()
                        .mapToLong(node -> counts.getOrDefault(node.name(), 0L))
                        .toArray());
        if (logged.total() > 0) {
            json.put("loggedMaxOverMean", Sheet.raw(logged.maxOverMean()));
            lines.add("busiest server " + busiest(baseline.responses()) + " (log: " + busiest(logged) + ")");
        }
        counts.values().removeIf(count -> count < MIN_PER_SERVER);
        for (String server : counts.keySet()) {
            long own = durations(request -> request.server().equals(server)).median();
            LatencyDistribution others = durations(request -> !request.server().equals(server));
            if (others.count() >= MIN_PER_SERVER && own > SLOWER * others.median() + MILLISECOND) {
                warnings.add(Format.key(server) + " is slower than the other servers in the log (p50 "
                        + Durations.brief(own) + " against " + Durations.brief(others.median())
                        + "). Simulated servers are equally fast, so a policy that avoids it may gain more than shown");
            }
        }
    }

    private static String busiest(Load load) {
        return load.mostLoaded() + " at " + Format.times(load.maxOverMean());
    }
}
