package dev.orrery.sim.workload;

import java.util.Comparator;
import java.util.List;

/** The planned operations of one client that it has not invoked yet, the earliest first. It survives crashes of the client. */
final class ClientPlan {
    private final List<PlannedOperation> operations;
    private int invoked;

    /** Keeps those operations of a plan that belong to a client. */
    ClientPlan(List<PlannedOperation> plan, String client) {
        operations = plan.stream()
                .filter(operation -> operation.client().equals(client))
                .sorted(Comparator.comparingLong(PlannedOperation::at))
                .toList();
    }

    /** Returns the virtual time of the next operation in nanoseconds; {@link ClientPace#NEVER} if there is none. */
    long nextAt() {
        return invoked < operations.size() ? operations.get(invoked).at() : ClientPace.NEVER;
    }

    /** Removes the next operation, and returns it. */
    PlannedOperation take() {
        return operations.get(invoked++);
    }

    /** Returns the operations that have not been invoked. */
    List<PlannedOperation> remaining() {
        return operations.subList(invoked, operations.size());
    }
}
