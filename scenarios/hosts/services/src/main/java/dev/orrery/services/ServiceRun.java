package dev.orrery.services;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.CrashRule;
import dev.orrery.scenarios.run.play.RunKind;
import dev.orrery.scenarios.run.play.RunSetup;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.ClockFault;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.history.UrlSecrets;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.service.Service;
import dev.orrery.sim.service.ServiceHost;
import dev.orrery.sim.time.Durations;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The phases of a run with services: start them, run the test during the faults, heal, wait for the recovery, and verify. Times are in nanoseconds. */
final class ServiceRun implements RunKind, Observer {
    /** The interval at which the run looks at its programs. */
    private static final long POLL_NANOS = 100_000_000;

    /** The time without an exit after which a service has recovered. */
    private static final long WATCH_NANOS = 12_000_000_000L;

    private final Scenario scenario;
    private final ServiceSystem system;
    private final ServiceCluster cluster;
    private final RunSetup setup;
    private final Simulation simulation;
    private final FaultInjector faults;
    private final CrashRule rule;
    private final OutputQuotes quotes;
    private final long timeout;
    private final @Nullable TestHistory history;
    private final Map<NodeId, Service> services = new LinkedHashMap<>();
    private final Map<NodeId, String> roles = new TreeMap<>();
    private @Nullable NodeId test;
    private String command = "";
    private int judgedExits;
    private boolean isInterrupted;

    /** The time by which the healed clocks are ahead. */
    private long clockLead;

    private long measuredUntil;
    private long verifyAt = Long.MAX_VALUE;
    private ServiceCourse.@Nullable Failure failure;
    private long readyAt = -1;
    private long ranUntil = -1;
    private boolean hasTestPassed;
    private boolean isComplete;
    private List<ProcessExit> lateExits = List.of();
    private final Set<String> takenRoles = new TreeSet<>();

    ServiceRun(RunSetup setup, ServiceCluster cluster) {
        scenario = setup.scenario();
        this.cluster = cluster;
        this.setup = setup;
        system = ServiceSystem.of(scenario);
        simulation = setup.simulation();
        faults = setup.faults();
        rule = new CrashRule(simulation, faults);
        quotes = new OutputQuotes(setup.log());
        timeout = system.test().timeout();
        history = system.test().history() == null ? null : new TestHistory(system, simulation, setup.log(), cluster);
        simulation.hideSecrets(text -> UrlSecrets.hide(cluster.secrets().hide(text)));
    }

    @Override
    public List<String> plannedClients() {
        return List.of(SystemSpec.TEST_NODE);
    }

    @Override
    public List<NodeId> systemNodes() {
        return simulation.nodes();
    }

    @Override
    public void role(NodeId node, String role, long at) {
        takenRoles.add(role);
        Service service = services.get(node);
        if (!role.equals(roles.put(node, role))
                && service != null
                && service.roles().containsKey(role)) {
            log(node + " becomes " + role);
        }
    }

    @Override
    public void down(NodeId node, long at) {
        roles.remove(node);
    }

    /** Runs the phases. Each returns whether the run continues. */
    @Override
    public RunEnd play() {
        simulation.observe(this);
        boolean isVerified = startServices() && runDuringFaults() && recover() && verify();
        measuredUntil = (ranUntil < 0 ? simulation.now() : ranUntil) + ServiceHost.MAX_CLOCK_OFFSET_NANOS;
        hasTestPassed |= isVerified;
        isComplete = isVerified && staysUp();
        // A command that was cut short may not have recorded writes that took effect.
        if (history != null && test != null && (isVerified || ranUntil >= 0)) {
            history.read(test, wall -> wall < verifyAt ? wall : Math.max(verifyAt, wall - clockLead));
        }
        return isInterrupted ? RunEnd.INTERRUPTED : isComplete ? RunEnd.REACHED : RunEnd.STOPPED;
    }

    @Override
    public Optional<RequestLedger> ledger() {
        return Optional.ofNullable(history)
                .filter(read -> ranUntil >= 0 || hasTestPassed)
                .map(read -> read.ledger(measuredUntil));
    }

    @Override
    public long origin() {
        return Math.max(0, readyAt);
    }

    @Override
    public Course course() {
        String unseenPaths = failure == null
                ? ""
                : cluster.boot(failure.node()).unseenPaths().get();
        List<ProcessExit> downAfterFault = simulation.exits().stream()
                .filter(exit -> exit.status() == 0
                        && simulation.hasFinished(exit.node())
                        && rule.isAffected(exit, scenario.duration()))
                .toList();
        return new ServiceCourse(
                failure,
                unseenPaths,
                readyAt,
                ranUntil,
                hasTestPassed,
                isComplete,
                lateExits,
                downAfterFault,
                takenRoles,
                history);
    }

    @Override
    public boolean hadTimeForFaults() {
        return !faults.core().isEmpty();
    }

    private boolean startServices() {
        Map<String, List<NodeId>> started = new TreeMap<>();
        for (Map.Entry<String, Service> each : system.services().entrySet()) {
            Service service = each.getValue();
            List<NodeId> needed = ServiceSystem.dependencies(service, system.services()).stream()
                    .flatMap(name -> started.getOrDefault(name, List.of()).stream())
                    .toList();
            if (!awaitReady(needed, "did not become ready")) {
                return false;
            }
            List<NodeId> nodes = service.nodes(each.getKey()).stream()
                    .map(name -> setup.addServer(name, null))
                    .toList();
            nodes.forEach(node -> faults.replica(node, each.getKey()));
            nodes.forEach(node -> services.put(node, service));
            started.put(each.getKey(), nodes);
        }
        return awaitReady(services.keySet(), "did not become ready");
    }

    private boolean runDuringFaults() {
        readyAt = simulation.now();
        log("the services are ready" + (system.test().run() == null ? "" : ", and the test starts"));
        if (system.test().run() != null) {
            start("run");
        }
        FaultPlan plan = scenario.faults();
        setup.aimFaultsAtPrograms();
        setup.startFaults(
                new FaultPlan(plan.faults(), plan.nemesis(), new Heal(scenario.duration(), Heal.ALL, timeout)));
        simulation.at(readyAt + scenario.duration(), this::completeHeal);
        return pass(scenario.duration()) && awaitTest(" after the faults");
    }

    /** Lets the clocks agree on the latest time that any of them could show, so that every expiry set during a fault is reached in time. */
    private void completeHeal() {
        if (!faults.executed().isEmpty()) {
            log("all faults are healed");
        }
        if (faults.executed().stream().anyMatch(fault -> fault.planned().fault().action() instanceof ClockFault)) {
            clockLead = services.keySet().stream()
                    .mapToLong(node -> simulation.clock(node).maxLead())
                    .reduce(0, Math::max);
            services.keySet().forEach(this::advanceClock);
        }
    }

    private void advanceClock(NodeId node) {
        long step = clockLead - simulation.clock(node).lead();
        if (step > 0) {
            simulation.jumpClock(node, step);
            log("the clock of " + node + " moves forward by " + Durations.brief(step) + ", so that the clocks agree");
        }
    }

    private boolean recover() {
        return pass(CrashRule.GRACE_NANOS) && awaitReady(services.keySet(), "did not recover");
    }

    private boolean verify() {
        if (system.test().verify() != null) {
            log("the verification starts");
            verifyAt = simulation.now();
            if (history != null && test != null) {
                history.verificationStarts(test);
            }
            start("verify");
            // A step during the run command would distort its deadlines and measurements.
            if (clockLead > 0) {
                advanceClock(Objects.requireNonNull(test));
            }
        }
        return awaitTest("");
    }

    private boolean staysUp() {
        int earlier = simulation.exits().size();
        // Services are watched until they stay up, or until a slow loop shows.
        for (int round = 0, seen = -1;
                round < CrashRule.LOOP_CRASHES && seen < simulation.exits().size();
                round++) {
            seen = simulation.exits().size();
            if (!pass(WATCH_NANOS)) {
                return false;
            }
        }
        lateExits = simulation.exits().stream().skip(earlier).toList();
        rule.loop().ifPresent(loop -> fail(StandingCheck.PROGRAMS_RUN, loop.describe(), loop.exit()));
        return awaitReady(services.keySet(), "did not recover");
    }

    private void start(String name) {
        command = name;
        if (test == null) {
            // A test that measures needs an exact clock.
            test = history == null
                    ? setup.addServer(SystemSpec.TEST_NODE, null)
                    : simulation.add(SystemSpec.TEST_NODE, cluster::server);
            if (system.test().reachesAllSides()) {
                faults.connectedTester(test);
            } else {
                faults.tester(test);
            }
        } else {
            simulation.restart(test);
        }
    }

    private boolean awaitTest(String since) {
        if (!await(timeout, () -> test == null || simulation.hasFinished(test))) {
            fail(
                    StandingCheck.TEST,
                    "the " + command + " command did not finish within " + Durations.format(timeout) + since
                            + "; if it needs more time, raise test.timeout",
                    Objects.requireNonNull(test),
                    simulation.now());
        }
        return continues();
    }

    private boolean awaitReady(Collection<NodeId> nodes, String otherwise) {
        if (!await(timeout, () -> nodes.stream().allMatch(node -> obstacle(node) == null))) {
            rule.loop().ifPresent(loop -> fail(StandingCheck.PROGRAMS_RUN, loop.describe(), loop.exit()));
            nodes.stream()
                    .filter(node -> obstacle(node) != null)
                    .findFirst()
                    .ifPresent(node -> fail(
                            StandingCheck.PROGRAMS_RUN,
                            node + " " + otherwise + " within " + Durations.format(timeout) + ": " + obstacle(node),
                            node,
                            simulation.now()));
        }
        return continues();
    }

    private @Nullable String obstacle(NodeId node) {
        Service service = Objects.requireNonNull(services.get(node));
        boolean isPeriodic =
                service.restart() == Service.Restart.ALWAYS && service.ready() == null && service.command() != null;
        if (simulation.hasFinished(node) || isPeriodic) {
            return null;
        }
        return simulation.process(node) == null
                ? "it is not running"
                : cluster.boot(node).obstacle().get();
    }

    private boolean pass(long nanos) {
        await(nanos, () -> false);
        return continues();
    }

    /** Runs until a condition holds, the time is up or the run ends, and returns whether the condition holds. */
    private boolean await(long nanos, BooleanSupplier condition) {
        long deadline = simulation.now() + nanos;
        while (continues() && simulation.now() < deadline && !condition.getAsBoolean()) {
            long next = Math.min(deadline, simulation.now() + POLL_NANOS);
            isInterrupted = simulation.runUntil(next, setup::shouldContinue) != RunEnd.REACHED;
            List<ProcessExit> exits = simulation.exits();
            exits.subList(judgedExits, exits.size()).forEach(this::judge);
            judgedExits = exits.size();
            if (history != null && test != null) {
                history.noteFirstFault(test, faults);
            }
        }
        return condition.getAsBoolean();
    }

    private boolean continues() {
        return failure == null && !isInterrupted;
    }

    private void judge(ProcessExit exit) {
        Service service = services.get(exit.node());
        if (service != null) {
            judgeService(service, exit);
        } else if (exit.status() != 0) {
            fail(StandingCheck.TEST, "the " + command + " command exited with " + CrashRule.status(exit), exit);
        } else if (command.equals("run")) {
            ranUntil = exit.at();
            faults.endTest(ranUntil, "let its run command continue until the faults have started");
            hasTestPassed = system.test().verify() == null;
        }
    }

    private void judgeService(Service service, ProcessExit exit) {
        if (exit.status() == 0) {
            // A command without 'ready' may be a client that finishes its work, but not before the test has started.
            boolean mayFinish =
                    service.isJob() || (service.command() != null && service.ready() == null && readyAt >= 0);
            if (!mayFinish && service.restart() != Service.Restart.ALWAYS) {
                fail(
                        StandingCheck.PROGRAMS_RUN,
                        exit.node()
                                + " exited with status 0, and stays down; run a server in the foreground, give a job 'ready: {exit: 0}', or set 'restart: always'",
                        exit.node(),
                        exit.at());
            }
        } else if (readyAt < 0 && !exit.isByDesign()) {
            fail(
                    StandingCheck.PROGRAMS_RUN,
                    exit.node() + " exited with " + CrashRule.status(exit) + " before the test started"
                            + quotes.lastWordsAndLines(exit),
                    exit.node(),
                    exit.at());
        } else if (service.restart() == Service.Restart.NO) {
            fail(
                    StandingCheck.PROGRAMS_RUN,
                    exit.node() + " crashed with " + CrashRule.status(exit) + ", and must not restart",
                    exit);
        } else if (rule.isUnexplained(exit)) {
            fail(StandingCheck.PROGRAMS_RUN, new CrashRule.Breach(exit, false).describe(), exit);
        }
    }

    private void fail(StandingCheck check, String message, ProcessExit exit) {
        fail(check, message + quotes.lastWords(exit), exit.node(), exit.at());
    }

    private void fail(StandingCheck check, String message, NodeId node, long at) {
        if (continues()) {
            failure = new ServiceCourse.Failure(
                    check, message + (readyAt < 0 ? quotes.refusedCalls(node) : ""), node, at);
        }
    }

    private void log(String text) {
        setup.log().add(simulation.now(), ProgramOutput.ORRERY, text);
    }
}
