package dev.orrery.junit;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.run.play.Script;
import dev.orrery.scenarios.run.play.Stage;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SetupException;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.Durations;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** A run that a test drives step by step. Its scenario has only a network, and each run of the scenario calls the test again. */
public final class ScriptedTrial {
    private static final String SYSTEM = "test";

    private final String name;
    private final Seed seed;
    private final Script script;
    private final Subject subject;
    private @Nullable Stage stage;

    ScriptedTrial(String name, Seed seed, Script script) {
        this.name = name;
        this.seed = seed;
        this.script = script;
        TrialScenario keys = new TrialScenario(name);
        keys.set("system.name", SYSTEM);
        keys.set("nemesis", "off");
        Scenario read = keys.read(Catalog.onClassPath().with(new Provider()));
        subject = Subject.of(
                read.withSeed(seed)
                        .withSystem(read.system().withNodes(List.of()))
                        .withCriteria(List.of(), List.of(), List.of()),
                "# The test's code starts the nodes and injects the faults.\nname: " + name + "\nseed: " + seed.brief()
                        + "\n");
    }

    /**
     * Runs a script outside of a {@link SimulationTest}.
     *
     * @throws AssertionError if the script or a node fails, or if its faults did not take place
     */
    public static FinishedRun run(Seed seed, Script script) {
        ScriptedTrial trial = new ScriptedTrial(SYSTEM, seed, script);
        FinishedRun run = trial.run(RunOptions.DEFAULT);
        trial.requirePassed(run);
        if (run.isUntested()) {
            throw FailureText.error(run);
        }
        return run;
    }

    /** Returns a copy that injects only some of the random faults. */
    ScriptedTrial only(Predicate<String> faultIds) {
        return new ScriptedTrial(name + "-shrunk", seed, each -> {
            each.admitOnly(faultIds);
            script.run(each);
        });
    }

    Subject subject() {
        return subject;
    }

    FinishedRun run(RunOptions options) {
        return Runs.run(subject, seed, options);
    }

    /** Returns the stage of the latest run. */
    Stage stage() {
        return Objects.requireNonNull(stage);
    }

    /** Throws if the latest run failed. The error has the stack of the failure, whether that was in the test or in a node. */
    void requirePassed(FinishedRun run) {
        Throwable thrown = stage().thrown();
        boolean hasNodes = !run.result().system().nodes().isEmpty();
        if (thrown == null) {
            if (hasNodes
                    && run.result().outcome().expected()
                    && run.result().extent().virtualNanos() == 0) {
                throw new BrokenRuleError(
                        "the test ended before its nodes could run: let virtual time pass, for example with sim.sleep");
            }
            return;
        }
        if (thrown instanceof SetupException setup) {
            throw forTest(setup);
        }
        if (thrown instanceof RuntimeException invalid && (!hasNodes || thrown instanceof TestAbortedException)) {
            throw invalid;
        }
        String when = "at " + Durations.brief(run.result().extent().virtualNanos()) + ", ";
        boolean isPlain = thrown.getClass() == AssertionError.class;
        AssertionError error = new AssertionError(when + stage().failureText(), isPlain ? thrown.getCause() : thrown);
        error.setStackTrace(userFrames(thrown));
        throw error;
    }

    /** Returns an exception that skips the test if this machine cannot run native programs, and fails it otherwise. */
    static RuntimeException forTest(SetupException setup) {
        return setup.isUnsupported() ? new TestAbortedException(setup.getMessage()) : setup;
    }

    /** Returns the lines of the test and of its programs that led to a failure. */
    static StackTraceElement[] userFrames(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().equals(TestMethod.class.getName()))
                .filter(frame -> SimulationThread.isOfUser(frame)
                        && !frame.getClassName().startsWith("org.junit."))
                .toArray(StackTraceElement[]::new);
    }

    /** The system whose only cluster is the script. */
    private final class Provider implements SystemProvider, SystemHooks, Cluster, ClusterHooks, Script {
        @Override
        public String name() {
            return SYSTEM;
        }

        @Override
        public String description() {
            return "The nodes that the test starts.";
        }

        /** Returns the operations of the default workload, which a scenario must have although a script does not use it. */
        @Override
        public List<String> operations() {
            return List.of("read", "write");
        }

        @Override
        public Cluster cluster(List<NodeId> servers, Options options) {
            return this;
        }

        @Override
        public Process server(Host host) {
            throw new IllegalStateException("the script starts its own nodes");
        }

        @Override
        public Client client(Host host) {
            throw new IllegalStateException("a script has no clients");
        }

        @Override
        public List<Binary> binaries() {
            return List.copyOf(stage().binaries());
        }

        @Override
        public void run(Stage given) throws Throwable {
            stage = given;
            script.run(given);
        }
    }
}
