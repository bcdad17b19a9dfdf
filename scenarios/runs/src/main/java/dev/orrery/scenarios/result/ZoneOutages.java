package dev.orrery.scenarios.result;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The outages that the clients of single zones saw, each with its zone as the scope. */
public final class ZoneOutages {
    private ZoneOutages() {}

    /** Returns the outages of one zone. */
    public static Stream<Outage> in(RunResult result, String zone) {
        return result.zones().stream()
                .filter(each -> each.zone().equals(zone))
                .flatMap(each -> each.outages().stream())
                .map(outage -> new Outage(
                        outage.from(),
                        outage.to(),
                        "clients in zone " + zone,
                        outage.faults(),
                        outage.reason(),
                        outage.end(),
                        outage.operations()));
    }

    /** Returns each outage once: those of the run, and then the longest views of single zones that these do not mostly cover. */
    public static List<Outage> andOverall(RunResult result) {
        List<Outage> all = new ArrayList<>(result.outages());
        result.zones().stream()
                .flatMap(zone -> in(result, zone.zone()))
                .sorted(Comparator.comparingLong(Outage::length).reversed())
                .forEach(outage -> {
                    long covered = all.stream()
                            .mapToLong(other -> Math.max(
                                    0, Math.min(other.to(), outage.to()) - Math.max(other.from(), outage.from())))
                            .sum();
                    if (2 * covered < outage.length()) {
                        all.add(outage);
                    }
                });
        return all;
    }
}
