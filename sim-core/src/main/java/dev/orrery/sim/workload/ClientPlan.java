package dev.orrery.sim.workload;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;

/** The planned operations of one client that it has not invoked yet, the earliest first. It survives crashes of the client. */
final class ClientPlan {
    private final Deque<PlannedOperation> operations;

    /** Keeps those operations of a plan that belong to a client. */
    ClientPlan(List<PlannedOperation> plan, String client) {
        operations = plan.stream()
                .filter(operation -> operation.client().equals(client))
                .sorted(Comparator.comparingLong(PlannedOperation::at))
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    /** Adds an operation that is due before all others. */
    void addFirst(PlannedOperation operation) {
        operations.addFirst(operation);
    }

    /** Returns the virtual time of the next operation in nanoseconds; {@link ClientPace#NEVER} if there is none. */
    long nextAt() {
        return operations.isEmpty() ? ClientPace.NEVER : operations.element().at();
    }

    /** Removes the next operation, and returns it. */
    PlannedOperation take() {
        return operations.remove();
    }

    /** Returns the operations that have not been invoked. */
    List<PlannedOperation> remaining() {
        return List.copyOf(operations);
    }
}
