package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.RunOptions.Reseeding;
import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.Scrutiny;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.history.HistoryRequests;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Provenance;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ProgramStoppedException;
import dev.orrery.sim.system.SetupException;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.workload.Clients;
import dev.orrery.sim.workload.RetryLog;
import dev.orrery.sim.workload.Workload;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The set-up of one run: the simulation with its servers, clients, faults, checks and observers. */
final class RunSetup {
    final Scenario scenario;
    final Seed seed;
    final RunOptions options;
    private final boolean hasEarlierDefaults;
    private final Simulation simulation;
    private final Cluster cluster;
    private final IntFunction<long @Nullable []> latencyParts;
    private final Map<String, Invariant> invariants = new LinkedHashMap<>();
    private final NoteCounter notes;
    private final ReportKeeper reports = new ReportKeeper();
    private final FaultInjector faults;
    final NodeLog log = new NodeLog();
    final OperationSteps operationSteps;

    private Supplier<List<NodeId>> clients = List::of;
    private Map<Integer, Long> workStarts = Collections.emptyMap();
    private RetryLog retries = new RetryLog();
    private Witness witness = Witness.NONE;
    private Predicate<String> isLongPoll = name -> false;

    /** The source of the requests; null to take them from the history. */
    @Nullable
    Supplier<RequestLedger> ledger;

    /** The virtual nanoseconds from which the scenario's times count. */
    long origin;

    private @Nullable SimulationException broken;
    private long tracedBeforeReseeding;
    private boolean isCancelled;
    private boolean keepsLog;

    /** Creates a simulation without nodes. */
    RunSetup(Scenario scenario, Seed seed, RunOptions options, boolean hasEarlierDefaults) {
        this.scenario = scenario;
        this.hasEarlierDefaults = hasEarlierDefaults;
        this.seed = seed;
        this.options = options;
        simulation = new Simulation(
                seed,
                new SimulationConfig(scenario.network(), scenario.disk(), stepBudget(scenario)),
                scrutiny(options),
                schedule(scenario));
        if (options.recording().steps()) {
            simulation.recordSteps(FieldState.reader());
        }
        operationSteps = new OperationSteps(simulation.digest());
        if (options.reports() || options.recording().steps()) {
            simulation.history().listen(operationSteps);
        }
        latencyParts = options.reports() ? simulation.splitLatencies() : operation -> null;
        cluster = scenario.system().cluster();
        notes = new NoteCounter(scenario.goals(), scenario.thresholds());
        observe();
        faults = new FaultInjector(FaultPlan.NONE, simulation, this::addServer);
        faults.electorates(cluster::electorates);
        faults.dependsOn(cluster::dependsOn);
    }

    /**
     * Returns the maximum number of events at one instant: a million, or for very many servers a hundred for each pair of
     * them.
     */
    private static int stepBudget(Scenario scenario) {
        long servers = scenario.system().nodes().size();
        return (int)
                Math.min(Integer.MAX_VALUE, Math.max(SimulationConfig.DEFAULT.stepBudget(), 100 * servers * servers));
    }

    private static Schedule schedule(Scenario scenario) {
        Heal heal = scenario.faults().heal();
        return scenario.schedule() instanceof Schedule.Pct pct && heal != null
                ? pct.calmFrom(heal.at())
                : scenario.schedule();
    }

    private static Scrutiny scrutiny(RunOptions options) {
        Scrutiny scrutiny = options.keepGoing() ? Scrutiny.DEFAULT.goingOn() : Scrutiny.DEFAULT;
        scrutiny = options.paranoid() ? scrutiny.suspecting() : scrutiny;
        if (options.recording() instanceof Recording.Last last) {
            return (last.steps() ? scrutiny.recordState() : scrutiny).tracing(last.events());
        }
        return options.recording() instanceof Recording.Stream
                ? scrutiny.tracing(Recording.Stream.IN_MEMORY).portraying()
                : scrutiny;
    }

    /** Stores the workload and its checks in the history, so that it can be checked again without the scenario. */
    void recordProvenance() {
        WorkloadSpec workload = scenario.workload();
        Map<String, String> chosen = workload.options().texts();
        workload.provider().options().forEach(option -> chosen.remove(option.name(), option.initial()));
        List<String> checks = scenario.checks().stream()
                .filter(Check.OnHistory.class::isInstance)
                .map(Check::name)
                .toList();
        simulation.history().setProvenance(new Provenance(workload.provider().name(), chosen, checks));
    }

    void addInvariants() {
        for (Check check : scenario.checks()) {
            if (check instanceof Check.OnNodes onNodes) {
                Invariant invariant = onNodes.make().get();
                invariants.put(check.name(), invariant);
                simulation.watch(invariant);
            } else if (check instanceof Check.OnHistory onHistory) {
                HistoryWatch watch = onHistory.make().get().watch();
                if (watch != null) {
                    simulation.watch(watch);
                }
            }
        }
    }

    void addServers() {
        scenario.system().nodes().forEach(server -> simulation.announce(server.name(), server.zone()));
        cluster.services().keySet().forEach(service -> simulation.announce(service, null));
        boolean hasOwnServers = scenario.system().nodes().stream()
                .limit(scenario.system().serverCount())
                .anyMatch(server -> server.command() == null);
        for (SystemSpec.Node server : scenario.system().nodes()) {
            NodeId node = addServer(server.name(), server.zone(), server.cores());
            faults.server(node);
            if (hasOwnServers && server.command() != null) {
                faults.companion(node);
            }
        }
        scenario.system().resource().ifPresent(faults::resource);
        List<String> fallible = scenario.system()
                .provider()
                .fallibleServices(
                        scenario.system().nodes().size(), scenario.system().options());
        cluster.services().forEach((name, process) -> {
            NodeId service = add(name, process, null);
            if (fallible.contains(name)) {
                faults.fallibleService(service);
                includeInNemesis(service);
            } else {
                faults.service(service);
            }
        });
    }

    void addClients() {
        Workload workload = scenario.workload().workload(scenario.duration());
        Clients asking = Clients.add(
                simulation,
                cluster,
                workload,
                scenario.workload().load(),
                scenario.workload().timeout(),
                scenario.workload().driver(),
                scenario.workload().only(),
                scenario.workload().planned(),
                new ClientArrival());
        clients = asking::ids;
        workStarts = asking.workStarts();
        isLongPoll = workload::isLongPoll;
        NavigableSet<Long> bounds = new TreeSet<>(List.of(scenario.warmUp()));
        scenario.thresholds()
                .forEach(threshold -> bounds.addAll(
                        List.of(threshold.part().from(), threshold.part().until())));
        ledger = () -> asking.ledger(workload, scenario.workload().mix(), bounds);
        retries = asking.retries();
        asking.onSend(reports::requestSent);
        witness = options.blind() ? Witness.NONE : asking.witness();
        asking.ids().forEach(faults::client);
        asking.ids().forEach(this::includeInNemesis);
    }

    private void includeInNemesis(NodeId node) {
        if (!hasEarlierDefaults && cluster.takesPart(node)) {
            faults.participant(node);
        }
    }

    NodeId addServer(String name, @Nullable String zone) {
        return addServer(name, zone, 0);
    }

    /** Adds a server with a number of cores of its own, or with that of all servers if it is 0. */
    private NodeId addServer(String name, @Nullable String zone, int cores) {
        NodeId server = add(name, cluster::server, zone);
        scenario.cpu().ifPresent(cpu -> simulation.setCpu(server, cores == 0 ? cpu : cpu.withCores(cores)));
        return server;
    }

    private final class ClientArrival implements Clients.Arrival {
        @Override
        public NodeId add(String name, ProcessFactory client) {
            int number = Integer.parseInt(name.substring(1)) - 1;
            return RunSetup.this.add(name, client, scenario.workload().zones().zoneOf(number));
        }

        @Override
        public NodeId addStandIn(String name, ProcessFactory client, NodeId initial) {
            faults.standIn(name, initial);
            return RunSetup.this.add(name, client, simulation.zone(initial));
        }
    }

    private NodeId add(String name, ProcessFactory process, @Nullable String zone) {
        return simulation.add(name, process, skew(name), drift(name), zone);
    }

    private void observe() {
        simulation.observe(cluster.observer());
        if (options.reports() || !notes.isEmpty()) {
            simulation.observe(notes);
        }
        if (options.reports()) {
            simulation.observe(cluster.recorder());
            simulation.observe(reports);
        }
        Observer other = options.observer();
        if (other != null) {
            simulation.observe(other);
        }
    }

    /** Records the output of programs from now on. */
    void keepLog() {
        keepsLog = true;
        simulation.observe(log);
    }

    List<NodeLog.Line> mergedLog(RunResult result) {
        return keepsLog ? log.merged(faults.executed(), simulation.exits(), result) : List.of();
    }

    private long skew(String node) {
        return between(-scenario.clock().skew(), scenario.clock().skew(), "skew " + node);
    }

    private long drift(String node) {
        return between(-scenario.clock().driftPpm(), scenario.clock().driftPpm(), "drift " + node);
    }

    private long between(long min, long max, String stream) {
        return min == max ? min : min + new RandomStream(seed.key(stream)).below(max - min + 1);
    }

    /** Plays the run, and ends its processes even if one of them throws. */
    RunEnd play(RunKind kind) {
        try {
            RunEnd end = kind.play();
            simulation.end();
            return end;
        } catch (SimulationException thrown) {
            endAfter(thrown);
            if (thrown.getCause() instanceof SetupException setup && setup.isUnsupported()) {
                throw setup;
            }
            if (thrown.getCause() instanceof ProgramStoppedException
                    && options.progress().isCancelled()) {
                return RunEnd.INTERRUPTED;
            }
            broken = thrown;
            return RunEnd.STOPPED;
        }
    }

    RunEnd runForDuration() {
        Reseeding reseeding = options.reseeding();
        if (reseeding != null) {
            simulation.runToEvent(reseeding.afterEvent(), scenario.duration());
            Trace trace = simulation.trace();
            tracedBeforeReseeding = trace == null ? 0 : trace.last();
            simulation.reseed(reseeding.seed());
        }
        RunEnd end = simulation.runUntil(scenario.duration(), this::shouldContinue);
        // The final checks of an interrupted run may find a violation, which does not make the run complete.
        return isCancelled ? RunEnd.INTERRUPTED : end;
    }

    /** Lets all processes release what they hold outside the simulation. What they throw now follows from the first failure. */
    private void endAfter(SimulationException thrown) {
        try {
            simulation.end();
        } catch (SimulationException another) {
            thrown.addSuppressed(another);
        }
    }

    boolean shouldContinue() {
        options.progress().report(Math.min(simulation.now(), scenario.duration()), scenario.duration());
        isCancelled = options.progress().isCancelled();
        return !isCancelled && simulation.digest().events() < options.maxEvents();
    }

    /** Returns the last traced event before the run was reseeded; 0 if it was not reseeded or not traced. */
    long tracedBeforeReseeding() {
        return tracedBeforeReseeding;
    }

    /** Returns the exception that ended the run; null if there was none. */
    @Nullable
    SimulationException broken() {
        return broken;
    }

    Simulation simulation() {
        return simulation;
    }

    Cluster cluster() {
        return cluster;
    }

    /** Returns the system's explanation of outages; where it has none, processes that ended themselves. */
    StallReason stallReason() {
        StallReason system = cluster.stallReason();
        StallReason exits = new ExitReasons(simulation.exits());
        return (from, to) -> {
            String reason = system.between(from, to);
            return reason == null ? exits.between(from, to) : reason;
        };
    }

    /** Returns the invariant of that name. */
    Invariant invariant(String check) {
        return Objects.requireNonNull(invariants.get(check), check);
    }

    FaultInjector faults() {
        return faults;
    }

    List<NodeId> clients() {
        return clients.get();
    }

    /** Returns the parts of a successful operation's latency by its index; they are recorded only for a run with reports. */
    IntFunction<long @Nullable []> latencyParts() {
        return latencyParts;
    }

    /** Collects the requests of the finished run, measured from the end of the warm-up. Call this once. */
    RequestMetrics requests(boolean isScheduledJob) {
        long end = simulation.now();
        RequestLedger all = ledger == null
                ? RequestLedger.of(HistoryRequests.of(simulation.history().operations(), end), end)
                : ledger.get();
        RequestLedger measured = all.between(origin + scenario.warmUp(), end);
        WaitingRequests waiting = waiting();
        RequestLedger counted = isScheduledJob ? JobSkips.asSuccesses(measured, waiting) : measured;
        return new RequestMetrics(counted, simulation.history(), waiting, isScheduledJob);
    }

    /** Returns the operations that were due after the warm-up. */
    List<Operation> measuredOperations() {
        return simulation.history().operations().stream()
                .filter(operation -> operation.intendedAt() >= scenario.warmUp())
                .toList();
    }

    WaitingRequests waiting() {
        return new WaitingRequests(this, workStarts, isLongPoll);
    }

    RetryLog retries() {
        return retries;
    }

    /** Returns the linearization points that the system reports; empty if checks may not use them. */
    Witness witness() {
        return witness;
    }

    NoteCounter notes() {
        return notes;
    }

    ReportKeeper reports() {
        return reports;
    }
}
