package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.AttemptFigures;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.MetricFigures;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunResult.MessageCounts;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.Ring;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.shared.Broadcast;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The parts of a result that only its readers need. They stay empty in runs without a report, such as the runs of a sweep. */
public record ReportFigures(
        List<LatencyFigures> latency,
        List<LatencyBreakdown> breakdown,
        List<Outage> outages,
        List<Outage> partialOutages,
        ImpactTable impact,
        List<ZoneFigures> zones,
        AttemptFigures attempts,
        ExecutedPlan plan,
        List<MessageCounts> messages,
        MetricFigures metrics,
        CapacityFigures capacity,
        @Nullable Ring ring,
        @Nullable LoadBalance balance,
        RequestFigures requests,
        List<Exhibit> exhibits,
        List<String> notices) {

    /** Returns the figures of a run without a report. */
    public static ReportFigures counting(MeasuredRun run) {
        return new ReportFigures(
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                ImpactTable.NONE,
                List.of(),
                AttemptFigures.NONE,
                ExecutedPlan.NONE,
                List.of(),
                MetricFigures.NONE,
                CapacityFigures.NONE,
                null,
                null,
                RequestFigures.counting(run.requests().ledger()),
                List.of(),
                List.of());
    }

    /** Adds the details of a report to the measurements of a run. */
    public static ReportFigures of(MeasuredRun run) {
        PlayedRun played = run.played();
        MeasuredRequests requests = run.requests();
        Scenario scenario = played.scenario();
        History history = played.history();
        long end = played.endedAt();
        CapacityReport load = new CapacityReport(played);
        List<Exhibit> exhibits = new ArrayList<>(load.exhibits());
        exhibits.addAll(played.system().hooks().exhibits());
        List<String> notices = new ArrayList<>();
        mostFrequentError(history)
                .filter(error -> 2 * error.getValue() > history.size())
                .ifPresent(error -> notices.add("most operations did not succeed: " + error.getKey()));
        notices.addAll(load.notices());
        if (scenario.system().program().isPresent() || scenario.workload().provider() instanceof Broadcast) {
            cost(played).ifPresent(notices::add);
        }
        RequestLedger successful = requests.successful();
        List<LatencyFigures> latency = LatencyFigures.of(successful);
        ImpactTable impact = run.metrics().impact().detailedTable();
        NoticeableOutages outages = new NoticeableOutages(requests, played);
        return new ReportFigures(
                latency,
                new LatencySplit(successful.due(), requests.ledger().sent(), played.clients()::latencyParts)
                        .of(latency),
                outages.all(),
                outages.partial(impact),
                impact,
                ClientsByZone.of(played, requests),
                AttemptFigures.of(history, played.clients().retries(), scenario.fixedWarmUp(), played.measuredUntil()),
                FaultReport.of(played),
                messages(played),
                MetricFigures.of(played.system().metrics(), end),
                load.figures(requests.ledger()),
                played.system().hooks().ring(history),
                run.metrics().balance().orElse(null),
                RequestFigures.of(requests.ledger()),
                exhibits,
                notices);
    }

    /** Returns the metrics by which the Fly.io challenges judge a solution; empty if there was no operation. */
    private static Optional<String> cost(PlayedRun played) {
        List<Operation> measured = played.history().operations().stream()
                .filter(operation -> operation.intendedAt() >= played.scenario().fixedWarmUp())
                .toList();
        LatencyDistribution stable = LatencyDistribution.of(StableLatencies.of(measured, add -> true));
        MetricKind measure = MetricKind.MAELSTROM_MESSAGES;
        return MetricValues.messagesPerOperation(measure, played)
                .map(messages -> measure.word() + " " + measure.unit().rounded(messages)
                        + (stable.count() == 0
                                ? ""
                                : ", stable-latency p50 " + Durations.brief(stable.median()) + ", max "
                                        + Durations.brief(stable.max())));
    }

    /** Returns the most frequent error of the operations, with its count. */
    public static Optional<Map.Entry<String, Integer>> mostFrequentError(History history) {
        Map<String, Integer> reasons = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (operation.error() != null) {
                reasons.merge(operation.error(), 1, Integer::sum);
            }
        }
        return reasons.entrySet().stream().max(Map.Entry.comparingByValue());
    }

    private static List<MessageCounts> messages(PlayedRun played) {
        return played.events().traffic().stream()
                .map(kind ->
                        new MessageCounts(kind.kind(), kind.sent(), kind.delivered(), kind.lost(), kind.duplicated()))
                .toList();
    }
}
