package dev.orrery.scenarios;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The system under test, and its servers.
 *
 * @param provider creates the cluster
 * @param nodes the initial servers, from 1 to {@value #MAX_NODES}
 * @param options values for the provider's options
 */
public record SystemSpec(SystemProvider provider, List<Node> nodes, Options options) {

    /** The maximum number of initial servers. */
    public static final int MAX_NODES = 10_000;

    /** The name of the node on which a test runs. */
    public static final String TEST_NODE = "test";

    /** Keeps a copy of the list. */
    public SystemSpec {
        nodes = List.copyOf(nodes);
    }

    /** Returns this system with another value for one option.
     *
     * @throws IllegalArgumentException if the option or the value does not exist
     */
    public SystemSpec with(String option, String value) {
        return withOptions(options.with(option, value));
    }

    /**
     * A server.
     *
     * @param name the name, unique in the scenario
     * @param zone the zone of the server; null if it has none
     * @param weight the amount of data that the server gets, relative to a server with weight 1
     * @param cores the number of cores; 0 to use the scenario's {@code cpu} setting
     * @param command the shell command that it runs in a {@link NativeSystem}; null for the system's own server
     * @param files its initial files in a {@link NativeSystem}
     */
    public record Node(
            String name,
            @Nullable String zone,
            int weight,
            int cores,
            @Nullable String command,
            Map<String, String> files) {
        /** The maximum weight. */
        public static final int MAX_WEIGHT = 100;

        /** Creates a server with weight 1 and the default number of cores. */
        public Node(String name, @Nullable String zone) {
            this(name, zone, 1, 0, null, Map.of());
        }

        /** Returns a copy with another number of cores. */
        public Node withCores(int other) {
            return new Node(name, zone, weight, other, command, files);
        }
    }

    /** Returns the path of the program that the servers run in the {@code wasm} and {@code script} systems. It is empty for other systems. */
    public Optional<String> program() {
        return provider.options().stream()
                .filter(option -> option.name().equals("program")
                        && List.of("wasm", "script").contains(provider.name()))
                .findFirst()
                .map(option -> String.valueOf(options.get(option)));
    }

    /** Returns the provider that validates options and creates clusters. For a {@link NativeSystem}, it depends on the nodes. */
    public SystemProvider providerForNodes() {
        return provider instanceof NativeSystem system
                ? system.on(nodes.stream()
                        .map(node -> new NativeSystem.Node(node.name, node.command, node.files))
                        .toList())
                : provider;
    }

    /** Collects the passwords in the options, and in the nodes' commands and files. */
    public Secrets passwords() {
        Secrets secrets = new Secrets(value -> nodes.stream().anyMatch(node -> node.name.equals(value)));
        options.texts().values().forEach(secrets::addPasswords);
        for (Node node : nodes) {
            Stream.concat(Stream.ofNullable(node.command), node.files.values().stream())
                    .forEach(secrets::addPasswords);
        }
        return secrets;
    }

    /** Returns the provider's internal extensions. */
    public SystemHooks hooks() {
        return SystemHooks.of(provider);
    }

    /** Creates the cluster for a run. */
    public Cluster cluster() {
        if (!hooks().supportsWeights()) {
            return providerForNodes().cluster(servers(), options);
        }
        return hooks().cluster(servers(), weights(), options);
    }

    /** Returns the reason why the provider rejects these servers and options, or null if it accepts them. */
    public @Nullable String validate() {
        String problem = providerForNodes().validate(nodes.size(), options);
        return problem == null ? hooks().validateWeights(weights(), options) : problem;
    }

    private Map<NodeId, Integer> weights() {
        Map<NodeId, Integer> weights = new LinkedHashMap<>();
        servers()
                .forEach(server -> weights.put(server, nodes.get(server.index()).weight()));
        return weights;
    }

    /** Returns this system with other servers. */
    public SystemSpec withNodes(List<Node> other) {
        return new SystemSpec(provider, other, options);
    }

    /** Returns this system without servers that have another number of cores than the others. */
    SystemSpec withoutCores() {
        return withNodes(nodes.stream().map(node -> node.withCores(0)).toList());
    }

    /** Returns this system with other options. */
    public SystemSpec withOptions(Options other) {
        return new SystemSpec(provider, nodes, other);
    }

    /** Returns the ids of the servers, with indices from 0. */
    public List<NodeId> servers() {
        List<NodeId> servers = new ArrayList<>();
        for (Node node : nodes) {
            servers.add(new NodeId(servers.size(), node.name()));
        }
        return servers;
    }

    /** Returns the node that a lock protects. It is empty for other systems. */
    public Optional<NodeId> resource() {
        return servers().stream().skip(serverCount()).findFirst();
    }

    /** Returns the longest delay between the attempts of a client that waits for a lock, in nanoseconds; 0 if no option sets it. */
    public long lockRetryNanos() {
        return longestDuration(option -> List.of("retry-delay", "poll").contains(option.name()));
    }

    /** Returns the longest duration among the matching options, in nanoseconds; 0 if none of them has a duration. */
    public long longestDuration(Predicate<Option<?>> matches) {
        return provider.options().stream()
                .filter(matches)
                .mapToLong(option -> switch (options.get(option)) {
                    case DurationRange range -> range.max();
                    case Long nanos when option.form() instanceof Option.Form.Duration || isDuration(option) -> nanos;
                    default -> 0;
                })
                .max()
                .orElse(0);
    }

    /** An option with a custom format may hold another kind of number, such as a size. */
    private boolean isDuration(Option<?> option) {
        return options.texts().getOrDefault(option.name(), option.initial()).matches("[0-9.]+(ns|us|ms|s|m|h)");
    }

    /** Returns the number of initial servers, excluding a lock's resource. */
    public int serverCount() {
        return hooks().hasResource() ? nodes.size() - 1 : nodes.size();
    }

    /** Returns the cluster's size for a header, such as {@code 5 nodes} or {@code 2 servers and the resource}. */
    public String describeNodes() {
        return hooks().hasResource()
                ? Counted.of(serverCount(), "server") + " and the resource"
                : Counted.of(nodes.size(), "node") + (hasBuiltInClients() ? "" : " and the test");
    }

    /** Returns whether the servers are native programs, scripts or WebAssembly, whose runs are slow and have no Java source lines. */
    public boolean isExternal() {
        return isNative() || program().isPresent();
    }

    /** Returns whether the servers are unmodified Linux programs. */
    public boolean isNative() {
        return hooks().runsPrograms();
    }

    /** Returns whether the servers support the fault {@code errors}. */
    public boolean hasErrorResponses() {
        return provider().events().stream().anyMatch(event -> event.name().equals(ProcessFault.Errors.EVENT));
    }

    /** Returns whether the workload sends the requests. Otherwise the system's own test does. */
    public boolean hasBuiltInClients() {
        return hooks().hasBuiltInClients();
    }
}
