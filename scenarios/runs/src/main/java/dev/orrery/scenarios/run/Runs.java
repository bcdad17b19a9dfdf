package dev.orrery.scenarios.run;

import dev.orrery.scenarios.ClientZones;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.ServiceSystem;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.language.EarlierDefaults;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Extent;
import dev.orrery.scenarios.result.RunResult.Scheduler;
import dev.orrery.scenarios.result.RunResult.Source;
import dev.orrery.scenarios.result.RunResult.SystemFacts;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.RunResult.Versions;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.check.Availability;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.Convergence;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.engine.Digest;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Provenance;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.system.SetupException;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.TraceExecutor;
import dev.orrery.sim.trace.TraceHeader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs a scenario with a seed. */
public final class Runs {
    private static final String VERSION = Version.current().stamp();
    private static final String AVAILABILITY = StandingCheck.AVAILABILITY.text();
    private static final String CONVERGENCE = StandingCheck.CONVERGENCE.text();

    private final Subject subject;
    private final Scenario scenario;
    private final Seed seed;
    private final RunOptions options;
    private final RunSetup stage;

    private Runs(Subject subject, Seed seed, RunOptions options) {
        this.subject = subject;
        this.scenario = Variation.of(subject.scenario(), seed);
        this.seed = seed;
        this.options = options;
        this.stage = new RunSetup(scenario, seed, options, EarlierDefaults.applyTo(subject.text()));
    }

    /**
     * Runs a scenario to its end, to the first violation, or until the watcher ends it, and checks the run. An exception
     * of the system under test is a violation too.
     *
     * @throws java.io.UncheckedIOException if the trace is streamed and cannot be written
     */
    public static FinishedRun run(Subject subject, Seed seed, RunOptions options) {
        Scenario scenario = subject.scenario();
        if (scenario.system().hasServices()
                && (scenario.hunt() || !scenario.schedule().equals(Schedule.TIME))) {
            throw new SetupException(
                    "a scenario with services supports neither a hunt nor another scheduler: use 'nemesis' and more seeds",
                    /* isUnsupported= */ false);
        }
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
        Simulation simulation = stage.simulation();
        TraceHeader header = header();
        if (options.recording() instanceof Recording.Stream stream) {
            simulation.streamTrace(header, stream.out(), writing);
        }
        RunEnd end = stage.play();
        stage.faults().markInHistory();
        LockUsage lock = scenario.workload()
                .provider()
                .lockUsage(
                        scenario.workload().options(),
                        simulation.history(),
                        stage.cluster().lockTerms(),
                        simulation.now());
        RequestMetrics requests = new RequestMetrics(
                lock instanceof JobRuns
                        ? JobSkips.asSuccesses(
                                stage.closeLedger(), stage.faults().effective())
                        : stage.closeLedger(),
                simulation.history(),
                stage.waiting(),
                lock instanceof JobRuns);
        RunResult result = result(end, began, requests, lock);
        if (options.recording() instanceof Recording.Stream) {
            simulation.endTrace();
        }
        return new FinishedRun(
                result,
                simulation,
                header,
                stage.broken(),
                stage.tracedBeforeReseeding(),
                stage.faults(),
                stage.cluster(),
                scenario,
                stage.keepsLog() ? stage.log.merged(stage.faults().executed(), result) : List.of(),
                requests);
    }

    private TraceHeader header() {
        List<String> nodes = new ArrayList<>(names(scenario.system().servers()));
        if (scenario.system().hasServices()) {
            nodes.add(ServiceSystem.TEST);
        }
        int clients = stage.scripted() == null && !scenario.system().hasServices()
                ? scenario.workload().load().clients()
                : 0;
        for (int client = 1; client <= clients; client++) {
            nodes.add("c" + client);
        }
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
        List<String> zones = clientZones();
        if (!zones.isEmpty()) {
            settings.put("clientZones", zones);
        }
        return settings;
    }

    /** Returns the zone of each client, in their order; empty if they are in none. */
    private List<String> clientZones() {
        ClientZones zones = scenario.workload().zones();
        return zones.equals(ClientZones.NONE)
                ? List.of()
                : IntStream.range(0, scenario.workload().load().clients())
                        .mapToObj(zones::zoneOf)
                        .toList();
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

    /** Returns the workload and its checks, with which the history can be checked again without the scenario. */
    private Provenance provenance() {
        WorkloadSpec workload = scenario.workload();
        Map<String, String> chosen = workload.options().texts();
        workload.provider().options().forEach(option -> chosen.remove(option.name(), option.initial()));
        List<String> checks = scenario.checks().stream()
                .filter(Check.OnHistory.class::isInstance)
                .map(Check::name)
                .toList();
        return new Provenance(workload.provider().name(), chosen, checks);
    }

    private RunResult result(RunEnd end, long began, RequestMetrics requests, @Nullable LockUsage lock) {
        Simulation simulation = stage.simulation();
        Verdicts verdicts = new Verdicts(
                simulation,
                stage.cluster(),
                end == RunEnd.INTERRUPTED,
                stage.witness(),
                stage.operationSteps,
                options.progress());
        tellPlaces(simulation.history(), stage.witness());
        if (stage.services == null) {
            simulation.history().setProvenance(provenance());
        }
        List<String> notices = new ArrayList<>(stage.reports().notices());
        String severalLeaders = stage.reports().severalLeaders();
        if (severalLeaders != null && RunMetrics.isOneGroup(stage.cluster())) {
            notices.add(severalLeaders);
        }
        String severalHolders = stage.reports().severalHolders();
        if (severalHolders != null) {
            notices.add(severalHolders);
        }
        String exits = new ExitReasons(simulation.exits()).between(0, simulation.now());
        if (exits != null && stage.services == null) {
            notices.add(exits);
        }
        List<CheckVerdict> checks = checks(verdicts, requests.ledger());
        OperationCounts operations = OperationCounts.of(simulation.history());
        ReportFigures figures = options.reports() ? ReportFigures.of(scenario, stage, requests) : ReportFigures.NONE;
        notices.addAll(figures.notices());
        boolean needsBalance = options.reports()
                || scenario.thresholds().stream()
                        .anyMatch(threshold -> threshold.measure().isBalance());
        LoadBalance balance = needsBalance ? stage.cluster().balance() : null;
        List<Threshold> thresholds = new ArrayList<>();
        if (end == RunEnd.REACHED) {
            RunMetrics metrics =
                    new RunMetrics(scenario, simulation, stage.cluster(), requests, stage.notes(), balance, lock);
            scenario.thresholds().forEach(limit -> thresholds.add(new ThresholdCheck(limit, metrics).result()));
        } else if (!scenario.thresholds().isEmpty()) {
            notices.add(RunResult.THRESHOLDS_SKIPPED);
        }
        RunOutcome outcome = outcome(checks, thresholds, operations, verdicts.interrupted());
        List<FaultWarning> warnings = new ArrayList<>();
        // A hunt draws its faults and clients at random, so the scenario's author has nothing to fix.
        if (!subject.scenario().hunt()) {
            warnings.addAll(SettingWarnings.of(scenario, stage, requests.ledger(), outcome.verdict()));
            warnings.addAll(FaultReport.warnings(scenario, stage.faults(), simulation));
        }
        if (stage.services != null) {
            for (FaultWarning specific : new ServiceVerdicts(scenario, stage.services, stage).warnings()) {
                warnings.removeIf(general -> general.key().equals(specific.key()));
                warnings.add(specific);
            }
        }
        warnings.addAll(figures.plan().warnings(FaultWarning.Topic.STEP));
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
                operations,
                figures.latency(),
                figures.outages(),
                figures.zones(),
                figures.attempts(),
                stage.notes().goals(),
                thresholds,
                figures.plan().withWarnings(warnings),
                stage.reports().reports(),
                figures.messages(),
                simulation.digest().checkpoints(),
                figures.metrics(),
                figures.capacity(),
                figures.exhibits(),
                figures.ring(),
                Versions.current(VERSION, stage.cluster().binaries()),
                notices,
                balance,
                figures.breakdown(),
                lock,
                options.reports() ? RequestFigures.of(requests.ledger()) : RequestFigures.counting(requests.ledger()));
    }

    private RunOutcome outcome(
            List<CheckVerdict> checks, List<Threshold> thresholds, OperationCounts operations, boolean interrupted) {
        String expected = scenario.expectedFailure().orElse(RunOutcome.PASS);
        if (stage.services != null) {
            return RunOutcome.ofServices(checks, expected, interrupted);
        }
        return stage.scripted() == null
                ? RunOutcome.of(checks, thresholds, operations, expected, interrupted)
                : RunOutcome.ofScript(checks, interrupted);
    }

    private List<CheckVerdict> checks(Verdicts verdicts, RequestLedger ledger) {
        Stage scripted = stage.scripted();
        if (scripted != null) {
            return List.of(scripted.verdict());
        }
        List<CheckVerdict> checks = new ArrayList<>();
        SimulationException broken = stage.broken();
        if (broken != null) {
            CheckVerdict thrown = verdicts.of(StandingCheck.NO_EXCEPTION.text(), broken);
            // Only one thread of a native program runs at a time, so a correct spin lock looks like an infinite loop.
            boolean maySpin =
                    scenario.system().isNative() && thrown.message().contains("spin until another thread acts");
            checks.add(maySpin ? Verdicts.unknown(StandingCheck.PROGRAMS_RUN.text(), thrown.message()) : thrown);
        }
        for (Check check : scenario.checks()) {
            if (check instanceof Check.OnNodes onNodes) {
                checks.add(verdicts.of(onNodes, stage.invariant(check.name())));
            } else if (check instanceof Check.OnHistory onHistory) {
                checks.add(verdicts.of(check.name(), onHistory.make().get()));
            }
        }
        if (stage.services != null) {
            checks.addAll(new ServiceVerdicts(scenario, stage.services, stage).checks(control(), verdicts));
            return checks;
        }
        if (scenario.system().isNative() || stage.simulation().exits().stream().anyMatch(exit -> exit.status() != 0)) {
            new ProgramFailures(
                            scenario.system(), stage.simulation(), new CrashRule(stage.simulation(), stage.faults()))
                    .verdict(control(), verdicts)
                    .ifPresent(checks::add);
        }
        Heal heal = scenario.faults().heal();
        if (heal != null) {
            checks.add(availability(heal, verdicts, ledger));
            if (scenario.system().provider().converges()) {
                checks.add(convergence(heal, verdicts));
            }
        }
        return checks;
    }

    private ControlRun control() {
        return new ControlRun(scenario, seed, !stage.faults().executed().isEmpty(), options.progress());
    }

    private CheckVerdict availability(Heal heal, Verdicts verdicts, RequestLedger ledger) {
        long now = stage.simulation().now();
        if (now < heal.at()) {
            return Verdicts.unknown(AVAILABILITY, "the run ended before the heal at " + Durations.format(heal.at()));
        }
        return verdicts.of(
                AVAILABILITY,
                new Availability(
                        heal.at(),
                        heal.convergeWithin(),
                        now,
                        stage.stallReason(),
                        stage.waiting().of(ledger)));
    }

    private CheckVerdict convergence(Heal heal, Verdicts verdicts) {
        long now = stage.simulation().now();
        if (now < heal.at()) {
            return Verdicts.unknown(CONVERGENCE, "the run ended before the heal at " + Durations.format(heal.at()));
        }
        return verdicts.of(
                CONVERGENCE,
                new Convergence(
                        heal.at(),
                        heal.convergeWithin(),
                        now,
                        stage.cluster().disagreements(stage.faults().core())));
    }

    private Extent extent(long began) {
        Digest digest = stage.simulation().digest();
        return new Extent(digest.value(), digest.events(), stage.simulation().now(), System.nanoTime() - began);
    }

    private SystemFacts systemFacts() {
        return new SystemFacts(
                scenario.system().provider().name(),
                names(
                        stage.scripted() == null && stage.services == null
                                ? scenario.system().servers()
                                : stage.simulation().nodes()),
                names(stage.clients()),
                scenario.system().options().texts());
    }

    private static List<String> names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).toList();
    }
}
