package dev.orrery.sim.check.transaction.inference;

import dev.orrery.sim.check.transaction.isolation.Anomaly;
import java.util.List;

/**
 * An occurrence of an anomaly in a history.
 *
 * @param anomaly the kind of anomaly
 * @param message a human-readable description of the evidence
 * @param operations the indices of the operations involved, most suspicious first
 */
public record Finding(Anomaly anomaly, String message, List<Integer> operations) {
    public Finding {
        operations = List.copyOf(operations);
    }
}
