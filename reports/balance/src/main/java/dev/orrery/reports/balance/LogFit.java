package dev.orrery.reports.balance;

import dev.orrery.reports.balance.Prediction.Run;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestKind;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** A test of the model against the log, including a part of the log that it has not seen. */
final class LogFit {
    /** The resolution of most logs, in nanoseconds. */
    private static final long MILLISECOND = 1_000_000;

    /** The factor by which two halves of a steady log can differ by chance. */
    private static final double UNSEEN_TOLERANCE = 1.5;

    /** Chance decides a smaller number of rejections. */
    private static final int MIN_REJECTED = 20;

    final List<String> lines = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    final Map<String, @Nullable Object> json = new LinkedHashMap<>();

    final Load served;
    private final List<LoggedRequest> requests;
    private final Run baseline;
    private final long medianServed;

    LogFit(PolicyComparison comparison) {
        requests = comparison.replayed.stream().map(ReplayWindow.Entry::logged).toList();
        Prediction asLogged =
                comparison.of(PolicyComparison.BASELINE, comparison.logged().name());
        baseline = asLogged.likely();
        LatencyDistribution ofServed = LatencyDistribution.of(comparison.entries.stream()
                .filter(entry -> !entry.isRejected())
                .mapToLong(ReplayWindow.Entry::duration));
        medianServed = ofServed.count() == 0 ? 0 : ofServed.median();
        compareLatency(comparison, asLogged);
        if (comparison.pool.contradictsWorkers()) {
            warnings.add("the log contradicts --workers; omit it to see the number that fits");
        }
        compareErrors(comparison.rejected());
        Map<String, Long> counts = new TreeMap<>();
        comparison.replayed.forEach(entry -> counts.merge(entry.server(), 1L, Long::sum));
        served = Load.of(comparison.input.placement().members(), counts);
        if (served.total() > 0) {
            json.put("loggedMaxOverMean", Sheet.raw(served.maxOverMean()));
            lines.add("busiest server " + busiest(baseline.responses()) + " (log: " + busiest(served) + ")");
        }
    }

    private LatencyDistribution durations(List<ReplayWindow.Entry> part) {
        // As in the simulation, a quick rejection has no latency.
        return LatencyDistribution.of(part.stream()
                .map(ReplayWindow.Entry::logged)
                .filter(request -> request.kind() != RequestKind.REJECTED || request.duration() > medianServed)
                .mapToLong(LoggedRequest::duration)
                .filter(nanos -> nanos >= 0));
    }

    private void compareLatency(PolicyComparison comparison, Prediction asLogged) {
        LatencyDistribution logged = durations(comparison.replayed);
        json.put("latencyFits", null);
        if (logged.count() == 0) {
            lines.add("latency: unknown, because the log has no durations");
            return;
        }
        boolean fits =
                compare("all replayed requests: ", asLogged, logged, 2 - Prediction.TOLERANCE, Prediction.TOLERANCE);
        List<ReplayWindow.Entry> entries = comparison.entries;
        int half = (entries.size() + 1) / 2;
        LatencyDistribution later = durations(entries.subList(half, entries.size()));
        if (later.count() > 0) {
            fits &= compare(
                    "second half, predicted from the first: ",
                    comparison.predictFrom(half),
                    later,
                    1 / UNSEEN_TOLERANCE,
                    UNSEEN_TOLERANCE);
        }
        json.put("latencyFits", fits);
        json.put("loggedP50Nanos", logged.median());
        json.put("loggedP99Nanos", logged.quantile(0.99));
        if (!fits) {
            warnings.add(
                    "the model does not reproduce the latency in the log, so do not rely on the simulated times. Use a longer log"
                            + " without incidents, and check the timeout, --workers and --service-time");
        }
    }

    /** Returns whether a prediction reaches into a range of multiples of the log. A median would jump between a cache's hits and misses. */
    private boolean compare(String part, Prediction predicted, LatencyDistribution logged, double low, double high) {

        lines.add(part + "mean " + Durations.brief(predicted.likely().mean()) + " (log: "
                + Durations.brief(logged.mean()) + "), p99 " + predicted.text(Run::p99) + " (log: "
                + Durations.brief(logged.quantile(0.99)) + ")");
        BiPredicate<LongSummaryStatistics, Long> reaches = (range, real) ->
                range.getMin() <= high * real + MILLISECOND && low * real <= range.getMax() + MILLISECOND;
        return reaches.test(predicted.range(Run::mean), logged.mean())
                && reaches.test(predicted.range(Run::p99), logged.quantile(0.99));
    }

    private void compareErrors(long rejected) {
        long failed = requests.stream()
                .filter(request -> request.outcome() != Request.Outcome.OK)
                .count();
        json.put("loggedErrors", failed);
        json.put("loggedRejections", rejected);
        if (failed + baseline.errors() > 0) {
            lines.add(Format.count(baseline.errors(), "error") + " (log: " + Format.count(failed)
                    + (rejected == 0 ? "" : ", of which the proxy rejected " + Format.count(rejected))
                    + "); logged errors are replayed as ordinary requests");
        }
        if (rejected >= MIN_REJECTED && Math.abs(baseline.errors() - failed) > (Prediction.TOLERANCE - 1) * failed) {
            warnings.add(
                    "the model does not reproduce the rejected requests in the log, so do not rely on the simulated errors."
                            + " Check that the configuration has the limits and timeouts of that time");
        } else if (failed - baseline.errors() > requests.size() / 10) {
            warnings.add(
                    Format.count(failed) + " of " + Format.count(requests.size(), "request")
                            + " in the log did not succeed, but the simulated servers do not repeat these errors, so the results may be too good");
        }
    }

    private static String busiest(Load load) {
        return load.mostLoaded() + " at " + Format.times(load.maxOverMean());
    }
}
