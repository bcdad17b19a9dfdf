package dev.orrery.sim.check.transaction.inference;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.check.transaction.isolation.Anomaly;
import java.util.List;
import org.apiguardian.api.API;

/**
 * An occurrence of an anomaly in a history.
 *
 * @param anomaly the kind of anomaly
 * @param message a human-readable description of the evidence
 * @param operations the indices of the operations involved, most suspicious first
 */
@API(status = STABLE, since = "0.1.0")
public record Finding(Anomaly anomaly, String message, List<Integer> operations) {
    public Finding {
        operations = List.copyOf(operations);
    }
}
