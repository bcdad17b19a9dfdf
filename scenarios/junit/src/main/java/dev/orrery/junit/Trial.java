package dev.orrery.junit;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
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
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One run of a system with one seed: its servers and clients, their operations, and the faults.
 *
 * <pre>{@code
 * trial.servers(3, Store::new).clients(4, StoreClient::new)
 *      .workload("register").mix("read", 50, "write", 50)
 *      .faults(Nemesis.Profile.NETWORK).run(Duration.ofSeconds(20));
 * }</pre>
 *
 * <p>All but servers and clients have defaults that find bugs: clients read and write registers, messages overtake each other,
 * and faults of all kinds occur until they are healed. The checks of the workload must hold.
 *
 * <p>A trial is a scenario. Each of its keys can be {@link #set}, several together as {@link #yaml}, and {@link #toYaml} writes
 * the whole scenario.
 */
@API(status = STABLE, since = "0.2.0")
public final class Trial {

    /** Creates the process of a server, for each of its boots. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.2.0")
    public interface ServerFactory {
        /**
         * Creates a process.
         *
         * @param servers all initial servers, including this one
         */
        Process create(Host host, List<NodeId> servers);
    }

    /** Creates the client library of a client, for each of its boots. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.2.0")
    public interface ClientFactory {
        /**
         * Creates a client library.
         *
         * @param servers all initial servers
         */
        Client create(Host host, List<NodeId> servers);
    }

    /** A run of this trial, with what is needed to repeat it. */
    record Played(Subject subject, FinishedRun run) {}

    private final String name;
    private final Seed seed;
    private final RunOptions options;
    private final TrialScenario scenario;
    private final TrialSystem.Builder system;
    private final List<UnaryOperator<Scenario>> edits = new ArrayList<>();
    private final List<Played> played = new ArrayList<>();
    private Catalog catalog = Catalog.onClassPath();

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
     * @param name name of the scenario, in lower case with hyphens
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

    /** Sets servers that do not know each other. */
    public Trial servers(int count, ProcessFactory factory) {
        return servers(count, (host, servers) -> factory.create(host));
    }

    /**
     * Adds a server with a name of its own, such as a service or a database that it needs.
     *
     * @param name its host name, such as {@code shop}
     */
    public Trial program(String name, ServerFactory factory) {
        system.programs.put(name, factory);
        system.servers = (host, servers) ->
                Objects.requireNonNull(system.programs.get(host.self().name())).create(host, servers);
        return scenario.isComplete()
                ? this
                : set("system.nodes", system.programs.keySet().toString());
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

    /** Sets a system on the class path in place of servers and clients, such as {@code raft-kv}. */
    public Trial system(String name) {
        return set("system.name", name);
    }

    /** Sets a system in place of servers and clients. */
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
     * Declares an event that the servers report, so that faults, goals and thresholds can name it.
     *
     * @param field name of its number, such as {@code term}; empty if it has none
     */
    public Trial event(String event, String field) {
        system.events.add(new SystemProvider.EventType(event, field, "Reported by the servers."));
        return this;
    }

    /** Sets a workload on the class path. By default this is {@code register}. */
    public Trial workload(String workload) {
        return set("workload.name", workload);
    }

    /** Sets a workload. */
    public Trial workload(WorkloadProvider provider) {
        catalog = catalog.with(provider);
        return workload(provider.name());
    }

    /**
     * Sets a workload of the test, whose history must be linearizable.
     *
     * <pre>{@code
     * trial.workload((client, ordinal, random) -> new Invocation("increment", "visits", null), new CounterModel())
     * }</pre>
     *
     * @param workload the operations of the clients; one object serves a run, unless it has no state
     * @param model the results that are correct
     */
    public Trial workload(Workload workload, Model<?> model) {
        return workload(() -> workload, model);
    }

    /** Sets a workload with state, as {@link #workload(Workload, Model)} does one without. */
    public Trial workload(Supplier<? extends Workload> factory, Model<?> model) {
        return workload(new TrialWorkload(
                config -> factory.get(),
                List.of(new Check.OnHistory(
                        "linearizable",
                        "A single order of all operations explains every response.",
                        () -> new LinearizabilityCheck(model, TrialWorkload.MAX_STEPS)))));
    }

    /**
     * Lets clients {@code add} distinct numbers, such as those of orders, and {@code read} lists of them. At the end, each number must be in every list
     * exactly once; if its add was not answered, it may also be in none.
     *
     * @param lists keys of the reads, such as {@code orders} and {@code payments}; the answer is a list
     */
    public Trial exactlyOnce(String... lists) {
        return workload(ExactlyOnce.workload(List.of(lists)));
    }

    /**
     * Lets clients {@code add} distinct numbers until the faults end, and {@code read} each copy repeatedly in the last five seconds, after a minute
     * without faults and load. All reads must have the same answer. The run lasts 85 s, unless {@link #run(Duration)} gives another length.
     *
     * @param copies keys of the reads, such as {@code shop} and {@code search-index}
     */
    public Trial quietAndEqual(String... copies) {
        if (copies.length == 0) {
            throw new IllegalArgumentException("quietAndEqual has no replica to read: specify the replicas, such as"
                    + " quietAndEqual(\"n1\", \"n2\")");
        }
        workload(QuietAndEqual.workload(Stream.of(copies).distinct().toList())).edit(QuietAndEqual::healed);
        return scenario.isComplete() ? this : set("duration", "85s");
    }

    /** Sets the only operation of the clients. */
    public Trial mix(String operation, int weight) {
        return mix(Map.of(operation, weight));
    }

    /** Sets the operations of the clients and their weights. */
    public Trial mix(String one, int weight, String other, int otherWeight) {
        Map<String, Integer> weights = new LinkedHashMap<>();
        weights.put(one, weight);
        weights.put(other, otherWeight);
        return mix(weights);
    }

    /** Sets the operations of the clients and their weights. */
    public Trial mix(String one, int weight, String second, int secondWeight, String third, int thirdWeight) {
        Map<String, Integer> weights = new LinkedHashMap<>();
        weights.put(one, weight);
        weights.put(second, secondWeight);
        weights.put(third, thirdWeight);
        return mix(weights);
    }

    /** Sets the operations of the clients and their weights. */
    public Trial mix(Map<String, Integer> weights) {
        List<String> parts = new ArrayList<>();
        weights.forEach((operation, weight) -> parts.add(operation + ": " + weight));
        return set("workload.mix", "{" + String.join(", ", parts) + "}");
    }

    /** Sets the number of operations per second of all clients together. By default it is 100. */
    public Trial rate(int perSecond) {
        return set("workload.rate", perSecond + "/s");
    }

    /** Sets the latency of messages, which is drawn between two bounds. By default most take 1 to 10 ms. */
    public Trial latency(Duration min, Duration max) {
        return set("network.latency", text(min) + ".." + text(max));
    }

    /** Sets the kinds of random faults. By default these are all but changes of the membership. */
    public Trial faults(Nemesis.Profile profile) {
        return set("nemesis", profile.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Sets planned faults in place of random ones.
     *
     * @param yaml a list as in the scenario language, such as {@code [{kill: {restart-after: 1s}, every: 5s}]}
     */
    public Trial faults(String yaml) {
        return set("faults", yaml);
    }

    /** Removes all faults. */
    public Trial withoutFaults() {
        return set("nemesis", "off");
    }

    /**
     * Draws a variation of the trial for each seed: other faults, load and network. A trial that passes all its seeds may still fail in one of
     * these.
     */
    public Trial hunt() {
        return set("hunt", "true");
    }

    /** Adds a check, which the scenario can name. */
    public Trial check(Check check) {
        system.checks.add(check);
        return this;
    }

    /** Adds a property of the servers that must hold after each event. */
    public Trial invariant(Supplier<? extends Invariant> factory) {
        return check(new Check.OnNodes(factory.get().name(), "An invariant defined by the test.", factory::get));
    }

    /**
     * Sets any key of the scenario language.
     *
     * @param key path of the key, such as {@code network.loss} or {@code workload.keys.count}
     * @param yaml its value, such as {@code 1%} or {@code [{between: [a, b], latency: 30ms}]}
     */
    public Trial set(String key, String yaml) {
        scenario.set(key, yaml);
        return this;
    }

    /** Sets several keys of the scenario language: lines that each begin with a top-level key, such as {@code faults}. */
    public Trial yaml(String keys) {
        scenario.yaml(keys);
        return this;
    }

    /** Changes the finished scenario, for settings that exist as Java objects. */
    public Trial edit(UnaryOperator<Scenario> change) {
        edits.add(change);
        return this;
    }

    /**
     * Returns the scenario as a file. It runs from the command line if its system is on the class path, and in a test with {@link
     * ScenarioTest}.
     */
    public String toYaml() {
        return subject().text();
    }

    /**
     * Runs the system, and checks the run.
     *
     * @param length virtual time
     * @return the run, for further assertions
     * @throws AssertionError if a check fails or cannot decide
     * @throws IllegalArgumentException if the scenario is not valid
     */
    public FinishedRun run(Duration length) {
        set("duration", text(length));
        return run();
    }

    /** Runs the system, as {@link #run(Duration)} does, for the duration of the scenario. */
    public FinishedRun run() {
        Subject subject = subject();
        FinishedRun run = Runs.run(subject, seed, options);
        played.add(new Played(subject, run));
        if (!run.result().outcome().expected() && !run.result().outcome().interrupted()) {
            throw FailureText.error(run);
        }
        return run;
    }

    private Subject subject() {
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
     * Uses a complete scenario, such as one written by {@link #toYaml}, without the defaults of a trial. Call this first: the
     * numbers of servers and clients are then those of the scenario.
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
