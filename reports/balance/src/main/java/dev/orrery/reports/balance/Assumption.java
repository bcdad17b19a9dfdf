package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.ProxyScenario.Machine;
import dev.orrery.reports.latency.LogFindings;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.nodes.NodeGroup;
import dev.orrery.reports.queueing.ServerLog;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.history.ControlCharacters;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The conditions under which a replay predicts a real pool. Each is tested against the log or the configuration. */
enum Assumption {
    INPUTS_HONOURED,
    INDEPENDENT_SERVERS,
    STEADY_SERVERS,
    OPEN_ARRIVALS,
    FULL_CACHES,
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
        broken.putAll(brokenInLog(comparison.pool, comparison.entries, comparison.settings.window()));
        boolean isCold = comparison.baseline().hits().isTooCold();
        if (isCold) {
            broken.put(
                    FULL_CACHES,
                    "The log does not fill the caches, so the hit rates are lower bounds, and the origin load is unknown. Use a longer log.");
        }
        if (!comparison.input.isHypothetical()
                && comparison.own().hashing() != null
                && (isCold || comparison.caches == null)) {
            broken.put(
                    KEYS_CAN_MOVE,
                    "The log does not show what a key costs on another server, so each latency with moved keys is only a lower bound."
                            + (isCold ? "" : " If the servers are caches, add --cache-size."));
        }
        return broken;
    }

    /** Returns the findings about the servers and the clients, which need no simulation. */
    static Map<Assumption, String> brokenInLog(PoolModel pool, List<ReplayWindow.Entry> entries, ReplayWindow window) {
        Map<Assumption, String> broken = new EnumMap<>(Assumption.class);
        List<LoggedRequest> work = pool.withoutWaiting();
        if (pool.sharesAQueue()) {
            broken.put(
                    INDEPENDENT_SERVERS,
                    "The servers share a bottleneck, such as a database, so adding a server will not help.");
        } else if (!work.isEmpty()) {
            RequestReader reader = window.reader();
            List<LoggedRequest> logged =
                    entries.stream().map(ReplayWindow.Entry::logged).toList();
            // The period to avoid lasts until the queue has drained.
            LogFindings.slowPeriod(reader, work)
                    .map(slow -> LogFindings.slowPeriod(reader, logged).orElse(slow))
                    .ifPresent(slow -> broken.put(STEADY_SERVERS, "The servers were not steady. " + slow + "."));
        }
        ServerLog all = new ServerLog(entries.stream()
                .map(entry -> new ServerLog.Visit(entry.at(), entry.duration()))
                .toList());
        if (!window.isCoarse() && all.arrivalsWait()) {
            broken.put(
                    OPEN_ARRIVALS,
                    "The clients seem to wait for their responses, as in a load test with a fixed number of users, so they would slow down"
                            + " instead of overloading the pool. The effects of changes are therefore unknown.");
        }
        return broken;
    }

    /** Returns the inputs that the replay omits, each with a fix. */
    private static List<String> notSimulated(PolicyComparison comparison) {
        List<String> inputs = new ArrayList<>();
        omitted(comparison, comparison.input.group(), "the configuration").ifPresent(inputs::add);
        PoolConfig planned = comparison.input.planned();
        if (planned != null && !planned.group().equals(comparison.input.group())) {
            omitted(comparison, planned.group(), "the file of --then").ifPresent(inputs::add);
        }
        if (dependsOnHostNames(comparison)) {
            inputs.add(
                    "the logged servers differ, and the log does not show their host names (list the addresses in copies of both configurations)");
        }
        long upgraded = comparison.settings.window().upgraded;
        if (upgraded > 0) {
            inputs.add("it omits " + Format.count(upgraded, "upgraded connection")
                    + " (to predict the pool without them, remove the lines with status 101 from a copy of the log)");
        }
        return inputs;
    }

    private static Optional<String> omitted(PolicyComparison comparison, NodeGroup group, String source) {
        List<String> omitted = new ArrayList<>(group.rules().omitted());
        int limit = group.rules().maxConnections();
        if (limit < MIN_HEADROOM * comparison.settings.window().peakConcurrency()) {
            omitted.add("'maxconn " + limit + "'");
        }
        return omitted.isEmpty()
                ? Optional.empty()
                : Optional.of("it omits " + ControlCharacters.escape(String.join(", ", omitted))
                        + " (to predict the pool without that, remove it from a copy of " + source + ")");
    }

    /** Returns whether a planned change treats unequal servers differently, although their names were paired with the logged addresses at random. */
    private static boolean dependsOnHostNames(PolicyComparison comparison) {
        List<Machine> machines = comparison.scenarios.getFirst().servers();
        Placement then = comparison.input.then();
        if (then == null
                || machines.stream()
                        .map(Machine::backend)
                        .toList()
                        .equals(PoolConfig.serversOf(comparison.input.group()))) {
            return false;
        }
        Stream<Double> plannedWeights = machines.stream()
                .map(machine ->
                        then.members().indexOf(machine.backend().server().name()))
                .map(index -> index < 0 ? 0 : then.members().get(index).weight());
        return machines.stream()
                                .map(machine -> List.of(machine.workers(), machine.percent()))
                                .distinct()
                                .count()
                        > 1
                && plannedWeights.distinct().count() > 1;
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
