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
import dev.orrery.scenarios.result.RunResult.MessageCounts;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.scenarios.run.play.RunSetup;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.exhibit.Exhibit;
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
        List<String> unrecovered,
        ImpactTable impact,
        List<ZoneFigures> zones,
        AttemptFigures attempts,
        ExecutedPlan plan,
        List<MessageCounts> messages,
        MetricFigures metrics,
        CapacityFigures capacity,
        @Nullable Ring ring,
        List<Exhibit> exhibits,
        List<String> notices) {

    private static final ReportFigures NONE = new ReportFigures(
            List.of(),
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
            List.of(),
            List.of());

    /** Measures a run at its end. */
    static ReportFigures of(PlayedRun played, MeasuredRequests requests) {
        RunSetup setup = played.setup();
        if (!setup.options().reports()) {
            return NONE;
        }
        Scenario scenario = setup.scenario();
        Simulation simulation = setup.simulation();
        History history = simulation.history();
        long end = simulation.now();
        CapacityReport load = new CapacityReport(scenario, simulation);
        List<Exhibit> exhibits = new ArrayList<>(load.exhibits());
        exhibits.addAll(setup.hooks().exhibits());
        List<String> notices = new ArrayList<>();
        mostFrequentError(history)
                .filter(error -> 2 * error.getValue() > history.size())
                .ifPresent(error -> notices.add("most operations did not succeed: " + error.getKey()));
        notices.addAll(load.notices());
        if (scenario.system().program().isPresent() || scenario.workload().provider() instanceof Broadcast) {
            cost(scenario, setup, setup.measuredOperations()).ifPresent(notices::add);
        }
        RequestLedger successful = requests.successful();
        List<LatencyFigures> latency = LatencyFigures.of(successful);
        ImpactTable impact = new FaultImpact(played, requests).table();
        NoticeableOutages outages = new NoticeableOutages(requests, played);
        return new ReportFigures(
                latency,
                new LatencySplit(successful.due(), requests.ledger().sent(), setup.latencyParts()).of(latency),
                outages.all(),
                outages.partial(impact),
                WaitingRequests.of(played).unrecovered(requests.waiting(), 0),
                impact,
                ClientsByZone.of(played, requests),
                AttemptFigures.of(history, played.retries(), scenario.warmUp(), end),
                FaultReport.of(setup.faults(), simulation),
                messages(simulation),
                MetricFigures.of(simulation.metrics(), end),
                load.figures(requests.ledger(), setup.cluster()),
                setup.hooks().ring(history),
                exhibits,
                notices);
    }

    /** Returns the metrics by which the Fly.io challenges judge a solution; empty if there was no operation. */
    private static Optional<String> cost(Scenario scenario, RunSetup setup, List<Operation> measured) {
        LatencyDistribution stable = LatencyDistribution.of(StableLatencies.of(measured, add -> true));
        MetricKind measure = MetricKind.MAELSTROM_MESSAGES;
        return MetricValues.messagesPerOperation(measure, scenario, setup.simulation(), setup.cluster())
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

    private static List<MessageCounts> messages(Simulation simulation) {
        return simulation.traffic().stream()
                .map(kind ->
                        new MessageCounts(kind.kind(), kind.sent(), kind.delivered(), kind.lost(), kind.duplicated()))
                .toList();
    }
}
