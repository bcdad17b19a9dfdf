package dev.orrery.scenarios.history;

import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An anomaly that results name.
 *
 * @param name the name, as results print it
 * @param text its meaning
 */
public record AnomalyName(String name, String text) {

    /** Returns all anomalies of transactions and of single objects. A name that both use is listed twice. */
    public static List<AnomalyName> all() {
        List<AnomalyName> all = new ArrayList<>();
        for (Anomaly anomaly : Anomaly.values()) {
            String commonName = anomaly.commonName().isEmpty() ? "" : anomaly.commonName() + ". ";
            all.add(new AnomalyName(
                    anomaly.text(),
                    "a transaction anomaly: " + commonName + anomaly.description() + "\n\nForbidden by "
                            + anomaly.refuted().stream()
                                    .map(IsolationLevel::name)
                                    .collect(Collectors.joining(", "))
                            + "."));
        }
        for (dev.orrery.sim.check.certificate.Anomaly anomaly : dev.orrery.sim.check.certificate.Anomaly.values()) {
            all.add(new AnomalyName(
                    anomaly.code(),
                    "a violation of linearizability or sequential consistency: " + anomaly.description()));
        }
        return all;
    }
}
