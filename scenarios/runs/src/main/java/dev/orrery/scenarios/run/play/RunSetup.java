package dev.orrery.scenarios.run.play;

import dev.orrery.reports.log.Endpoints;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Secrets;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.run.observe.FieldState;
import dev.orrery.scenarios.run.observe.NoteRecorder;
import dev.orrery.scenarios.run.observe.OperationSteps;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.ReportKeeper;
import dev.orrery.scenarios.run.observe.RoleTerms;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.Scrutiny;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.history.Provenance;
import dev.orrery.sim.history.UrlSecrets;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.NativeSystem;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The fixed parts of one run: its simulation, cluster, fault injector and observers. A {@link RunKind} starts the nodes. */
public final class RunSetup {
    private final Scenario scenario;
    private final Seed seed;
    private final RunOptions options;
    private final Simulation simulation;
    private final Cluster cluster;
    private final NoteRecorder notes;
    private final ReportKeeper reports = new ReportKeeper();
    private final RoleTerms terms = new RoleTerms();
    private final FaultInjector faults;
    private final ProgramOutput log = new ProgramOutput();
    private final OperationSteps operationSteps;

    /** The passwords of real servers; null for any other system. */
    private final @Nullable Secrets passwords;

    /** Creates a simulation without nodes. */
    RunSetup(Scenario scenario, Seed seed, RunOptions options) {
        this.scenario = scenario;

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
        if (options.reports()) {
            simulation.splitLatencies();
        }
        passwords = scenario.system().provider() instanceof NativeSystem
                ? scenario.system().passwords()
                : null;
        UnaryOperator<String> urls = urlFilter();
        Secrets hidden = passwords;
        simulation.hideSecrets(hidden == null ? urls : text -> urls.apply(hidden.hide(text)));
        cluster = scenario.system().cluster();
        notes = new NoteRecorder(scenario.goals(), scenario.thresholds());
        observe();
        faults = new FaultInjector(FaultPlan.NONE, simulation, this::addServer);
        faults.electorates(hooks()::electorates);
        faults.dependsOn(hooks()::dependsOn);
    }

    /** Returns the filter for the secrets in this run's keys and messages. */
    UnaryOperator<String> urlFilter() {
        if (scenario.workload().replaysKeys()) {
            return Endpoints::hideValue;
        }
        return scenario.workload().hooks().usesKeyNames() ? UrlSecrets::hideValue : UrlSecrets::hide;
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
        Scrutiny scrutiny = options.keepGoing() ? Scrutiny.DEFAULT.continueAfterViolation() : Scrutiny.DEFAULT;
        scrutiny = options.paranoid() ? scrutiny.detectMutation() : scrutiny;
        if (options.recording() instanceof Recording.Last last) {
            return (last.steps() ? scrutiny.recordState() : scrutiny).tracing(last.events());
        }
        return options.recording() instanceof Recording.Stream
                ? scrutiny.tracing(Recording.Stream.IN_MEMORY).recordState()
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

    /** Lets a nemesis choose faults that suit arbitrary programs. Call this before {@link #startFaults}. */
    public void aimFaultsAtPrograms() {
        if (scenario.defaults().fitsFaultsToRun()) {
            faults.hostsPrograms();
            if (scenario.defaults().aimsFaults()) {
                faults.aimAtPrograms();
            }
        }
    }

    /** Starts faults whose times count from now. */
    public void startFaults(FaultPlan plan) {
        if (!scenario.defaults().keepsDowntimes()) {
            faults.shortenCrashes();
        }
        if (!scenario.defaults().fitsFaultsToRun()) {
            faults.start(plan);
            return;
        }

        if (scenario.defaults().aimsFaults() && scenario.system().hasErrorResponses()) {
            faults.hasErrorResponses();
        }
        if (scenario.defaults().plansFaultInEachSeed()) {
            faults.planFaultWithin(scenario.duration());
        }
        // A correct system would miss a check's deadline during a long fault.
        faults.start(
                plan,
                plan.nemesis() == null || scenario.checks().stream().anyMatch(Deadlines::hasDeadline)
                        ? 0
                        : scenario.duration());
    }

    /** Returns whether random network faults include a node that is not a server. */
    boolean takesPart(NodeId node) {
        return scenario.defaults().partitionsParticipants() && cluster.takesPart(node);
    }

    /** Returns each client's place in the order of requests; empty if the clients take turns by their numbers. */
    int[] clientPositions() {
        return scenario.defaults().interleavesZones()
                ? scenario.workload().zones().interleaved()
                : new int[0];
    }

    public NodeId addServer(String name, @Nullable String zone) {
        return addServer(name, zone, 0);
    }

    /** Adds a server with a number of cores; 0 stands for the scenario's default. */
    NodeId addServer(String name, @Nullable String zone, int cores) {
        NodeId server = add(name, cluster::server, zone);
        scenario.cpu().ifPresent(cpu -> simulation.setCpu(server, cores == 0 ? cpu : cpu.withCores(cores)));
        return server;
    }

    /** Adds a node with a random clock error. */
    NodeId add(String name, ProcessFactory process, @Nullable String zone) {
        return simulation.add(
                name, passwords == null ? process : filtered(process, passwords), skew(name), drift(name), zone);
    }

    private static ProcessFactory filtered(ProcessFactory factory, Secrets secrets) {
        return host -> {
            Process process = factory.create(host);
            if (process instanceof NativeSystem.Program program) {
                program.filterOutput(line -> UrlSecrets.hide(secrets.hide(line)));
            }
            return process;
        };
    }

    private void observe() {
        simulation.observe(cluster.observer());
        simulation.observe(terms);
        if (options.reports() || !notes.isEmpty()) {
            simulation.observe(notes);
        } else {
            simulation.observe(Observer.all(notes.leaders(), notes.holders()));
        }
        if (options.reports()) {
            simulation.observe(hooks().recorder());
            simulation.observe(reports);
        }
        Observer other = options.observer();
        if (other != null) {
            simulation.observe(other);
        }
        // The verdict of a system's own test quotes the output of the programs.
        if (!scenario.system().hasBuiltInClients()
                || (options.reports() && scenario.system().isNative())) {
            simulation.observe(log);
        }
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

    public boolean shouldContinue() {
        options.progress().report(Math.min(simulation.now(), scenario.duration()), scenario.duration());
        return !options.progress().isCancelled() && simulation.digest().events() < options.maxEvents();
    }

    public Scenario scenario() {
        return scenario;
    }

    Seed seed() {
        return seed;
    }

    RunOptions options() {
        return options;
    }

    public ProgramOutput log() {
        return log;
    }

    OperationSteps operationSteps() {
        return operationSteps;
    }

    public Simulation simulation() {
        return simulation;
    }

    Cluster cluster() {
        return cluster;
    }

    ClusterHooks hooks() {
        return ClusterHooks.of(cluster);
    }

    RoleTerms terms() {
        return terms;
    }

    public FaultInjector faults() {
        return faults;
    }

    NoteRecorder notes() {
        return notes;
    }

    ReportKeeper reports() {
        return reports;
    }
}
