package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.ClientZones;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.SystemSpec.Node;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.ByKind;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keys of the system under test: {@code system: {name: raft-kv, nodes: 5, options: {heartbeat: 50ms}}}. */
public final class SystemKeys {

    private static final Key<Node, String> NODE_NAME = Key.<Node, String>of(
                    "name",
                    Scalars.NAME,
                    Node::name,
                    "The name of the server. Names such as c1 are reserved for" + " clients.")
            .required()
            .examples("a1", "a2");

    private static final Key<Node, String> NODE_ZONE = Key.<Node, String>of(
                    "zone", Scalars.NAME, Node::zone, "The zone of the server. A fault can target a whole zone.")
            .defaultDescription("no zone")
            .examples("a", "b")
            .exampleSiblings("name: n1");

    private static final Key<Node, Integer> NODE_WEIGHT = Key.<Node, Integer>of(
                    "weight",
                    Scalars.count(1, Node.MAX_WEIGHT),
                    Node::weight,
                    "The server's relative share of the data, for stores on a hash ring. A server with weight 4 has"
                            + " four times the vnodes, keys and load of a server with weight 1. For load-balancer, it is"
                            + " the relative share of the requests.")
            .defaultValue("1")
            .examples("1", "4")
            .exampleSiblings("name: n1")
            .exampleFrame("system: {name: dynamo-kv, nodes: [{…}, n2, n3, n4], options: {replicas: 1, read-quorum: 1,"
                    + " write-quorum: 1}}\nworkload: {name: mv-register, clients: 2}");

    private static final Key<Node, Integer> NODE_CORES = Key.<Node, Integer>of(
                    "cores",
                    Scalars.count(1, CpuConfig.MAX_CORES),
                    Node::cores,
                    "The number of cores of this server. Overrides the value in 'cpu'.")
            .whenOmitted(0, "`cpu.cores`")
            .examples("1", "4")
            .exampleSiblings("name: n1")
            .exampleFrame("system: {name: raft-kv, nodes: [{…}]}\ncpu: {service-time: 20ms}\n"
                    + "workload: {name: register, clients: 8, rate: 200/s}");

    private static final String NATIVE_FRAME =
            "system: {name: real-redis, nodes: [n1, {…}]}\nworkload: {name: register, clients: 2}";

    private static final Key<Node, String> NODE_COMMAND = Key.<Node, String>of(
                    "command",
                    CommandForms.SCRIPT,
                    Node::command,
                    "A shell command that this node runs instead of the system's server, for systems such as real-redis."
                            + " {self} stands for the node's name and {address} for its IP address.")
            .defaultDescription("the system's server")
            .examples("'sleep 1; redis-cli -h n1 flushall'", "'redis-server --replicaof n1 6379'")
            .exampleSiblings("name: n2")
            .exampleFrame(NATIVE_FRAME);

    private static final Key<Node, Map<String, String>> NODE_FILES = Key.<Node, Map<String, String>>of(
                    "files",
                    CommandForms.FILES,
                    Node::files,
                    "Files in the node's working directory before its first boot, for systems such as real-redis.")
            .allowEmpty()
            .defaultValue("{}")
            .examples("{job.sh: redis-cli -h n1 flushall}", "{job.sh: redis-cli -h n1 shutdown}")
            .exampleSiblings("name: n2, command: sh job.sh")
            .exampleFrame(NATIVE_FRAME);

    private static final Shape<Node> NODE = Shape.<Node>of(
                    "node",
                    "A server with a zone, a command, or a different capacity from the others.",
                    "system: {name: raft-kv, nodes: [{…}, {name: n2, zone: a}, {name: n3, zone: b}]}\n"
                            + "faults: [{partition: {shape: zone, target: {zone: b}}, at: 1s, for: 1s}]")
            .key(NODE_NAME)
            .key(NODE_ZONE)
            .key(NODE_WEIGHT)
            .key(NODE_CORES)
            .key(NODE_COMMAND)
            .key(NODE_FILES)
            .rule(SystemKeys::checkWeight)
            .rule(SystemKeys::checkNative)
            .make(values -> new Node(
                    values.get(NODE_NAME),
                    values.find(NODE_ZONE),
                    values.get(NODE_WEIGHT),
                    values.get(NODE_CORES),
                    values.find(NODE_COMMAND),
                    values.get(NODE_FILES)));

    private static final Form<Node> NAME_ALONE = new TextForm<>(
            Scalars.NAME.expected(),
            ProblemCode.NOT_A_NAME,
            text -> new Node(Scalars.name(text), null),
            Node::name,
            Scalars.NAME_SCHEMA,
            Scalars::nearestName);

    private static final Form<Node> ONE_NODE = new ByKind<>(
            "a name such as n1, or a mapping such as {name: n1, zone: a}",
            NAME_ALONE,
            NODE,
            node -> node.equals(new Node(node.name(), null)) ? NAME_ALONE : NODE);

    private static final Form<List<Node>> COUNT = new TextForm<>(
            "an integer from 1 to " + SystemSpec.MAX_NODES,
            ProblemCode.NOT_A_NUMBER,
            text -> numbered((int) Scalars.number(text, 1, SystemSpec.MAX_NODES)),
            nodes -> Integer.toString(nodes.size()),
            Scalars.count(1, SystemSpec.MAX_NODES).schema(new Definitions()));

    private static final Form<List<Node>> NAMED = new ListForm<>("a list of nodes", ONE_NODE, 1, false);

    private static final Key<List<Node>, Integer> NODE_COUNT = Key.<List<Node>, Integer>of(
                    "count",
                    Scalars.count(1, SystemSpec.MAX_NODES),
                    List::size,
                    "The number of servers, which are named n1, n2 and so on.")
            .whenOmitted(0, "the sum of the counts in `zones`, or one server in each listed zone")
            .examples("3", "5")
            .exampleSiblings("zones: [a, b]");

    private static final Key<List<Node>, ClientZones> NODE_ZONES = Key.<List<Node>, ClientZones>of(
                    "zones",
                    new ZonesForm("server", SystemSpec.MAX_NODES),
                    nodes -> new ClientZones(
                            nodes.stream()
                                    .flatMap(node -> Stream.ofNullable(node.zone()))
                                    .distinct()
                                    .toList(),
                            List.of()),
                    "The zones of the servers. A list is assigned round-robin: with [a, b], n1 and n3 are in zone a. A mapping"
                            + " has a count for each zone: with {a: 2, b: 1}, n1 and n2 are in zone a.")
            .required()
            .examples("[a, b, c]", "[b, a, c]", "{a: 1, b: 2}")
            .exampleSiblings("count: 3");

    private static final Shape<List<Node>> IN_ZONES = Shape.<List<Node>>of(
                    "nodes-in-zones",
                    "A number of servers that are spread over zones.",
                    "system: {name: raft-kv, nodes: {…}}\n"
                            + "faults: [{partition: {shape: zone, target: {zone: b}}, at: 1s, for: 1s}]")
            .key(NODE_COUNT)
            .key(NODE_ZONES)
            .rule(SystemKeys::checkCount)
            .make(values -> inZones(values.get(NODE_COUNT), values.get(NODE_ZONES)));

    private static final Key<SystemSpec, String> NAME = Key.<SystemSpec, String>of(
                    "name",
                    Vocabularies.SYSTEM,
                    system -> system.provider().name(),
                    "The name of the system. `orrery list systems` lists the available systems.")
            .examples("raft-kv", "raft-kv")
            .provides((name, scope) ->
                    scope.provide(Facts.SYSTEM, Catalog.in(scope).system(name)));

    /** The name of a product, whose profile names the system. */
    static final Key<SystemSpec, String> LIKE = Key.<SystemSpec, String>of(
                    "like",
                    Profile.PRODUCT.vocabulary("product"),
                    system -> null,
                    "A product profile to use instead of 'name'. It selects a system and applies the product's"
                            + " default options, message costs and warm-up. Values that you set in the scenario take"
                            + " precedence. `orrery explain etcd-3.5` shows the values and their sources.")
            .examples("etcd-3.5", "consul-1.20")
            .exampleSiblings("nodes: 3");

    private static final Key<SystemSpec, List<Node>> NODES = Key.<SystemSpec, List<Node>>of(
                    "nodes",
                    new ByKind<>(
                            "an integer from 1 to " + SystemSpec.MAX_NODES
                                    + ", a list of nodes, or a mapping such as {count: 7, zones: [a, b, c]}",
                            COUNT,
                            new ByKind<>(NAMED.expected(), YamlNode.Mapping.class, IN_ZONES, NAMED, nodes -> NAMED),
                            nodes -> nodes.equals(numbered(nodes.size())) ? COUNT : NAMED),
                    system -> system.hooks().hasResource()
                                    || system.nodes()
                                            .equals(numbered(system.hooks().defaultNodes(system.options())))
                            ? null
                            : system.nodes(),
                    "The initial servers. Give a count (for n1, n2 and so on), zones with counts, or a list of"
                            + " names with optional zones and weights. A lock also has its 'resource'.")
            .defaultDescription("5, but 1 for central-lock, 4 for other locks and 7 for ring-fs")
            .examples(
                    "3",
                    "5",
                    "{count: 4, zones: [a, b]}",
                    "[{name: n1, zone: a}, {name: n2, zone: b}, {name: n3, zone: c}]")
            .exampleSiblings("name: raft-kv");

    private static final Key<SystemSpec, List<Node>> SERVERS = Key.<SystemSpec, List<Node>>of(
                    "servers",
                    NODES.form(),
                    system -> system.hooks().hasResource() ? servers(system) : null,
                    "The initial servers, with the same meaning as 'nodes'.")
            .defaultDescription("the value of `nodes`")
            .examples("3", "5")
            .exampleSiblings("name: raft-kv");

    private static final Key<SystemSpec, Node> RESOURCE = Key.<SystemSpec, Node>of(
                    "resource",
                    ONE_NODE,
                    system -> system.hooks().hasResource()
                                    && !system.nodes().getLast().equals(nextNode(servers(system)))
                            ? system.nodes().getLast()
                            : null,
                    "For a lock: the node that the lock protects, which is not one of its servers.")
            .defaultDescription("the next free name, such as n4 after 3 servers, in no zone")
            .examples("store", "{name: db, zone: a}")
            .exampleSiblings("name: redlock")
            .exampleFrame("system: {…}\nworkload: {name: critical-section, clients: 2}");

    private static final Key<SystemSpec, Map<String, String>> OPTIONS = Key.<SystemSpec, Map<String, String>>of(
                    "options",
                    new OptionsForm("system", scope -> scope.known(Facts.SYSTEM).map(SystemProvider::options)),
                    SystemKeys::stated,
                    "The options of the system. `orrery list systems -v` shows them with their defaults.")
            .allowEmpty()
            .defaultValue("{}")
            .examples("{heartbeat: 20ms}", "{heartbeat: 80ms}")
            .exampleSiblings("name: raft-kv");

    /** The form of {@code system}. */
    static final Shape<SystemSpec> SHAPE = Shape.<SystemSpec>of(
                    "system",
                    "The system under test. You can write its name alone, such as `system: redlock`.",
                    "system: {…}")
            .key(NAME)
            .key(LIKE)
            .key(NODES)
            .key(SERVERS)
            .key(RESOURCE)
            .key(OPTIONS)
            .exactlyOne(List.of(NAME, LIKE))
            .atMostOne(List.of(NODES, SERVERS))
            .shortForm(List.of(NAME, LIKE))
            .rule(SystemKeys::provideNames)
            .rule(SystemKeys::checkNames)
            .rule(SystemKeys::checkResource)
            .rule(SystemKeys::checkOptions)
            .condition(
                    () -> OptionsForm.conditions("name", Catalog.onClassPath().systems(), SystemProvider::options))
            .make((values, scope) -> {
                SystemProvider provider = Catalog.in(scope).system(values.get(NAME));
                return new SystemSpec(
                        provider,
                        Objects.requireNonNull(nodes(values, scope)),
                        Options.of(provider.options(), values.get(OPTIONS)));
            });

    private SystemKeys() {}

    /** Returns whether a name is reserved for clients: c1, c2 and so on. */
    public static boolean isClientName(String name) {
        return name.matches("c[0-9]+");
    }

    /** Returns a scenario's system as it is written. A stated default matters only in a hunt, which then does not vary that option. */
    static SystemSpec written(Scenario scenario) {
        SystemSpec system = scenario.system();
        List<Option<?>> table = system.provider().options();
        return scenario.hunt() ? system : system.withOptions(Options.of(table, chosen(table, system.options())));
    }

    private static Map<String, String> stated(SystemSpec system) {
        Map<String, String> texts = system.options().texts();
        system.provider().options().stream()
                .filter(option -> !system.options().isChosen(option))
                .forEach(option -> texts.remove(option.name(), option.initial()));
        system.provider().options().stream()
                .filter(option -> option.ignoredBecauseOf(system.options()).isPresent())
                .forEach(option -> texts.remove(option.name()));
        return texts;
    }

    /** Returns the options that differ from their defaults. */
    static Map<String, String> chosen(List<Option<?>> table, Options options) {
        Map<String, String> chosen = new LinkedHashMap<>();
        for (Option<?> option : table) {
            String text = options.texts().getOrDefault(option.name(), option.initial());
            if (!text.equals(option.initial())) {
                chosen.put(option.name(), text);
            }
        }
        return chosen;
    }

    private static List<Node> numbered(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new Node("n" + number, null))
                .toList();
    }

    private static List<Node> inZones(int count, ClientZones zones) {
        int listed = zones.counts().isEmpty() ? zones.names().size() : (int) zones.total();
        return IntStream.rangeClosed(1, count == 0 ? listed : count)
                .mapToObj(number -> new Node("n" + number, zones.zoneOf(number - 1)))
                .toList();
    }

    private static void checkCount(Values values, Scope scope) {
        Integer count = values.find(NODE_COUNT);
        ClientZones zones = values.find(NODE_ZONES);
        if (count != null && count > 0 && zones != null && zones.total() > 0 && zones.total() != count) {
            scope.problem(
                    ProblemCode.NOT_A_NUMBER,
                    values.at(NODE_COUNT),
                    "the zones have " + zones.total() + " servers, not " + count + ": remove 'count'");
        }
    }

    private static List<Node> servers(SystemSpec system) {
        return system.nodes().subList(0, system.serverCount());
    }

    /** Returns the servers; null if an invalid value leaves them unknown. */
    private static @Nullable List<Node> servers(Values values, Scope scope) {
        SystemProvider system = scope.known(Facts.SYSTEM).orElse(null);
        if (values.has(NODES) || values.has(SERVERS) || system == null) {
            return values.find(values.has(SERVERS) ? SERVERS : NODES);
        }
        Map<String, String> chosen = values.find(OPTIONS);
        return chosen == null
                ? null
                : numbered(SystemHooks.of(system).defaultNodes(Options.of(system.options(), chosen)));
    }

    /** Returns all nodes, including a lock's resource; null if an invalid value leaves them unknown. */
    private static @Nullable List<Node> nodes(Values values, Scope scope) {
        List<Node> servers = servers(values, scope);
        if (servers == null || !hasResource(scope).orElse(false)) {
            return servers;
        }
        Node resource = values.has(RESOURCE) ? values.find(RESOURCE) : nextNode(servers);
        return resource == null
                ? null
                : Stream.concat(servers.stream(), Stream.of(resource)).toList();
    }

    private static Optional<Boolean> hasResource(Scope scope) {
        return scope.known(Facts.SYSTEM).map(system -> SystemHooks.of(system).hasResource());
    }

    private static Node nextNode(List<Node> servers) {
        List<String> taken = servers.stream().map(Node::name).toList();
        int number = servers.size() + 1;
        while (taken.contains("n" + number)) {
            number++;
        }
        return new Node("n" + number, null);
    }

    private static void checkResource(Values values, Scope scope) {
        Node resource = values.find(RESOURCE);
        List<Node> servers = servers(values, scope);
        if (resource == null || servers == null) {
            return;
        }
        if (!hasResource(scope).orElse(true)) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    values.keyAt(RESOURCE),
                    "only a lock has a protected resource: remove 'resource'");
        } else if (isClientName(resource.name())
                || servers.stream().anyMatch(server -> server.name().equals(resource.name()))) {
            scope.problem(
                    ProblemCode.NOT_A_NAME,
                    values.at(RESOURCE),
                    "'" + resource.name() + "' is the name of a server or a client: rename the resource");
        }
    }

    private static void provideNames(Values values, Scope scope) {
        List<Node> nodes = nodes(values, scope);
        if (nodes == null) {
            return;
        }
        Set<String> names = new LinkedHashSet<>();
        Set<String> zones = new LinkedHashSet<>();
        for (Node node : nodes) {
            names.add(node.name());
            Optional.ofNullable(node.zone()).ifPresent(zones::add);
        }
        scope.provide(Facts.SERVERS, names);
        scope.provide(Facts.ZONES, zones);
    }

    private static void checkWeight(Values values, Scope scope) {
        scope.known(Facts.SYSTEM)
                .filter(system -> !SystemHooks.of(system).supportsWeights())
                .ifPresent(system -> {
                    if (values.has(NODE_WEIGHT)) {
                        scope.problem(
                                ProblemCode.NEEDS_ANOTHER_KEY,
                                values.keyAt(NODE_WEIGHT),
                                "the servers of " + system.name()
                                        + " all have the same data, so 'weight' has no effect: remove"
                                        + " it, or use a store on a hash ring, such as dynamo-kv");
                    }
                });
    }

    private static void checkNative(Values values, Scope scope) {
        scope.known(Facts.SYSTEM)
                .filter(system -> !(system instanceof NativeSystem))
                .ifPresent(system -> {
                    for (Key<Node, ?> key : List.<Key<Node, ?>>of(NODE_COMMAND, NODE_FILES)) {
                        if (values.has(key)) {
                            scope.problem(
                                    ProblemCode.NEEDS_ANOTHER_KEY,
                                    values.keyAt(key),
                                    system.name() + " runs no native programs, so '" + key.name()
                                            + "' has no effect: remove it, or use a" + " system such as real-redis");
                        }
                    }
                });
    }

    private static void checkNames(Values values, Scope scope) {
        Key<SystemSpec, List<Node>> key = values.has(SERVERS) ? SERVERS : NODES;
        List<Node> nodes = values.find(key);
        if (nodes == null || !(values.at(key) instanceof YamlNode.Sequence places)) {
            return;
        }
        if (nodes.size() > SystemSpec.MAX_NODES) {
            scope.problem(ProblemCode.NOT_A_NUMBER, places, "a system has at most " + SystemSpec.MAX_NODES + " nodes");
        }
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < nodes.size(); i++) {
            String name = nodes.get(i).name();
            if (!names.add(name)) {
                scope.problem(ProblemCode.GIVEN_TWICE, places.items().get(i), "the node '" + name + "' is given twice");
            } else if (isClientName(name)) {
                scope.problem(
                        ProblemCode.NOT_A_NAME,
                        places.items().get(i),
                        "'" + name + "' is a reserved name: names such as c1 belong to clients");
            }
        }
    }

    private static void checkOptions(Values values, Scope scope) {
        String name = values.find(NAME);
        List<Node> nodes = nodes(values, scope);
        Map<String, String> chosen = values.find(OPTIONS);
        if (name == null || nodes == null || chosen == null) {
            return;
        }
        SystemProvider provider = Catalog.in(scope).system(name);
        Options options = Options.of(provider.options(), chosen);
        String objection = new SystemSpec(provider, nodes, options).validate();
        if (objection != null) {
            scope.problem(ProblemCode.WRONG_OPTION, OptionsForm.place(values.at(OPTIONS), objection), objection);
        }
        List<String> services = SystemHooks.of(provider).fallibleServices(nodes.size(), options);
        scope.provide(Facts.SERVICES, services);
        nodes.stream()
                .map(Node::name)
                .filter(services::contains)
                .forEach(taken -> scope.problem(
                        ProblemCode.NOT_A_NAME,
                        values.at(NODES),
                        "the system adds a node named '" + taken + "' itself: remove or rename this server"));
        String doubt = SystemHooks.of(provider).doubt(options);
        if (doubt != null) {
            scope.problem(ProblemCode.ODD_OPTIONS, OptionsForm.place(values.at(OPTIONS), doubt), doubt);
        }
    }
}
