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

    /** Returns the outages of a run, and each zone outage that was noticeably longer than the run's outages at that time. */
    public static List<Outage> andOverall(RunResult result) {
        Stream<Outage> longer = result.zones().stream()
                .flatMap(zone -> in(result, zone.zone()))
                .filter(outage -> result.outages().stream().noneMatch(overall -> covers(overall, outage)));
        return Stream.concat(result.outages().stream(), longer).toList();
    }

    private static boolean covers(Outage overall, Outage ofZone) {
        return overall.from() < ofZone.to()
                && ofZone.from() < overall.to()
                && ofZone.length() < overall.length() + ZoneFigures.MIN_OUTAGE_NANOS;
    }
}
