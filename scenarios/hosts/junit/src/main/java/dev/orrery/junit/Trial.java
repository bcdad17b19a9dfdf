package dev.orrery.junit;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.run.play.Script;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.ClientSupplier;
import dev.orrery.sim.system.ServerSupplier;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A builder for one simulation run with one seed. Use it to specify the servers, clients, workload and faults, and then call
 * {@link #run(Duration)}:
 *
 * <pre>{@code
 * trial.servers(3, Store::new).clients(4, StoreClient::new)
 *      .workload("register").mix("read", 50, "write", 50)
 *      .faults(Nemesis.Profile.NETWORK).run(Duration.ofSeconds(20));
 * }</pre>
 *
 * <p>Only the servers and clients are required. A protocol without clients needs an {@linkplain #invariant invariant} instead. The other settings have defaults that are chosen to find bugs: clients read and write
 * registers, messages are reordered, and faults of all kinds occur until the heal. The workload's checks must pass.
 *
 * <p>A trial is a scenario. You can set any scenario key with {@link #set}, set several keys with {@link #yaml}, and export the whole
 * scenario with {@link #toYaml}.
 */
@API(status = STABLE, since = "0.2.0")
public final class Trial {

    /** A factory that creates a server's process each time the server boots. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.2.0")
    public interface ServerFactory extends ServerSupplier {
        /**
         * Creates a process.
         *
         * @param servers all initial servers, including this one
         */
        @Override
        Process create(Host host, List<NodeId> servers);
    }

    /** A factory that creates a client library each time a client boots. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.2.0")
    public interface ClientFactory extends ClientSupplier {
        /**
         * Creates a client library.
         *
         * @param servers all initial servers
         */
        @Override
        Client create(Host host, List<NodeId> servers);
    }

    /**
     * A run of this trial, with what is needed to repeat it.
     *
     * @param script null unless the test drove the run step by step
     */
    record Played(
            Subject subject, FinishedRun run, @Nullable ScriptedTrial script) {}

    private final String name;
    final Set<String> mayNeverSucceed = new TreeSet<>();
    private final Seed seed;
    private final RunOptions options;
    private final TrialScenario scenario;
    private final TrialSystem.Builder system;
    private final List<UnaryOperator<Scenario>> edits = new ArrayList<>();
    private final List<Played> played = new ArrayList<>();
    private boolean withoutClients;
    private Catalog catalog = Catalog.onClassPath();

    /** The error of a run that showed nothing, which the other seeds of a hunt or of an expected failure can make up for. */
    @Nullable
    AssertionError idleError;

    Trial(String name, String system, Seed seed, RunOptions options) {
        this.name = name;
        this.seed = seed;
        this.options = options;
        this.scenario = new TrialScenario(name);
        this.system = new TrialSystem.Builder(system);
    }

    /**
     * Creates a trial outside of a {@link SimulationTest}.
     *
     * @param name the scenario name, in lower case with hyphens
     */
    public static Trial of(String name, Seed seed) {
        return new Trial(name, name, seed, RunOptions.DEFAULT);
    }

    /** Returns the seed of this run. */
    public Seed seed() {
        return seed;
    }

    /** Sets the servers, which are named {@code n1}, {@code n2} and so on. */
    public Trial servers(int count, ServerFactory factory) {
        system.servers = factory;
        return setCount("system.nodes", count);
    }

    /** Sets the servers to an object that creates them, such as a {@code Program}. */
    public Trial servers(int count, ServerSupplier program) {
        return servers(count, (ServerFactory) program::create);
    }

    /** Sets the servers, using a factory that does not need the list of servers. */
    public Trial servers(int count, ProcessFactory factory) {
        return servers(count, (host, servers) -> factory.create(host));
    }

    /**
     * Adds a named server, such as a service or the database that the service uses.
     *
     * @param name the server's host name, such as {@code shop}
     */
    public Trial program(String name, ServerFactory factory) {
        system.programs.put(name, factory);
        system.servers = (host, servers) ->
                Objects.requireNonNull(system.programs.get(host.self().name())).create(host, servers);
        return scenario.isComplete()
                ? this
                : set("system.nodes", system.programs.keySet().toString());
    }

    /** Adds a named server that an object creates, such as a {@code Program}. */
    public Trial program(String name, ServerSupplier program) {
        return program(name, (ServerFactory) program::create);
    }

    /** Sets the clients to an object that creates them, such as the result of {@code Program.client}. */
    public Trial clients(int count, ClientSupplier program) {
        return clients(count, (ClientFactory) program::create);
    }

    /** Sets the clients, which are named {@code c1}, {@code c2} and so on. */
    public Trial clients(int count, ClientFactory factory) {
        system.clients = factory;
        return setCount("workload.clients", count);
    }

    /** Sets a number of nodes, unless a file gives it. */
    private Trial setCount(String key, int count) {
        return scenario.isComplete() ? this : set(key, Integer.toString(count));
    }

    /** Selects a system on the class path, such as {@code raft-kv}, instead of setting servers and clients. */
    public Trial system(String name) {
        return set("system.name", name);
    }

    /** Sets the system under test from a provider, instead of setting servers and clients. */
    public Trial system(SystemProvider provider) {
        catalog = catalog.with(provider);
        return system(provider.name());
    }

    /** Declares the roles that the servers report, so that faults can target them. */
    public Trial roles(String... roles) {
        system.roles = List.of(roles);
        return this;
    }

    /**
     * Declares an event that the servers report, so that faults, goals and thresholds can refer to it.
     *
     * @param field the name of the event's numeric field, such as {@code term}; empty if it has none
     */
    public Trial event(String event, String field) {
        system.events.add(new SystemProvider.EventType(event, field, "Reported by the servers."));
        return this;
    }

    /** Selects a workload on the class path. The default is {@code register}. */
    public Trial workload(String workload) {
        return set("workload.name", workload);
    }

    /** Sets the workload from a provider. */
    public Trial workload(WorkloadProvider provider) {
        catalog = catalog.with(provider);
        return workload(provider.name());
    }

    /**
     * Sets a custom workload, whose history must be linearizable with respect to a model.
     *
     * <pre>{@code
     * trial.workload((client, ordinal, random) -> new Invocation("increment", "visits", null), new CounterModel())
     * }</pre>
     *
     * @param workload generates the clients' operations; use a separate instance for each run unless it is stateless
     * @param model defines which results are correct
     */
    public Trial workload(Workload workload, Model<?> model) {
        return workload(() -> workload, model);
    }

    /** Sets a stateful custom workload from a factory. Otherwise this is the same as {@link #workload(Workload, Model)}. */
    public Trial workload(Supplier<? extends Workload> factory, Model<?> model) {
        return workload(new TrialWorkload(
                config -> factory.get(),
                List.of(new Check.OnHistory(
                        "linearizable",
                        "A single order of all operations explains every response.",
                        () -> new LinearizabilityCheck(model, TrialWorkload.MAX_STEPS)))));
    }

    /**
     * Sets a workload that checks exactly-once processing. Clients {@code add} distinct numbers, such as order IDs, and {@code read} lists
     * of them. At the end, each number must appear exactly once in every list. If its {@code add} got no response, the number may instead
     * be absent from all lists.
     *
     * @param lists the keys to read, such as {@code orders} and {@code payments}; each read returns a list
     */
    public Trial exactlyOnce(String... lists) {
        return workload(ExactlyOnce.workload(List.of(lists)));
    }

    /**
     * Sets a workload that checks that replicas converge. Clients {@code add} distinct numbers until the faults end. After a minute without
     * faults or load, they {@code read} each replica repeatedly during the last five seconds. All reads must return the same result. The
     * run lasts 85 s, unless you pass another duration to {@link #run(Duration)}.
     *
     * @param copies the keys to read, one per replica, such as {@code shop} and {@code search-index}
     */
    public Trial quietAndEqual(String... copies) {
        if (copies.length == 0) {
            throw new IllegalArgumentException("quietAndEqual has no replica to read: specify the replicas, such as"
                    + " quietAndEqual(\"n1\", \"n2\")");
        }
        workload(QuietAndEqual.workload(Stream.of(copies).distinct().toList()))
                .edit(read -> QuietAndEqual.healed(read, scenario::report));
        return scenario.isComplete() ? this : set("duration", "85s");
    }

    /** Sets the only operation that clients invoke. */
    public Trial mix(String operation, int weight) {
        return mix(Map.of(operation, weight));
    }

    /** Sets the operations that clients invoke, and their relative weights. */
    public Trial mix(String one, int weight, String other, int otherWeight) {
        Map<String, Integer> weights = new LinkedHashMap<>();
        weights.put(one, weight);
        weights.put(other, otherWeight);
        return mix(weights);
    }

    /** Sets the operations that clients invoke, and their relative weights. */
    public Trial mix(String one, int weight, String second, int secondWeight, String third, int thirdWeight) {
        Map<String, Integer> weights = new LinkedHashMap<>();
        weights.put(one, weight);
        weights.put(second, secondWeight);
        weights.put(third, thirdWeight);
        return mix(weights);
    }

    /** Sets the operations that clients invoke, and their relative weights. */
    public Trial mix(Map<String, Integer> weights) {
        List<String> parts = new ArrayList<>();
        weights.forEach((operation, weight) -> parts.add(operation + ": " + weight));
        return set("workload.mix", "{" + String.join(", ", parts) + "}");
    }

    /** Sets the total rate of all clients, in operations per second. The default is 100. */
    public Trial rate(int perSecond) {
        return set("workload.rate", perSecond + "/s");
    }

    /** Sets the range from which each message's latency is chosen at random. By default, most messages take 1 to 10 ms. */
    public Trial latency(Duration min, Duration max) {
        return set("network.latency", text(min) + ".." + text(max));
    }

    /** Sets the kinds of random faults to inject. The default is all kinds except membership changes. */
    public Trial faults(Nemesis.Profile profile) {
        return set("nemesis", profile.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Sets planned faults instead of random ones.
     *
     * @param yaml a list as in the scenario language, such as {@code [{kill: {restart-after: 1s}, every: 5s}]}
     */
    public Trial faults(String yaml) {
        return set("faults", yaml);
    }

    /** Disables fault injection. */
    public Trial withoutFaults() {
        return set("nemesis", "off");
    }

    /**
     * Varies the faults, the load and the network at random for each seed. These variations can find failures in a trial that otherwise
     * passes with all its seeds.
     */
    public Trial hunt() {
        return set("hunt", "true");
    }

    /** Adds a check that the scenario can refer to by name. */
    public Trial check(Check check) {
        system.checks.add(check);
        return this;
    }

    /** Adds an invariant, a property of the servers that must hold after each event. */
    public Trial invariant(Supplier<? extends Invariant> factory) {
        return check(new Check.OnNodes(factory.get().name(), "An invariant defined by the test.", factory::get));
    }

    /**
     * Sets any key of the scenario language.
     *
     * @param key path of the key, such as {@code network.loss} or {@code workload.keys.count}
     * @param yaml the value in YAML, such as {@code 1%} or {@code [{between: [a, b], latency: 30ms}]}
     */
    public Trial set(String key, String yaml) {
        scenario.set(key, yaml);
        return this;
    }

    /** Sets several scenario keys from a YAML fragment that consists of top-level keys, such as {@code faults}. */
    public Trial yaml(String keys) {
        scenario.yaml(keys);
        return this;
    }

    /** Adds a function that modifies the scenario after it is built. Use this for settings that you have as Java objects. */
    public Trial edit(UnaryOperator<Scenario> change) {
        edits.add(change);
        return this;
    }

    /** Returns the scenario as YAML. You can run it in a {@link ScenarioTest}, or from the command line if its system is on the class path. */
    public String toYaml() {
        return subject().text();
    }

    /**
     * Runs the simulation and checks the result.
     *
     * @param length the duration of the run in virtual time
     * @return the run, for further assertions
     * @throws AssertionError if a check fails or is inconclusive
     * @throws IllegalArgumentException if the scenario is not valid
     */
    public FinishedRun run(Duration length) {
        set("duration", text(length));
        return run();
    }

    /** Runs the simulation for the scenario's duration. Otherwise this is the same as {@link #run(Duration)}. */
    public FinishedRun run() {
        Subject subject = subject();
        FinishedRun run = Runs.run(subject, seed, options);
        played.add(new Played(subject, run, null));
        RunOutcome outcome = run.result().outcome();
        try {
            boolean isTolerated = subject.scenario().hunt() && run.result().hasOnlyOmissions();
            if (!outcome.expected() && !outcome.interrupted() && !isTolerated) {
                throw FailureText.error(run);
            }
            if (system.isGiven() && outcome.verdict() == Verdict.PASS) {
                SuccessfulOperations.require(run.history(), mayNeverSucceed);
            }
        } catch (AssertionError failed) {
            boolean needsOnlySomeSeeds = subject.scenario().hunt()
                    || run.result().hasOnlyOmissions()
                    || subject.scenario().expectedFailure().isPresent();
            idleError = needsOnlySomeSeeds
                            && outcome.verdict() != Verdict.FAIL
                            && run.brokenChecks().isEmpty()
                    ? failed
                    : null;
            throw failed;
        }
        return run;
    }

    /** Runs a test that drives the simulation step by step, instead of this trial's scenario. */
    void run(Script script, Class<?> test) {
        system.classes.add(test);
        ScriptedTrial scripted = new ScriptedTrial(name, seed, script);
        FinishedRun run = scripted.run(options);
        played.add(new Played(scripted.subject(), run, scripted));
        scripted.requirePassed(run);
    }

    /**
     * Allows all operations of the given kinds to fail. By default, a trial of your own servers fails if a kind of operation, such as {@code read},
     * was tried at least ten times and never succeeded.
     */
    public Trial mayNeverSucceed(String... operations) {
        mayNeverSucceed.addAll(List.of(operations));
        return this;
    }

    private Subject subject() {
        if (system.servers != null && system.clients == null && !withoutClients) {
            if (scenario.hasWorkload()
                    || system.checks.isEmpty()
                    || !system.checks.stream().allMatch(Check.OnNodes.class::isInstance)) {
                throw new IllegalStateException(
                        "the trial has no clients: add them, such as .clients(4, StoreClient::new). A trial without them can have only invariants, and no workload");
            }
            withoutClients = true;
            workload(TrialWorkload.NONE);
        }
        Catalog known = catalog;
        if (system.isGiven()) {
            TrialSystem provider = system.build(operations());
            known = catalog.with(provider);
            set("system.name", provider.name());
        } else if (!scenario.hasSystem()) {
            throw new IllegalStateException("the trial has no servers: add them, such as .servers(3, Store::new)");
        }
        Scenario read = scenario.read(known);
        for (UnaryOperator<Scenario> edit : edits) {
            read = edit.apply(read);
        }
        Scenario seeded = read.withSeed(seed);
        return Subject.of(seeded, ScenarioWriter.write(seeded));
    }

    /** Returns the operations of all workloads. */
    private List<String> operations() {
        return catalog.workloads().values().stream()
                .flatMap(workload -> workload.mix().parts().keySet().stream())
                .distinct()
                .toList();
    }

    private static String text(Duration duration) {
        return Durations.format(duration.toNanos());
    }

    /** Returns the runs so far. */
    List<Played> played() {
        return played;
    }

    /** Returns the classes of the servers and clients that have been created. */
    List<Class<?>> classes() {
        return List.copyOf(system.classes);
    }

    /**
     * Uses a complete scenario, such as the output of {@link #toYaml}, instead of the trial's defaults. Call this method first, so that the
     * scenario determines the number of servers and clients.
     */
    public Trial scenario(String yaml) {
        scenario.base(yaml);
        return this;
    }

    /** Resolves the paths of data files against the directory of a scenario file. */
    void locateAt(Path file) {
        scenario.directory(file.resolveSibling(""));
    }

    @Nullable
    Played last() {
        return played.isEmpty() ? null : played.get(played.size() - 1);
    }

    @Override
    public String toString() {
        return name + " with seed " + seed.brief();
    }
}
