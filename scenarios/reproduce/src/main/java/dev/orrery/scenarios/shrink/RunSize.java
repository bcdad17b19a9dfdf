package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The size of a failing run, in numbers of things that its reader has to understand.
 *
 * @param durationNanos the virtual time until the failure, in nanoseconds
 * @param events the number of events until the failure
 * @param servers the number of servers at the beginning
 * @param clients the number of clients
 * @param operations the number of operations
 * @param keys the number of keys; 0 if the workload ignores that number
 * @param faults the number of executed faults
 * @param faultNanos the virtual time during which at least one fault was active, in nanoseconds
 * @param explicitDeliveries the number of messages whose delivery the scenario defines
 * @param randomDeliveries the number of messages whose delivery is random
 * @param options the number of options with another value than the default
 */
public record RunSize(
        long durationNanos,
        long events,
        int servers,
        int clients,
        int operations,
        int keys,
        int faults,
        long faultNanos,
        int explicitDeliveries,
        int randomDeliveries,
        int options) {

    /** Returns the size of a run. */
    static RunSize of(Scenario scenario, FinishedRun run) {
        List<String> explicit = scenario.network().deliveries().stream()
                .map(each -> each.name())
                .toList();
        int random = 0;
        if (hasRandomDeliveries(scenario)) {
            random = (int) run.deliveries().stream()
                    .filter(message -> !explicit.contains(message.name()))
                    .count();
        }
        return new RunSize(
                run.result().extent().virtualNanos(),
                run.result().extent().events(),
                scenario.system().serverCount(),
                Math.max(
                        scenario.workload().hooks().hasClients()
                                ? scenario.workload().load().clients()
                                : 0,
                        run.result().system().clients().size()),
                run.history().size(),
                scenario.workload().hooks().ignoredKeys().contains("keys")
                        ? 0
                        : scenario.workload().keys().count(),
                run.executedScenario().faults().faults().size(),
                faultNanos(run.result()),
                explicit.size(),
                random,
                chosen(scenario.system().provider().options(), scenario.system().options())
                        + chosen(
                                scenario.workload().provider().options(),
                                scenario.workload().options()));
    }

    private static long faultNanos(RunResult result) {
        long end = result.extent().virtualNanos();
        long total = 0;
        long countedUntil = 0;
        for (ExecutedPlan.Step fault : result.plan().steps()) {
            long until = Math.min(end, Objects.requireNonNullElse(fault.until(), end));
            total += Math.max(0, until - Math.max(countedUntil, fault.at()));
            countedUntil = Math.max(countedUntil, until);
        }
        return total;
    }

    /** Returns whether loss, duplicates or latencies are random. */
    static boolean hasRandomDeliveries(Scenario scenario) {
        boolean constant = isConstant(scenario.network().latency())
                && scenario.network().distances().stream().allMatch(distance -> isConstant(distance.latency()));
        return !constant
                || !scenario.network().loss().isNever()
                || !scenario.network().duplicate().isNever();
    }

    private static boolean isConstant(Distribution distribution) {
        return distribution.sample(0) == distribution.sample(-1);
    }

    private static int chosen(List<Option<?>> known, Options options) {
        Map<String, String> texts = options.texts();
        return (int) known.stream()
                .filter(option -> !option.initial().equals(texts.get(option.name())))
                .count();
    }

    /** Returns the number of choices, random or not, that make up the run: faults, operations, and deliveries. */
    public int decisions() {
        return faults + operations + explicitDeliveries + randomDeliveries;
    }
}
