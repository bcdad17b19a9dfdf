package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.play.Deadlines;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.workload.OperationId;
import dev.orrery.sim.workload.PlannedOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Removes operations: first planned ones, then those of the load. Of these, it first keeps only those that the verdict names, or only those
 * on the same keys.
 */
final class FewerOperations {

    /** The number of operations up to which a deadlock keeps its whole load, with which even a plain run passes after the fix. */
    private static final int MAX_WHOLE_LOAD = 25;

    private FewerOperations() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        if (mayBlock(scenario)
                && scenario.workload().only().isEmpty()
                && oracle.run(scenario).history().size() <= MAX_WHOLE_LOAD) {
            return scenario;
        }

        List<PlannedOperation> planned =
                DeltaDebugging.least(scenario.workload().planned(), some -> oracle.fails(withPlanned(scenario, some)));
        return reduceLoad(withPlanned(scenario, planned), oracle);
    }

    /** Returns whether removing an operation could cause the failure: a holder without its release blocks even a correct lock. */
    static boolean mayBlock(Scenario scenario) {
        return Deadlines.hasDeadline(scenario)
                && scenario.workload()
                                .hooks()
                                .exclusiveNanos(scenario.workload().options())
                        > 0;
    }

    /** Returns whether a client got the lock before a time, but its release was removed, which may cause a failure. */
    static boolean abandonsLock(FinishedRun run, long before) {
        Scenario scenario = run.executedScenario();
        if (scenario.workload().only().isEmpty() || !mayBlock(scenario)) {
            return false;
        }
        Set<String> holders = new HashSet<>();
        for (Operation operation : run.history().operations()) {
            boolean acquires = operation.f().equals("acquire") || operation.f().equals("try");
            if (acquires && holders.contains(operation.client())) {
                return true;
            }
            if (acquires && operation.outcome() == Operation.Outcome.OK && operation.completedAt() < before) {
                holders.add(operation.client());
            } else if (operation.f().equals("release") || operation.outcome() == Operation.Outcome.OPEN) {
                holders.remove(operation.client());
            }
        }
        return !holders.isEmpty();
    }

    private static Scenario withPlanned(Scenario scenario, List<PlannedOperation> planned) {
        return scenario.withWorkload(scenario.workload().withPlanned(planned));
    }

    private static Scenario reduceLoad(Scenario scenario, Oracle oracle) {
        List<OperationId> turns = scenario.workload().only();
        if (turns.isEmpty()) {
            FinishedRun run = oracle.run(scenario);
            turns = smallestFirst(run, oracle.wanted().check()).stream()
                    .filter(only -> !only.isEmpty() && oracle.fails(with(scenario, only)))
                    .findFirst()
                    .orElse(turns);
            if (turns.isEmpty()) {
                return scenario;
            }
        }
        return oracle.least(with(scenario, turns), turns, only -> only.isEmpty() ? null : with(scenario, only));
    }

    private static Scenario with(Scenario scenario, List<OperationId> only) {
        return scenario.withWorkload(scenario.workload().withOnly(only));
    }

    private static List<List<OperationId>> smallestFirst(FinishedRun run, String check) {
        List<Operation> named = run.result().checks().stream()
                .filter(verdict -> verdict.name().equals(check))
                .flatMap(verdict -> verdict.operations().stream())
                .map(run.history()::get)
                .toList();
        List<Operation> all = load(run);
        return List.of(
                turns(run, all, named::contains),
                turns(run, all, one -> named.stream().anyMatch(other -> Objects.equals(one.key(), other.key()))),
                turns(run, all, one -> true));
    }

    /** Returns the operations of a run that the scenario does not list individually. */
    static List<Operation> load(FinishedRun run) {
        return run.history().operations().stream()
                .filter(one ->
                        run.executedScenario().workload().planned().stream().noneMatch(planned -> isSame(one, planned)))
                .toList();
    }

    private static boolean isSame(Operation operation, PlannedOperation planned) {
        return operation.client().equals(planned.client())
                && operation.intendedAt() == planned.at()
                && operation.f().equals(planned.invocation().f());
    }

    /** Returns the client and number of each wanted operation, given all operations of each client's load. */
    private static List<OperationId> turns(FinishedRun run, List<Operation> operations, Predicate<Operation> isWanted) {
        Map<String, Long> counts = new HashMap<>();
        List<OperationId> turns = new ArrayList<>();
        for (Operation operation : operations) {
            long number = counts.merge(run.initialClient(operation), 1L, Long::sum);
            if (isWanted.test(operation)) {
                turns.add(new OperationId(run.initialClient(operation), number));
            }
        }
        return turns;
    }
}
