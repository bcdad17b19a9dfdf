package dev.orrery.scenarios.run;

import dev.orrery.scenarios.ClientZones;
import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.language.EarlierDefaults;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.OutagesWithDetails;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunDetails;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Extent;
import dev.orrery.scenarios.result.RunResult.Scheduler;
import dev.orrery.scenarios.result.RunResult.Source;
import dev.orrery.scenarios.result.RunResult.SystemFacts;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.RunResult.Versions;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.engine.Digest;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.history.History;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.trace.TraceExecutor;
import dev.orrery.sim.trace.TraceHeader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs a scenario with a seed. */
public final class Runs {
    private static final String VERSION = Version.current().stamp();

    private final Subject subject;
    private final Scenario scenario;
    private final Seed seed;
    private final RunOptions options;
    private final RunSetup setup;
    private final RunKind kind;

    private Runs(Subject subject, Seed seed, RunOptions options) {
        this.subject = subject;
        this.scenario = Variation.of(subject.scenario(), seed);
        this.seed = seed;
        this.options = options;
        this.setup = new RunSetup(scenario, seed, options, EarlierDefaults.applyTo(subject.text()));
        this.kind = RunKind.of(setup);
    }

    /**
     * Runs a scenario to its end, to the first violation, or until the watcher ends it, and checks the run. An exception
     * of the system under test is a violation too.
     *
     * @throws java.io.UncheckedIOException if the trace is streamed and cannot be written
     */
    public static FinishedRun run(Subject subject, Seed seed, RunOptions options) {
        RunKind.rejectUnsupported(subject.scenario());
        return new Runs(subject, seed, options).run();
    }

    private FinishedRun run() {
        if (options.recording() instanceof Recording.Stream stream && stream.threaded()) {
            try (TraceThreads threads = new TraceThreads()) {
                return run(threads);
            }
        }
        return run(TraceExecutor.direct());
    }

    private FinishedRun run(TraceExecutor writing) {
        long began = System.nanoTime();
        Simulation simulation = setup.simulation();
        TraceHeader header = header();
        if (options.recording() instanceof Recording.Stream stream) {
            simulation.streamTrace(header, stream.out(), writing);
        }
        RunEnd end = setup.play(kind);
        setup.faults().markInHistory();
        tellPlaces(simulation.history(), setup.witness());
        LockUsage lock = scenario.workload()
                .provider()
                .lockUsage(
                        scenario.workload().options(),
                        simulation.history(),
                        setup.cluster().lockTerms(),
                        simulation.now());
        RequestMetrics requests = setup.requests(lock instanceof JobRuns);
        Verdicts verdicts = new Verdicts(setup, end == RunEnd.INTERRUPTED);
        RunResult result = result(end, began, verdicts, requests, lock);
        if (options.recording() instanceof Recording.Stream) {
            simulation.endTrace();
        }
        return new FinishedRun(result, header, setup, requests, verdicts.brokenChecks);
    }

    private TraceHeader header() {
        List<String> nodes = new ArrayList<>(names(scenario.system().servers()));
        nodes.addAll(kind.plannedClients());
        return new TraceHeader(VERSION, scenario.name(), subject.sha256(), seed, nodes, settings(), subject.text());
    }

    /**
     * Returns the settings for the header of the trace: all that the run depends on besides scenario and seed, and the
     * facts that readers of a trace need.
     */
    private Map<String, ?> settings() {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("keepGoing", options.keepGoing());
        if (options.recording().steps()) {
            settings.put("steps", true);
        }
        if (scenario.schedule() instanceof Schedule.Pct pct) {
            settings.put("scheduler", pct.name());
            settings.put("depth", pct.depth());
            settings.put("events", pct.events());
            settings.put("window", pct.window());
        }
        ClientZones zones = scenario.workload().zones();
        if (!zones.equals(ClientZones.NONE)) {
            int clients = scenario.workload().load().clients();
            settings.put(
                    "clientZones",
                    IntStream.range(0, clients).mapToObj(zones::zoneOf).toList());
        }
        return settings;
    }

    /** Adds the reported linearization points to the history, so that later checks can use them too. */
    private static void tellPlaces(History history, Witness witness) {
        for (int operation = 0; operation < history.size(); operation++) {
            long place = witness.placeOf(operation);
            if (place != Witness.NOWHERE) {
                history.tookEffect(operation, place);
            }
        }
    }

    private RunResult result(
            RunEnd end, long began, Verdicts verdicts, RequestMetrics requests, @Nullable LockUsage lock) {
        Simulation simulation = setup.simulation();
        List<RoleOverlap.Overlap> overlaps = options.reports() ? overlaps() : List.of();
        List<String> notices = setup.reports().notices();
        overlaps.forEach(overlap -> notices.add(overlap.notice()));
        List<CheckVerdict> checks = kind.checks(verdicts, requests.ledger());
        Optional.ofNullable(kind.programNotice(simulation)).ifPresent(notices::add);
        ReportFigures figures = new ReportFigures(setup, requests);
        notices.addAll(figures.notices);
        boolean needsBalance = options.reports()
                || scenario.thresholds().stream()
                        .anyMatch(threshold -> threshold.measure().isBalance());
        LoadBalance balance = needsBalance ? setup.cluster().balance() : null;
        List<Threshold> thresholds = new ArrayList<>();
        List<FaultWarning> warnings = new ArrayList<>();
        List<String> lowerBounds = new ArrayList<>();
        if (end == RunEnd.REACHED) {
            RunMetrics metrics = new RunMetrics(setup, requests, setup.notes(), balance, lock);
            scenario.thresholds().forEach(limit -> {
                Optional<Measured> value = metrics.measured(Metric.of(limit));
                Threshold result = new ThresholdCheck(limit, metrics).result(value.orElse(null));
                thresholds.add(result);
                if (result.verdict() == Verdict.FAIL && warnings.isEmpty()) {
                    SettingWarnings.startup(limit, metrics, requests).ifPresent(warnings::add);
                }
                value.filter(Measured::atLeast).ifPresent(bound -> lowerBounds.add(limit.label()));
            });
        } else if (!scenario.thresholds().isEmpty()) {
            notices.add(RunResult.THRESHOLDS_SKIPPED);
        }
        String expected = scenario.expectedFailure().orElse(RunOutcome.PASS);
        RunOutcome outcome = kind.outcome(checks, thresholds, expected, verdicts.interrupted());
        // A hunt draws its faults and clients at random, so the scenario's author has nothing to fix.
        if (!subject.scenario().hunt()) {
            boolean hasViolation = checks.stream().anyMatch(check -> check.verdict() == Verdict.FAIL);
            warnings.addAll(SettingWarnings.of(scenario, setup, requests, outcome.verdict(), hasViolation));
            warnings.addAll(kind.warnings());
        }
        warnings.addAll(figures.plan.warnings(FaultWarning.Topic.STEP));
        RunDetails details = new RunDetails(
                figures.impact,
                overlaps.stream().map(RoleOverlap.Overlap::detail).toList(),
                options.reports() ? switchedOff(checks, expected) : List.of(),
                verdicts.notGuaranteed,
                lowerBounds,
                figures.unrecovered);
        return new RunResult(
                new Source(
                        VERSION,
                        scenario.name(),
                        scenario.description(),
                        subject.overrides().arguments(),
                        subject.sha256(),
                        seed,
                        options.keepGoing()),
                new Scheduler(scenario.schedule(), simulation.chains()),
                outcome,
                extent(began),
                systemFacts(),
                checks,
                OperationCounts.of(simulation.history()),
                figures.latency,
                new OutagesWithDetails(figures.outages, details),
                figures.zones,
                figures.attempts,
                setup.notes().goals(),
                thresholds,
                figures.plan.withWarnings(warnings),
                setup.reports().reports(),
                figures.messages,
                simulation.digest().checkpoints(),
                figures.metrics,
                figures.capacity,
                figures.exhibits,
                figures.ring,
                Versions.current(VERSION, setup.cluster().binaries()),
                notices,
                balance,
                figures.breakdown,
                lock,
                options.reports() ? RequestFigures.of(requests.ledger()) : RequestFigures.counting(requests.ledger()));
    }

    private List<RoleOverlap.Overlap> overlaps() {
        List<RoleOverlap.Overlap> overlaps = new ArrayList<>();
        // Separate groups each elect their own leader.
        if (RunMetrics.isOneGroup(setup.cluster())) {
            setup.notes().leaders.noticeable(setup.simulation().now()).ifPresent(overlaps::add);
        }
        setup.notes().holders.noticeable(setup.simulation().now()).ifPresent(overlaps::add);
        return overlaps;
    }

    private List<String> switchedOff(List<CheckVerdict> checks, String expected) {
        SystemSpec system = scenario.system();
        return checks.stream()
                .filter(check -> check.notExercised() != null)
                .map(CheckVerdict::name)
                .filter(name -> system.provider().isSwitchedOff(name, system.options()))
                .filter(name -> !name.equals(expected) && !subject.namedChecks().contains(name))
                .toList();
    }

    private Extent extent(long began) {
        Digest digest = setup.simulation().digest();
        return new Extent(digest.value(), digest.events(), setup.simulation().now(), System.nanoTime() - began);
    }

    private SystemFacts systemFacts() {
        return new SystemFacts(
                scenario.system().provider().name(),
                names(kind.systemNodes()),
                names(setup.clients()),
                scenario.system().options().texts());
    }

    private static List<String> names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).toList();
    }
}
