package dev.orrery.reports.balance;

import dev.orrery.reports.balance.ProxyScenario.Machine;
import dev.orrery.reports.queueing.ServerModel;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.TimedRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The inferred servers, the fit and the settings on which a simulation rests, as text. */
final class SimulationBasis {
    private final PolicyComparison comparison;
    private final ProxyScenario scenario;
    private final PoolModel pool;

    SimulationBasis(PolicyComparison comparison) {
        this.comparison = comparison;
        scenario = comparison.scenarios.getFirst();
        pool = comparison.pool;
    }

    List<String> conditions() {
        String victim = comparison.victim(comparison.own().name());
        List<String> conditions = new ArrayList<>();
        conditions.add(victim + " is " + ProxyScenario.SLOWDOWN
                + " times slower, or refuses connections or answers " + ProxyScenario.ERROR_PERCENT
                + "% with 503 after " + Durations.brief(scenario.failureTime()) + "; or "
                + comparison.added.name() + " is added");
        comparison.under(PolicyComparison.BASELINE).stream()
                .filter(other -> !comparison.victim(other.policy()).equals(victim))
                .forEach(other -> conditions.add("with " + other.policy() + ", the faults hit its busiest server, "
                        + comparison.victim(other.policy())));
        return conditions;
    }

    /** Describes the caches, if there are any. */
    List<String> caches() {
        if (comparison.caches == null) {
            return List.of();
        }
        List<TimedRequest> cacheable = scenario.arrivals().stream()
                .filter(request ->
                        request.cached() != null && request.cached().entry().size() > 0)
                .toList();
        return List.of("a hit takes " + mean(cacheable, TimedRequest::workNanos) + " and a miss "
                + mean(cacheable, TimedRequest::missNanos)
                + " on average; the caches are LRU, and start as the earlier requests left them");
    }

    private static String mean(List<TimedRequest> requests, ToLongFunction<TimedRequest> nanos) {
        return Durations.brief(
                (long) requests.stream().mapToLong(nanos).average().orElse(0));
    }

    List<String> capacity() {
        SimulationInput settings = comparison.settings;
        Map<String, List<String>> alike = new LinkedHashMap<>();
        for (Machine server : scenario.servers()) {
            alike.computeIfAbsent(describe(server), text -> new ArrayList<>())
                    .add(server.backend().server().name());
        }
        List<String> lines = new ArrayList<>();
        alike.forEach((text, names) ->
                lines.add((alike.size() == 1 ? "each server" : String.join(", ", names)) + ": " + text));
        if (!pool.knowsCapacity()) {
            lines.add(
                    "the throughput never levelled off, so the capacity is a bound: ranges start at ample workers (--workers)");
        }
        long assumed = comparison.entries.stream().filter(pool::hasAssumedWork).count();
        if (assumed > 0) {
            lines.add("service times of " + Format.count(assumed, "request")
                    + " are assumed to be exponential with a mean of "
                    + Durations.brief(
                            Objects.requireNonNullElse(settings.serviceTime(), PoolModel.DEFAULT_SERVICE_NANOS))
                    + " (--service-time)");
        }
        return lines;
    }

    private String describe(Machine server) {
        ServerModel model = pool.model(server.backend());
        int most = Math.min(model.most().count(), server.backend().limit());
        int fewest = Math.min(model.fewest().count(), server.backend().limit());
        String time = Durations.brief((long) scenario.serviceNanos(server)) + " per request, ";
        if (!pool.knowsCapacity(server.backend())) {
            return time + "at least " + Format.count(fewest, server.workers().isShared() ? "shared core" : "worker");
        }
        return time + (fewest < most ? fewest + " to " : "")
                + Format.count(most, server.workers().isShared() ? "shared core" : "worker") + ", "
                + Format.number(Math.round(10 * scenario.capacity(server)) / 10.0) + " requests/s";
    }

    String proxy() {
        Map<String, String> options = comparison.input.group().rules().options();
        options.remove("policy");
        options.remove("rules");
        String sentOnce = scenario.options().get("non-idempotent");
        String configured = options.entrySet().stream()
                .map(option -> option.getKey() + " " + option.getValue())
                .collect(Collectors.joining(", "));
        return "one process, " + (options.isEmpty() ? "assumed to time out and retry as nginx does" : configured)
                + (sentOnce == null
                        ? "; every request may be retried"
                        : "; " + sentOnce + "% of the requests, such as POST, are retried only if they were not sent")
                + ", and clients wait up to " + Durations.format(scenario.patience());
    }
}
