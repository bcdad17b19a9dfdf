package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.Progress;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.network.LinkSet;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Binary;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The run that a {@link Script} drives, with a log of what its nodes print and what the script does. All times are in nanoseconds. */
public final class Stage {

    /** Unwinds a script whose run is over. It is an error, so that the script's handlers for exceptions do not catch it. */
    private static final class Over extends Error {
        private static final long serialVersionUID = 1;

        Over() {
            super("the simulation is over");
        }
    }

    private final Simulation simulation;
    private final FaultInjector faults;
    private final Progress progress;
    private final ProgramOutput log = new ProgramOutput();
    private final List<String> optional = new ArrayList<>();
    private final Set<Binary> binaries = new LinkedHashSet<>();
    private final List<Runnable> finalChecks = new ArrayList<>();
    private Predicate<String> isWanted = id -> true;
    private final List<String> written = new ArrayList<>();
    private int injected;
    private boolean asksForRandomFaults;
    private @Nullable RunEnd end;
    private @Nullable SimulationException broken;
    private @Nullable Throwable thrown;

    Stage(RunSetup setup) {
        simulation = setup.simulation();
        faults = setup.faults();
        progress = setup.options().progress();
        simulation.observe(log);
    }

    /**
     * Runs a script.
     *
     * @throws SimulationException if a node failed
     */
    RunEnd play(Script script) {
        try {
            script.run(this);
            finalChecks.forEach(Runnable::run);
            new CrashRule(simulation, faults).breach().ifPresent(breach -> {
                throw new AssertionError(breach.describeWithOutput());
            });
        } catch (Throwable own) {
            // After the end of the run, a failure only follows from that end.
            thrown = end == null ? own : null;
        }
        if (end == null) {
            end = thrown == null ? RunEnd.REACHED : RunEnd.STOPPED;
        }
        if (broken != null) {
            thrown = Objects.requireNonNullElse(broken.getCause(), broken);
        }
        failureText().lines().forEach(line -> log(ProgramOutput.FAILED, line));
        if (broken != null) {
            throw broken;
        }
        return end;
    }

    /** Returns what the script or a node has thrown; null if neither has failed. */
    public @Nullable Throwable thrown() {
        return thrown;
    }

    /** Describes the failure of the script or a node; empty if there was none. */
    public String failureText() {
        if (thrown == null) {
            return "";
        } else if (thrown instanceof AssertionError && thrown.getMessage() != null) {
            return thrown.getMessage();
        } else if (broken == null) {
            return thrown.toString();
        }
        // The timers of a program are its threads, which the message of the exception already identifies.
        return broken.getCause() == null
                ? broken.what()
                : (broken.thrower() == null ? broken.what() : broken.thrower() + " failed") + ": "
                        + Objects.requireNonNullElse(thrown.getMessage(), thrown);
    }

    Course.OfScript course() {
        return new Course.OfScript(thrown == null ? null : failureText(), asksForRandomFaults, List.copyOf(written));
    }

    /** Returns the simulation. Change it only within {@link #act}. */
    public Simulation simulation() {
        return simulation;
    }

    /** Returns whether the script ran to its end. */
    boolean isComplete() {
        return end == RunEnd.REACHED;
    }

    /** Returns whether the run is over. */
    public boolean isOver() {
        return end != null;
    }

    /** Runs an action on the simulation. If a node fails meanwhile, or the run is over, this unwinds the script. */
    public void act(Runnable action) {
        if (end == null) {
            try {
                action.run();
            } catch (SimulationException failure) {
                broken = failure;
                end = RunEnd.STOPPED;
            }
        }
        if (end != null) {
            throw new Over();
        }
    }

    /** Adds a check that runs after the script has returned, and fails the run by throwing. */
    public void atEnd(Runnable check) {
        finalChecks.add(check);
    }

    /** Returns the native programs that the script has started. The script adds to this set, and the result lists it. */
    public Set<Binary> binaries() {
        return binaries;
    }

    /** Adds a node and boots it. */
    public NodeId add(String name, ProcessFactory process) {
        act(() -> faults.server(simulation.add(name, process)));
        return simulation.nodes().get(simulation.nodes().size() - 1);
    }

    /** Starts a fault as {@link FaultInjector#inject} does, logs it, and returns the action that ends it. */
    public Runnable inject(Fault fault, List<List<NodeId>> sides, @Nullable LinkSet links, String what, String ending) {
        Runnable[] undo = new Runnable[1];
        act(() -> {
            log(ProgramOutput.FAULT, what);
            undo[0] = faults.inject(fault, sides, links, what);
            written.add("f" + ++injected);
        });
        return () -> act(() -> {
            log(ProgramOutput.FAULT, ending);
            undo[0].run();
        });
    }

    /**
     * Runs events until a time, or until a condition holds.
     *
     * @param condition checked after each event; it must not change the simulation
     * @return whether the condition holds
     */
    public boolean runUntil(long time, BooleanSupplier condition) {
        act(() -> {
            // Without an action at that time, the clock would jump to it even if the condition held earlier.
            simulation.at(Math.max(time, simulation.now()), () -> {});
            RunEnd reached = RunEnd.INTERRUPTED;
            while (reached == RunEnd.INTERRUPTED && !condition.getAsBoolean()) {
                progress.report(simulation.now(), time);
                if (progress.isCancelled()) {
                    end = RunEnd.INTERRUPTED;
                    return;
                }
                reached = simulation.runToEvent(simulation.digest().events() + 1, time);
            }
        });
        return condition.getAsBoolean();
    }

    /** Adds a line to the merged log. This does not change the run. */
    public void log(String source, String text) {
        log.add(simulation.now(), source, text);
    }

    /** Returns the merged log, which grows during the run. */
    public List<ProgramOutput.Entry> log() {
        return log.lines();
    }

    /** Records that the script asks for random faults. The run then passes only if one of them takes place. */
    public void askForRandomFaults() {
        asksForRandomFaults = true;
    }

    /** Runs the action that injects a random fault, unless the run is being shrunk and omits that fault. */
    public void injectRandom(String faultId, Runnable injection) {
        if (isWanted.test(faultId)) {
            optional.add(faultId);
            int before = written.size();
            injection.run();
            written.subList(before, written.size()).clear();
        }
    }

    /** Restricts the random faults of this run. */
    public void admitOnly(Predicate<String> faultIds) {
        isWanted = faultIds;
    }

    /** Returns the random faults that were admitted so far. */
    public List<String> admitted() {
        return List.copyOf(optional);
    }
}
