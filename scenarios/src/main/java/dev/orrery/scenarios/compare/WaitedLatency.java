package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.workload.Load;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Latencies that also cover clients who waited in vain. Otherwise a variant that answers only a few operations, and those quickly, would
 * seem to be the faster one.
 */
public final class WaitedLatency {
    private WaitedLatency() {}

    /**
     * Returns the operations after the warm-up that have a latency: the successful ones, and each other one as if it had been answered when its
     * client gave up, or at the end of the run. So do requests that were due, but whose client was busy until then. An operation that failed
     * more quickly than most succeed is left out: it was refused, and its client did not wait.
     *
     * @param operations all operations of the run
     * @param end the virtual time in nanoseconds at which the run ended
     */
    public static List<Operation> of(List<Operation> operations, Scenario scenario, long end) {
        List<Operation> waited = new ArrayList<>();
        List<Operation> others = new ArrayList<>();
        if (!scenario.workload().provider().setsOwnPace()) {
            others.addAll(neverInvoked(operations, scenario.workload().load(), end));
        }
        for (Operation operation : operations) {
            (operation.outcome() == Outcome.OK ? waited : others).add(operation);
        }
        waited.removeIf(operation -> operation.intendedAt() < scenario.warmUp());
        long[] latencies = waited.stream()
                .mapToLong(operation -> operation.completedAt() - operation.intendedAt())
                .sorted()
                .toArray();
        long usual = latencies.length == 0 ? 0 : latencies[latencies.length / 2];
        for (Operation operation : others) {
            long gaveUpAt = operation.completedAt() == Operation.NEVER ? end : operation.completedAt();
            if (operation.intendedAt() >= scenario.warmUp() && gaveUpAt - operation.intendedAt() > usual) {
                waited.add(answered(operation, operation.intendedAt(), gaveUpAt));
            }
        }
        return waited;
    }

    /** Returns the requests of an open loop that were due while their client was busy to the end. Their names are assumed to be the same. */
    private static List<Operation> neverInvoked(List<Operation> operations, Load load, long end) {
        if (!(load instanceof Load.Open open)) {
            return List.of();
        }
        Map<String, Operation> last = new TreeMap<>();
        operations.forEach(operation -> last.put(operation.client(), operation));
        Load.Stage stage = open.stages().get(open.stages().size() - 1);
        long gap = open.clients() * stage.rate().gap();
        List<Operation> missing = new ArrayList<>();
        for (Operation operation : last.values()) {
            boolean isBusy =
                    operation.completedAt() == Operation.NEVER || operation.invokedAt() > operation.intendedAt();
            for (long due = operation.intendedAt() + gap; isBusy && due < end; due += gap) {
                missing.add(answered(operation, due, end));
            }
        }
        return missing;
    }

    private static Operation answered(Operation operation, long intendedAt, long time) {
        return new Operation(
                operation.index(),
                operation.process(),
                operation.client(),
                operation.f(),
                operation.key(),
                operation.input(),
                null,
                intendedAt,
                Math.max(intendedAt, operation.invokedAt()),
                time,
                Outcome.OK,
                null);
    }
}
