package dev.orrery.scenarios.placement;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.HashFunction;
import dev.orrery.algorithms.hashing.NamedAlgorithm;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.PlacementSettings;
import dev.orrery.algorithms.hashing.RedisSlots;
import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.reports.balance.PoolConfig;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.nodes.BalancerSettings;
import dev.orrery.reports.nodes.Caveat;
import dev.orrery.reports.nodes.NodeGroup;
import dev.orrery.reports.nodes.PlainList;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.sim.history.ControlCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines the placement options with what the node files say, and collects notes and warnings. Options take precedence. Invalid
 * combinations throw {@link IllegalArgumentException}.
 */
public final class PlacementChooser {
    /** The maximum of {@code --size}, above which a table needs gigabytes. */
    private static final int MAX_SIZE = 100_000_000;

    /** The maximum of {@code --size} for multi-probe hashing, which computes that many hashes for each key. */
    private static final int MAX_PROBES = 1_000_000;

    private final @Nullable NamedAlgorithm requested;
    private final @Nullable String method;
    private final @Nullable String hash;
    private final @Nullable String hashTag;
    private final @Nullable String order;
    private final @Nullable Integer size;
    private final @Nullable String client;
    private final boolean simulates;
    private boolean isReport;

    private final List<String> notes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> ambiguities = new ArrayList<>();
    private List<Caveat> caveats = List.of();
    private List<Caveat> thenCaveats = List.of();
    private @Nullable String keyField;
    private boolean assumed;
    private boolean thenHashes = true;
    private @Nullable PoolConfig planned;

    /** The placement of one group of nodes. It has settings if the algorithm is a configurable load balancer. */
    private record Choice(
            NamedAlgorithm algorithm,
            String description,
            Placement placement,
            @Nullable BalancerSettings settings,
            @Nullable String keyField) {
        UnaryOperator<byte[]> hashedPart() {
            return algorithm == Algorithm.REDIS
                    ? RedisSlots::hashed
                    : settings == null ? UnaryOperator.identity() : settings::hashedPart;
        }
    }

    /** Creates a chooser from the values of the options. An option that was omitted is null. */
    public PlacementChooser(
            @Nullable NamedAlgorithm requested,
            @Nullable String method,
            @Nullable String hash,
            @Nullable String hashTag,
            @Nullable String order,
            @Nullable Integer size,
            @Nullable String client,
            boolean simulates) {
        this.requested = requested;
        this.method = method;
        this.hash = hash;
        this.hashTag = hashTag;
        this.order = order;
        this.size = size;
        this.client = client;
        this.simulates = simulates;
    }

    /** Returns the value that a word names. */
    public static <T> T oneOf(String what, String word, List<T> values) {
        List<String> names = values.stream().map(Object::toString).toList();
        if (!names.contains(word)) {
            throw new IllegalArgumentException(UnknownWord.message("unknown " + what, word, names));
        }
        return values.get(names.indexOf(word));
    }

    /**
     * Reads the nodes before and after a change, and places them.
     *
     * @param strict whether this is for a report, which rejects ambiguous input and accepts any policy
     */
    public ChosenPlacement choose(String nodes, @Nullable String then, @Nullable String upstream, boolean strict)
            throws FolderException, UnreadableFileException {
        isReport = strict;
        NodeGroup group = NodeList.read(nodes, requested, upstream, "");
        if (upstream != null && group.name().isEmpty()) {
            throw new UsageException("--upstream needs a configuration file with named upstreams, backends or pools");
        }
        Choice first = first(NodeList.origin("--nodes", nodes), group);
        Placement changed = null;
        if (then != null) {
            if (PlainList.isCount(then) && group.members().indexOf("0") < 0) {
                ambiguities.add("--then " + then + " replaces all nodes by numbered nodes. List the planned nodes by"
                        + " name, or give --nodes a number too");
            }
            NodeGroup next = NodeList.read(then, first.algorithm(), null, group.name());
            changed = next(first, group, NodeList.origin("--then", then), next);
        }
        if (strict && !ambiguities.isEmpty()) {
            throw new UsageException(ambiguities.get(0));
        }
        return result(first, group, changed);
    }

    /** Takes the nodes for a report from the servers of a log. */
    public ChosenPlacement chooseLogged(KeyFile log, LogOptions options, @Nullable String backend)
            throws FolderException, UnreadableFileException {
        isReport = true;
        NodeGroup group = NodeList.logged(log, options, backend);
        return result(first(log.name(), group), group, null);
    }

    /** Places the nodes of {@code --nodes}. */
    private Choice first(String origin, NodeGroup group) {

        Choice choice = choose(group, algorithm(group, Algorithm.RING), null);
        report(origin, group, choice, !reportsOwnPolicy(group));
        caveats = caveats(origin, group, choice);
        keyField = choice.keyField();
        BalancerSettings settings = choice.settings();
        // A report lists this among its assumptions.
        if (!isReport
                && settings != null
                && settings.product() == Algorithm.HAPROXY
                && settings.method().equals("consistent")) {
            notes.add("assumed that " + BalancerSettings.HAPROXY_VERSIONS);
        }
        assumed = requested == null && group.otherBalancing() != null;
        return choice;
    }

    /** Places the nodes of {@code --then}: by their own configuration if they have one, and otherwise as a change to the first. */
    private Placement next(Choice first, NodeGroup firstGroup, String origin, NodeGroup group) {
        NamedAlgorithm algorithm = algorithm(group, first.algorithm());
        boolean same = algorithm == first.algorithm();
        if (same && algorithm != group.product()) {
            report(origin, group, first, false);
            thenCaveats = caveats;
            thenHashes = !assumed;
            planned = simulates ? simulated(first, firstGroup).with(group.members()) : null;
            if (algorithm == Algorithm.KAFKA
                    && group.members().size() < firstGroup.members().size()) {
                warnings.add(origin + ": Kafka cannot remove partitions, so this change needs a new topic");
            }
            return group.namedAsIn(firstGroup, first.placement().with(group.members()));
        }
        Choice next = choose(group, algorithm, same ? first.settings() : null);
        thenCaveats = caveats(origin, group, next);
        report(origin, group, next, !next.description().equals(first.description()));
        thenHashes = requested != null || group.otherBalancing() == null;
        planned = simulates ? simulated(next, group) : null;
        if (!thenHashes && !assumed && !isReport) {
            ambiguities.add(
                    origin + ": " + group.title() + " no longer hashes, so keys do not stay on one server. To see"
                            + " what hashing would do with its servers, add --algorithm " + algorithm);
        }
        String before = first.keyField();
        String after = next.keyField();
        if (before == null && assumed) {
            keyField = after;
        } else if (before != null && after != null && !before.equals(after)) {
            if (List.of("url", "target").containsAll(List.of(before, after))) {
                // The URL is a part of the target, and each placement extracts what it hashes.
                keyField = "target";
            } else {
                ambiguities.add(origin + ": the key changes from " + before + " to " + after
                        + ", so the moved requests cannot be computed from one set of keys. Omit --then, and"
                        + " examine each file separately");
            }
        }
        Placement renamed = group.namedAsIn(firstGroup, next.placement());
        if (!renamed.equals(next.placement())) {
            notes.add(
                    origin
                            + (group.slots() != null
                                    ? ": a promoted replica already has the keys of its former master, and is shown under that name"
                                    : ": some names and addresses have changed; each address keeps the name that it has in --nodes"));
        }
        return renamed;
    }

    private List<Caveat> caveats(String origin, NodeGroup group, Choice choice) {
        if (choice.algorithm() != group.product()) {
            return List.of();
        }
        // With --algorithm, hashing replaces a policy such as least_conn, but an unknown setting may still apply.
        String reason = requested == null && !hasOtherPolicy(group) ? group.unsupported() : group.unmodelled();
        Stream<Caveat> unknown =
                Stream.ofNullable(reason).map(text -> new Caveat(group.title() + " uses " + text, false));
        return Stream.concat(group.caveats().stream(), unknown)
                .map(caveat ->
                        new Caveat(ControlCharacters.escape(origin + ": " + caveat.text()), caveat.isSimulated()))
                .toList();
    }

    private ChosenPlacement result(Choice first, NodeGroup group, @Nullable Placement then) {
        return new ChosenPlacement(
                first.algorithm(),
                first.description(),
                first.settings(),
                first.placement(),
                then,
                thenHashes,
                notes.stream().map(ControlCharacters::escape).toList(),
                Stream.concat(ambiguities.stream(), warnings.stream())
                        .map(ControlCharacters::escape)
                        .toList(),
                caveats,
                thenCaveats,
                keyField,
                first.hashedPart(),
                assumed,
                group,
                isConfigured(group),
                simulates ? simulated(first, group) : null,
                planned);
    }

    /** Returns whether no option changes how a group's configuration chooses a server. */
    private boolean isConfigured(NodeGroup group) {
        return requested == null && (group.otherBalancing() != null || (method == null && hash == null));
    }

    private PoolConfig simulated(Choice choice, NodeGroup group) {
        if (List.<NamedAlgorithm>of(Algorithm.REDIS, Algorithm.KAFKA, Algorithm.TWEMPROXY)
                .contains(choice.algorithm())) {
            throw new IllegalArgumentException(
                    "--simulate compares policies that can send a request to any server, which " + choice.algorithm()
                            + " cannot do: omit --simulate");
        }
        PlacementSettings hashing =
                choice.settings() != null ? choice.settings().simulated(size) : settings(choice.algorithm());
        return new PoolConfig(PoolConfig.serversOf(group), group, hashing, choice.hashedPart(), isConfigured(group));
    }

    /** Returns the options for an algorithm that is not a configurable load balancer. */
    private PlacementSettings settings(NamedAlgorithm algorithm) {
        String variant = client != null
                ? oneOf("client", client, PlacementSettings.methods(algorithm))
                : order != null ? oneOf("order", order, PlacementSettings.methods(algorithm)) : "";
        return new PlacementSettings(
                algorithm,
                variant,
                hash == null ? "" : oneOf("hash function", hash, PlacementSettings.hashes(algorithm)),
                "",
                size);
    }

    /** Returns whether a group has a policy that does not hash, but that can be simulated. */
    private static boolean hasOtherPolicy(NodeGroup group) {
        return !group.rules().options().getOrDefault("policy", "hash").equals("hash");
    }

    private boolean reportsOwnPolicy(NodeGroup group) {
        return requested == null && (simulates ? hasOtherPolicy(group) : isReport && group.otherBalancing() != null);
    }

    private NamedAlgorithm algorithm(NodeGroup group, NamedAlgorithm fallback) {
        if (requested == null && group.unsupported() != null && !reportsOwnPolicy(group)) {
            throw new IllegalArgumentException(group.otherBalancing()
                    + ". To see what hashing would do with its servers, add --algorithm " + group.product()
                    + (hasOtherPolicy(group) ? ". To examine the policy itself, use orrery balance --simulate" : ""));
        }
        // The nginx manual calls its consistent hashing ketama, although memcached clients use other points.
        if (requested == Algorithm.KETAMA && client == null && group.product() == Algorithm.NGINX) {
            notes.add(
                    "using the ketama variant of nginx; for the variant of a memcached client, add --client libketama");
            return Algorithm.NGINX;
        }
        return requested != null ? requested : Objects.requireNonNullElse(group.product(), fallback);
    }

    private Choice choose(NodeGroup group, NamedAlgorithm algorithm, @Nullable BalancerSettings inherited) {
        List<String> methods = algorithm instanceof Algorithm builtIn ? BalancerSettings.methods(builtIn) : List.of();
        require(method == null || !methods.isEmpty(), "--method", "nginx, haproxy, twemproxy or envoy");
        require(
                client == null || algorithm == Algorithm.KETAMA || algorithm == Algorithm.KAFKA,
                "--client",
                "ketama or kafka");
        require(order == null || algorithm.ordersByName(), "--order", Algorithm.orderedByName("or"));
        require(hashTag == null || algorithm == Algorithm.TWEMPROXY, "--hash-tag", "twemproxy");

        if (hash != null
                && List.<NamedAlgorithm>of(Algorithm.REDIS, Algorithm.NGINX, Algorithm.ENVOY)
                        .contains(algorithm)) {
            throw new IllegalArgumentException(
                    algorithm + " has a fixed hash function, so it does not work with --hash");
        }
        BalancerSettings configured = group.settings();
        String field = configured == null ? null : configured.key().field();
        if (methods.isEmpty() || !(algorithm instanceof Algorithm balancer)) {
            List<String> details = new ArrayList<>();
            Placement placement = place(algorithm, group, details);
            String description = algorithm + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")");
            return new Choice(algorithm, description, placement, null, field);
        }
        if (hashTag != null && !BalancerSettings.isHashTag(hashTag)) {
            throw new IllegalArgumentException("--hash-tag must be two ASCII characters, such as '{}'");
        }
        BalancerSettings base = configured != null && configured.product() == algorithm
                ? configured
                : Objects.requireNonNullElse(inherited, BalancerSettings.defaults(balancer));
        BalancerSettings settings = base.override(
                method == null ? null : oneOf("method", method, methods),
                hash == null ? null : oneOf("hash function", hash, BalancerSettings.hashes(balancer)),
                hashTag);
        return new Choice(
                algorithm,
                settings.description(size),
                settings.place(group.servers(balancer), size),
                settings,
                settings.key().field() == null ? field : settings.key().field());
    }

    private static void require(boolean valid, String option, String algorithms) {
        if (!valid) {
            throw new IllegalArgumentException(option + " works only with --algorithm " + algorithms);
        }
    }

    private Placement place(NamedAlgorithm algorithm, NodeGroup group, List<String> details) {
        PlacementSettings settings = settings(algorithm);
        if (algorithm == Algorithm.REDIS && group.slots() != null) {
            details.add("the cluster's own slots");
            return group.slots();
        } else if (algorithm == Algorithm.KAFKA) {
            details.addAll(kafkaDetails());
        } else {
            Stream.of(client, "given".equals(order) ? "given order" : null, size == null ? null : "size " + size, hash)
                    .filter(Objects::nonNull)
                    .forEach(details::add);
        }
        int max = algorithm == Algorithm.MULTIPROBE ? MAX_PROBES : MAX_SIZE;
        // The size of bounded is a percentage, which costs neither memory nor time.
        if (size != null && size > max && algorithm != Algorithm.BOUNDED) {
            throw new IllegalArgumentException("--size must be at most " + max + " for " + algorithm + ", not " + size);
        }
        return settings.place(group.members());
    }

    private List<String> kafkaDetails() {
        boolean isJava = !"librdkafka".equals(client);
        String murmur = HashFunction.MURMUR2.toString();
        if (isJava && hash != null && !hash.equals(murmur)) {
            throw new IllegalArgumentException("Kafka's Java client always uses murmur2: add --client librdkafka");
        }
        return isJava
                ? List.of("java client", murmur)
                : List.of("librdkafka client", Objects.toString(hash, HashFunction.CRC32.toString()));
    }

    /** Records what was detected in a group, and how the placement differs from what the group's source says. */
    private void report(String origin, NodeGroup group, Choice choice, boolean showAlgorithm) {
        String prefix = origin + ": ";
        NamedAlgorithm algorithm = choice.algorithm();
        boolean own = algorithm == group.product();
        if (group.summary() != null) {
            boolean placed = showAlgorithm && group.product() != null;
            notes.add(prefix + group.summary() + (placed ? "; placed by " + choice.description() : ""));
        }
        group.ambiguities().forEach(ambiguity -> ambiguities.add(prefix + ambiguity));
        if (own) {
            group.warnings(simulates).forEach(warning -> warnings.add(prefix + warning));
        }
        if (reportsOwnPolicy(group)) {
            return;
        }
        if (group.otherBalancing() != null) {
            warnings.add(prefix + group.otherBalancing() + ". The result shows what " + choice.description()
                    + " would do instead");
        } else if (group.product() != null && !own && showAlgorithm) {
            notes.add(prefix + "without --algorithm, keys are placed as " + group.product() + " places them");
        } else if (own && showAlgorithm && choice.settings() != null && group.settings() == null && method == null) {
            notes.add(prefix + assumption(choice.settings().product()));
        }
        if (order == null
                && algorithm.ordersByName()
                && !algorithm
                        .place(group.members())
                        .table()
                        .equals(algorithm.placeAsGiven(group.members()).table())) {
            warnings.add(prefix + algorithm
                    + " numbers the nodes by name, which differs from the order given. Add --order given"
                    + " to use your order, or --order name to keep this one");
        }
    }

    private static String assumption(Algorithm product) {
        return switch (product) {
            case NGINX ->
                "no hash directive found, so 'hash ... consistent' is assumed; without one, nginx uses round robin";
            case HAPROXY ->
                "no balance directive found, so hashing with 'hash-type consistent' is assumed; use --method map-based if the"
                        + " backend has no hash-type";
            default -> "no pool settings found, so the defaults are assumed; use --method and --hash to change them";
        };
    }
}
