package dev.orrery.reports.balance;

import dev.orrery.reports.latency.LogFindings;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.queueing.ServerLog;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.history.ControlCharacters;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The conditions under which a replay predicts a real pool. Each is tested against the log or the configuration. */
enum Assumption {
    INPUTS_HONOURED,
    INDEPENDENT_SERVERS,
    STEADY_SERVERS,
    OPEN_ARRIVALS,
    KEYS_CAN_MOVE;

    /** The multiple of the log's concurrent requests at which a pool is overloaded, whatever limits its connections. */
    private static final long MIN_HEADROOM = 10;

    /**
     * Returns the finding for each assumption that does not hold.
     *
     * @param uncertainties the reasons why no threshold can pass, which also rule out a prediction
     */
    static Map<Assumption, String> brokenIn(PolicyComparison comparison, List<String> uncertainties) {
        Map<Assumption, String> broken = new EnumMap<>(Assumption.class);
        Stream.concat(uncertainties.stream(), notSimulated(comparison).stream())
                .reduce((inputs, input) -> inputs + "; " + input)
                .ifPresent(inputs ->
                        broken.put(INPUTS_HONOURED, "The simulation cannot honour its input: " + inputs + "."));
        List<LoggedRequest> work = comparison.pool.withoutWaiting();
        if (comparison.pool.sharesAQueue()) {
            broken.put(
                    INDEPENDENT_SERVERS,
                    "The servers share a bottleneck, such as a database, so adding a server will not help.");
        } else if (!work.isEmpty()) {
            RequestReader reader = comparison.settings.window().reader();
            List<LoggedRequest> logged =
                    comparison.entries.stream().map(ReplayWindow.Entry::logged).toList();
            // The period to avoid lasts until the queue has drained.
            LogFindings.slowPeriod(reader, work)
                    .map(slow -> LogFindings.slowPeriod(reader, logged).orElse(slow))
                    .ifPresent(slow -> broken.put(STEADY_SERVERS, "The servers were not steady. " + slow + "."));
        }
        ServerLog all = new ServerLog(comparison.entries.stream()
                .map(entry -> new ServerLog.Visit(entry.at(), entry.duration()))
                .toList());
        if (!comparison.settings.window().isCoarse() && all.arrivalsWait()) {
            broken.put(
                    OPEN_ARRIVALS,
                    "The clients seem to wait for their responses, as in a load test with a fixed number of users, so they would slow down"
                            + " instead of overloading the pool. The effects of changes are therefore unknown.");
        }
        if (!comparison.input.isHypothetical()
                && comparison.results.get(0).policy().endsWith("hash")) {
            broken.put(
                    KEYS_CAN_MOVE,
                    "Keep hashing: the log does not show what a key costs on another server, so each latency with moved keys is only a lower bound.");
        }
        return broken;
    }

    /** Returns the inputs that the replay omits, each with a fix. */
    private static List<String> notSimulated(PolicyComparison comparison) {
        List<String> inputs = new ArrayList<>();
        List<String> omitted = new ArrayList<>(comparison.input.group().rules().omitted());
        int limit = comparison.input.group().rules().maxConnections();
        if (limit < MIN_HEADROOM * comparison.settings.window().peakConcurrency()) {
            omitted.add("'maxconn " + limit + "'");
        }
        if (!omitted.isEmpty()) {
            inputs.add("it omits " + ControlCharacters.escape(String.join(", ", omitted))
                    + " (to predict the pool without that, remove it from a copy of the configuration)");
        }
        if (comparison.input.then() != null) {
            inputs.add("it omits --then (specify those servers with --nodes instead)");
        }
        long upgraded = comparison.settings.window().upgraded;
        if (upgraded > 0) {
            inputs.add("it omits " + Format.count(upgraded, "upgraded connection")
                    + " (to predict the pool without them, remove the lines with status 101 from a copy of the log)");
        }
        return inputs;
    }

    /** Returns whether the capacity that the model infers rests on this assumption. */
    boolean decidesCapacity() {
        return this == INPUTS_HONOURED || this == INDEPENDENT_SERVERS || this == STEADY_SERVERS;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
