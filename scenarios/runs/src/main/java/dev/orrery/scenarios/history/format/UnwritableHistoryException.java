package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.Operation;

/** Thrown when a format cannot express some part of a history, which the message names. */
public final class UnwritableHistoryException extends Exception {
    private static final long serialVersionUID = 1;

    UnwritableHistoryException(String message) {
        super(message);
    }

    UnwritableHistoryException(Operation operation, String reason) {
        this("operation " + operation.index() + " (" + operation.f() + ") " + reason);
    }
}
