package dev.orrery.scenarios.explore;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.AttemptFigures;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.MetricFigures;
import dev.orrery.scenarios.result.NodeReports;
import dev.orrery.scenarios.result.NodeReports.RoleChange;
import dev.orrery.scenarios.result.NodeReports.StateChange;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunDetails;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Extent;
import dev.orrery.scenarios.result.RunResult.MessageCounts;
import dev.orrery.scenarios.result.RunResult.Scheduler;
import dev.orrery.scenarios.result.RunResult.Source;
import dev.orrery.scenarios.result.RunResult.SystemFacts;
import dev.orrery.scenarios.result.RunResult.Versions;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.explore.Counterexample;
import dev.orrery.sim.explore.PathReplay;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.trace.Trace;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Converts the path to a violation into the result of a run, so that reports and commands for runs can show it. */
final class PathResult {
    /** The keys of all lines of a trace; other keys are reported state. */
    private static final List<String> COMMON_KEYS = List.of("i", "t", "n", "k", "cause");

    private final PathTrace path;
    private final Counterexample violated;
    private final PathReplay replay;
    private final Trace trace;
    private final List<RoleChange> roles = new ArrayList<>();
    private final List<StateChange> states = new ArrayList<>();
    private final Map<Long, String> types = new TreeMap<>();
    private final Map<String, Map<Fate, Long>> messages = new TreeMap<>();

    /** The events that are counted for each type of message. */
    private enum Fate {
        SENT,
        DELIVERED,
        LOST,
        DUPLICATED
    }

    PathResult(PathTrace path, Counterexample violated) {
        this.path = path;
        this.violated = violated;
        replay = path.replay();
        trace = replay.trace();
    }

    /** Returns the result. */
    RunResult result(long wallNanos) {
        for (long id = trace.first(); id <= trace.last(); id++) {
            add(id);
        }
        Scenario scenario = path.subject().scenario();
        OperationCounts operations = new OperationCounts(0, 0, 0, 0);
        List<CheckVerdict> checks = checks(scenario);
        String version = Version.current().stamp();
        return new RunResult(
                new Source(
                        version,
                        scenario.name(),
                        scenario.description(),
                        path.subject().overrides().shown(),
                        path.subject().sha256(),
                        path.seed(),
                        false),
                new Scheduler(Schedule.EXHAUSTIVE, 0),
                RunOutcome.of(
                        checks,
                        List.of(),
                        operations,
                        scenario.expectedFailure().orElse(RunOutcome.PASS),
                        false),
                new Extent(replay.digest().value(), replay.digest().events(), replay.now(), wallNanos),
                systemFacts(scenario),
                checks,
                operations,
                List.of(),
                List.of(),
                List.of(),
                AttemptFigures.NONE,
                List.of(),
                List.of(),
                ExecutedPlan.NONE,
                new NodeReports(roles, states),
                messages.entrySet().stream().map(PathResult::counts).toList(),
                replay.digest().checkpoints(),
                MetricFigures.NONE,
                CapacityFigures.NONE,
                List.of(),
                null,
                Versions.current(version, List.of()),
                List.of("an exhaustive search found this path: each step takes one millisecond, and nothing is random"),
                null,
                List.of(),
                null,
                RequestFigures.NONE,
                RunDetails.NONE);
    }

    private void add(long id) {
        switch (trace.kind(id)) {
            case STATE -> report(id);
            case SEND -> {
                types.put(id, trace.sends(id));
                count(id, Fate.SENT);
            }
            case RECV -> count(id, Fate.DELIVERED);
            case DROP -> count(id, Fate.LOST);
            case DUP -> count(id, Fate.DUPLICATED);
            default -> {}
        }
    }

    private void report(long id) {
        JsonNode line = JsonMapper.shared().readTree(trace.line(id));
        if (trace.isRole(id)) {
            roles.add(new RoleChange(
                    trace.time(id), trace.node(id), line.path("role").asString()));
        } else {
            // A number whose name is also a common key is in the object "d".
            line.path("d").propertyStream().forEach(number -> state(id, number));
            line.propertyStream()
                    .filter(number -> !COMMON_KEYS.contains(number.getKey()))
                    .forEach(number -> state(id, number));
        }
    }

    private void state(long id, Map.Entry<String, JsonNode> number) {
        if (number.getValue().isNumber()) {
            states.add(new StateChange(
                    trace.time(id),
                    trace.node(id),
                    number.getKey(),
                    number.getValue().asLong()));
        }
    }

    private void count(long id, Fate fate) {
        String type = types.getOrDefault(trace.message(id), "");
        messages.computeIfAbsent(type, none -> new EnumMap<>(Fate.class)).merge(fate, 1L, Long::sum);
    }

    private static MessageCounts counts(Map.Entry<String, Map<Fate, Long>> type) {
        Map<Fate, Long> fates = type.getValue();
        return new MessageCounts(
                type.getKey(),
                fates.getOrDefault(Fate.SENT, 0L),
                fates.getOrDefault(Fate.DELIVERED, 0L),
                fates.getOrDefault(Fate.LOST, 0L),
                fates.getOrDefault(Fate.DUPLICATED, 0L));
    }

    private List<CheckVerdict> checks(Scenario scenario) {
        List<CheckVerdict> checks = new ArrayList<>();
        checks.add(new CheckVerdict(
                        violated.invariant(),
                        Verdict.FAIL,
                        violated.message(),
                        replay.digest().events(),
                        replay.now(),
                        List.of())
                .ofKind(Objects.requireNonNull(replay.violation()).kind()));
        for (Check check : scenario.checks()) {
            if (check.name().equals(violated.invariant())) {
                continue;
            }
            if (check instanceof Check.OnNodes) {
                checks.add(new CheckVerdict(
                        check.name(),
                        Verdict.PASS,
                        "not violated on this path",
                        null,
                        null,
                        List.of(),
                        null,
                        replay.notExercised(check.name())));
            } else {
                checks.add(new CheckVerdict(
                        check.name(),
                        Verdict.INCONCLUSIVE,
                        "an exhaustive search does not check histories",
                        null,
                        null,
                        List.of()));
            }
        }
        return checks;
    }

    private SystemFacts systemFacts(Scenario scenario) {
        int servers = scenario.system().servers().size();
        List<String> names = path.nodes().stream().map(NodeId::name).toList();
        return new SystemFacts(
                scenario.system().provider().name(),
                names.subList(0, servers),
                names.subList(servers, names.size()),
                scenario.system().options().texts(),
                Map.of(),
                Map.of());
    }
}
