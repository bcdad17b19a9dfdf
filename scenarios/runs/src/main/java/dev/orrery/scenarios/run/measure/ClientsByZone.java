package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Measures what the clients of each zone experienced. */
final class ClientsByZone {
    private ClientsByZone() {}

    /** Returns the results of each zone with clients, in alphabetical order. */
    static List<ZoneFigures> of(PlayedRun played, MeasuredRequests requests) {
        History history = played.history();
        List<ZoneFigures> figures = new ArrayList<>();
        for (String zone : history.zones()) {
            Predicate<Operation> isHere = operation -> zone.equals(history.zoneOf(operation.client()));
            MeasuredRequests here = requests.inZone(zone);
            List<LatencyFigures> latency = LatencyFigures.of(here.successful());
            figures.add(new ZoneFigures(
                    zone,
                    (int) played.clients().ids().stream()
                            .filter(client -> zone.equals(history.zoneOf(client.name())))
                            .count(),
                    OperationCounts.of(history.only(isHere)),
                    latency.isEmpty() ? null : latency.get(0),
                    new NoticeableOutages(here, played).all(),
                    RequestFigures.of(here.ledger())));
        }
        return figures;
    }
}
