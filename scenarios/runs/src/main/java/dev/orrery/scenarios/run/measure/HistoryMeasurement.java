package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.history.Measurement;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The description of a run's measurement for its history, with which a report on that history agrees with the run. */
public final class HistoryMeasurement {
    private HistoryMeasurement() {}

    /** Describes a run with built-in clients. */
    public static Measurement of(MeasuredRun run) {
        MeasuredRequests requests = run.requests();
        RequestLedger ledger = requests.ledger();
        Map<String, Measurement.Requests> zones = new LinkedHashMap<>();
        zones.put("", of(run, ""));
        run.metrics().zones().forEach(zone -> zones.put(zone, of(run, zone)));
        String operation = requests.mainOperation();
        return new Measurement(
                ledger.from(),
                ledger.until(),
                run.played().scenario().workload().timeout(),
                operation.equals(LatencyFigures.ALL) ? "" : operation,
                Measurement.completedIn(run.played().history()),
                ledger.due().stream()
                        .filter(request -> request.wasSent() && request.outcome() == Request.Outcome.CANCELLED)
                        .map(Request::index)
                        .toList(),
                new LimitedValues(run).doubtAboutRequests(),
                zones);
    }

    private static Measurement.Requests of(MeasuredRun run, String zone) {
        MeasuredRequests requests = run.requests().inZone(zone);
        Metric outage = Metric.of(MetricKind.UNAVAILABLE).in(Threshold.Part.WHOLE.inZone(zone));
        RequestLedger ledger = requests.ledger();
        Map<Integer, Long> unsent = new TreeMap<>();
        long unlisted = 0;
        for (Request request : ledger.timed()) {
            long entries = Math.max(1, requests.unsent().addTo(request).count());
            if (!request.wasSent() || !request.isFinished()) {
                unlisted += entries;
            } else if (entries > 1) {
                unsent.put(request.index(), entries - 1);
            }
        }
        return new Measurement.Requests(
                ledger.counts(),
                requests.countsWithUnsent(),
                ledger.responses(),
                unsent,
                unlisted,
                run.metrics()
                        .pooled(outage)
                        .map(found -> List.of(found.nanos(), found.highest().longValue()))
                        .orElse(List.of()));
    }
}
