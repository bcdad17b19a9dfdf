package dev.orrery.scenarios.result;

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

    /** Returns the outages of a run, and those outages of zones that were noticeably longer than all of these. */
    public static List<Outage> andOverall(RunResult result) {
        long longest = result.outages().stream().mapToLong(Outage::length).max().orElse(0);
        Stream<Outage> longer = result.zones().stream()
                .flatMap(zone -> in(result, zone.zone()))
                .filter(outage -> outage.length() >= longest + ZoneFigures.MIN_OUTAGE_NANOS);
        return Stream.concat(result.outages().stream(), longer).toList();
    }
}
