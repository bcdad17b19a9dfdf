package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.Server;
import dev.orrery.algorithms.hashing.ServerList;
import dev.orrery.reports.input.Lines;
import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A set of nodes and what their source says about them: a plain list, an upstream, a backend, a pool or a Redis cluster. */
public final class NodeGroup {
    private static final int MAX_SERVERS = 100_000;
    private static final String ADDRESS = "([\\d.]+|\\[.*]):\\d+";

    /** Whether a request goes to a group. */
    public enum Reach {
        YES,
        NO,
        MAYBE
    }

    /** The rules by which a balancer selects a group. */
    interface Router {
        Reach reach(String url, String status);
    }

    private final String kind;
    private final String name;
    private final @Nullable Algorithm product;
    private final List<Server> servers = new ArrayList<>();
    private final Map<String, Integer> lineOf = new TreeMap<>();

    // The reader of the format fills in these fields.
    final List<String> remarks = new ArrayList<>();
    final List<Caveat> caveats = new ArrayList<>();
    final List<String> ambiguities = new ArrayList<>();
    final Set<String> assumptions = new LinkedHashSet<>();
    final List<String> ineffective = new ArrayList<>();

    final List<String> failedMasters = new ArrayList<>();
    final ProxyRules rules = new ProxyRules();
    final CapturedHeaders captures = new CapturedHeaders();

    /** The servers that only other groups of the file have. */
    final Set<String> foreign = new TreeSet<>();

    /** Reads the rest of the file. This takes time in a large file, so it is done only for the group that is used. */
    Runnable context = () -> {};

    Router router = (url, status) -> Reach.YES;
    String source = "";

    /** The address of each server by its name, if the format has addresses. */
    final Map<String, String> addresses = new TreeMap<>();

    /** The master of each healthy Redis replica. */
    final Map<String, String> masterOf = new TreeMap<>();

    /** A directive with which requests reach the servers without a line in the log. */
    @Nullable
    Line unlogged;

    @Nullable
    Members listed;

    @Nullable
    Placement slots;

    @Nullable
    BalancerSettings settings;

    @Nullable
    String unmodelled;

    @Nullable
    String otherPolicy;

    @Nullable
    String unhashed;

    /** The first error. It is reported only if this group is used, so that other groups in the file stay usable. */
    @Nullable
    NodeFileException error;

    NodeGroup(@Nullable Algorithm product, String kind, String name) {
        this.product = product;
        this.kind = kind;
        this.name = name;
    }

    /** Runs a step of the reader and keeps its first error. */
    void read(Runnable step) {
        try {
            step.run();
        } catch (NodeFileException invalid) {
            error = error == null ? invalid : error;
        }
    }

    void add(Line line, Server server) {
        if (line.hasTemplate() || server.name().contains("$")) {
            throw line.unfilled();
        }
        // Only nginx allows a server to be repeated.
        if (product != Algorithm.NGINX || !lineOf.containsKey(server.name())) {
            claim(line, server.name());
        }
        servers.add(server);
        if (servers.size() > MAX_SERVERS) {
            throw line.error("there are more than " + MAX_SERVERS + " servers, which is the limit");
        }
    }

    /** Checks that a node's name is printable and has not occurred before. */
    void claim(Line line, String node) {
        if (node.isEmpty() || node.chars().anyMatch(Character::isISOControl)) {
            throw line.error("'" + node + "' is not a valid name for a node");
        }
        Integer before = lineOf.putIfAbsent(node, line.number());
        if (before != null) {
            throw line.error(node + " is already defined on line " + before);
        }
    }

    /** Checks that a server is up, and reports it at a line otherwise. */
    void requireServer(Line line) {
        if (servers.stream().noneMatch(Server::up)) {
            throw line.error(title() + " has no server that receives requests");
        }
    }

    /** Records how many entries receive no requests. */
    void ignored(int count, String what) {
        if (count > 0) {
            remarks.add("ignored " + Counted.of(count, what));
        }
    }

    void warn(String caveat) {
        caveats.add(new Caveat(caveat, false));
    }

    /** Warns about a directive that changes a request before it is hashed. */
    void changesKey(Line line, String directive) {
        warn("'" + directive + "' on line " + line.number()
                + " can change the key before it is hashed, so the real servers may get different requests than shown."
                + " For exact results, use a list of the rewritten keys and a copy of the file without that line");
    }

    boolean isEmpty() {
        return servers.isEmpty() && error == null;
    }

    /** Returns the name of the upstream, backend or pool, or an empty string. */
    public String name() {
        return name;
    }

    /** Returns what the nodes are, such as {@code nginx upstream 'cache'}. */
    public String title() {
        return name.isEmpty() ? kind : kind + " '" + name + "'";
    }

    /** Returns what was detected, or null for a plain list with nothing to remark. */
    public @Nullable String summary() {
        if (product == null && remarks.isEmpty()) {
            return null;
        }
        String unit = product == null ? "node" : product == Algorithm.REDIS ? "master" : "server";
        return title() + ", " + Counted.of(members().size(), unit) + (remarks.isEmpty() ? "" : "; ")
                + String.join("; ", remarks);
    }

    /** Returns the product that the format identifies, or null for a plain list. */
    public @Nullable Algorithm product() {
        return product;
    }

    /** Returns the nodes that receive requests. */
    public Members members() {
        return listed == null ? ServerList.of(servers).members() : listed;
    }

    /** Returns the nodes as a product sees them. Only the file's own product keeps IDs and the servers that are down. */
    public ServerList servers(Algorithm balancer) {
        return balancer == product ? ServerList.of(servers) : ServerList.of(members());
    }

    /**
     * Returns this group's placement with each server under the name that its address has in an earlier group, so that a key moves
     * exactly if its machine changes. Returns the argument if all names agree, or if addresses do not identify the servers.
     * A promoted Redis replica gets the name of its former master, whose keys it already has.
     */
    public Placement namedAsIn(NodeGroup earlier, Placement placement) {
        Map<String, String> before = earlier.addressesBeside(this);
        Map<String, String> after = addressesBeside(earlier);
        Map<String, String> earlierNames = new TreeMap<>();
        before.forEach((server, address) -> earlierNames.put(address, server));
        if (earlierNames.size() < before.size()
                || after.values().stream().distinct().count() < after.size()) {
            return placement;
        }
        Map<String, String> names = new TreeMap<>();
        after.forEach((server, address) -> names.put(
                server,
                earlierNames.getOrDefault(
                        address, before.containsKey(server) ? server + " (" + address + ")" : server)));
        Members now = placement.members();
        earlier.masterOf.forEach((replica, master) -> {
            if (slots != null && now.indexOf(replica) >= 0 && now.indexOf(master) < 0 && !names.containsValue(master)) {
                names.put(replica, master);
            }
        });
        names.entrySet().removeIf(entry -> entry.getKey().equals(entry.getValue()));
        return names.isEmpty() ? placement : new Renamed(placement, names);
    }

    /** Returns the address of each server. A plain list that is compared with an nginx upstream has addresses as its names. */
    private Map<String, String> addressesBeside(NodeGroup other) {
        Map<String, String> all = new TreeMap<>(addresses);
        if (product == null && other.product == Algorithm.NGINX) {
            members().list().forEach(node -> all.put(node.name(), NginxConfig.normalized(node.name())));
        }
        return all;
    }

    /** Returns the actual slots of a Redis cluster, or null for any other source. */
    public @Nullable Placement slots() {
        return slots;
    }

    /** Returns the hashing settings, or null if the source has none. */
    public @Nullable BalancerSettings settings() {
        return settings;
    }

    /** Returns why the configured balancing cannot be computed, such as {@code least_conn, which does not hash}, or null. */
    public @Nullable String unsupported() {
        return unmodelled != null || otherPolicy == null ? unmodelled : otherPolicy + ", which does not hash";
    }

    /** Returns the {@linkplain #unsupported reason} only if it is an unknown setting instead of another policy. */
    public @Nullable String unmodelled() {
        return unmodelled;
    }

    /** Returns whether the configuration is known not to hash. */
    public boolean isUnhashed() {
        return unhashed != null || (otherPolicy != null && unmodelled == null);
    }

    /** Returns a sentence for the {@link #unsupported} or {@link #unhashed} balancing; null if keys are placed as configured. */
    public @Nullable String otherBalancing() {
        return unsupported() != null
                ? title() + " uses " + unsupported()
                : unhashed == null ? null : title() + " has " + unhashed;
    }

    /** Returns the {@link #caveats} and the settings that have no effect. A simulation needs no warning about what it models. */
    public List<String> warnings(boolean simulates) {
        return Stream.concat(
                        caveats.stream()
                                .filter(caveat -> !simulates || !caveat.isSimulated())
                                .map(Caveat::text),
                        ineffective.stream())
                .toList();
    }

    /** Returns the Redis masters that are marked as failing but own slots. */
    public List<String> failedMasters() {
        return List.copyOf(failedMasters);
    }

    /** Returns the reasons why the real product may place keys differently. */
    public List<Caveat> caveats() {
        return List.copyOf(caveats);
    }

    /** Returns what is taken for granted because the source does not say. */
    public List<String> assumptions() {
        return List.copyOf(assumptions);
    }

    /** Returns the health checks, retries and backup servers. */
    public ProxyRules rules() {
        return rules;
    }

    /** Returns the request headers that HAProxy logs. */
    public CapturedHeaders captures() {
        return captures;
    }

    /** Returns whether a logged request went to this group, as far as the configuration shows. */
    public Reach reach(String url, String status) {
        return router.reach(url, status);
    }

    /** Returns why a log may lack some of the group's requests, or null. */
    public @Nullable String unlogged() {
        return unlogged == null
                ? null
                : "the log may lack requests to " + title() + ", because of '"
                        + Lines.shown(Lines.encoded(unlogged.text())) + "' on line " + unlogged.number()
                        + ". If they do not matter, use a copy of the configuration without that line";
    }

    /** Returns the name of each server by the names that a log may have for it. nginx always logs a port. */
    public Map<String, String> loggedNames() {
        Map<String, String> names = new TreeMap<>();
        for (ProxyRules.Backend backend : rules.backends) {
            String server = backend.server().name();
            names.put(server, server);
            names.putIfAbsent(product == Algorithm.NGINX ? NginxConfig.normalized(server) : server, server);
        }
        return names;
    }

    /** Returns the server with the port of a logged address, if it is the only server in the file with that port, and has a host name. */
    public Optional<String> hostNameAt(String address) {
        String port = ":" + address.substring(address.lastIndexOf(':') + 1);
        Map<String, String> names = loggedNames();
        List<String> found = Stream.concat(names.keySet().stream(), foreign.stream())
                .filter(name -> name.endsWith(port))
                .toList();
        return found.size() == 1 && address.matches(ADDRESS) && !isAddress(found.getFirst())
                ? Optional.ofNullable(names.get(found.getFirst()))
                : Optional.empty();
    }

    /** Returns whether the file has only the host names of equal servers, and no other group. Then every logged address is one of its servers. */
    public boolean hasOnlyEqualHostNames() {
        boolean areAlike = rules.backends.stream()
                        .map(each -> List.of(each.server().weight(), each.flags()))
                        .distinct()
                        .count()
                == 1;
        return areAlike && foreign.isEmpty() && loggedNames().keySet().stream().noneMatch(NodeGroup::isAddress);
    }

    /** Returns whether a server is given as an IP address, with or without a port. */
    public static boolean isAddress(String server) {
        return server.matches(ADDRESS + "|[\\d.]+");
    }

    /** Returns whether only other groups of the file have a server. */
    public boolean isForeign(String server) {
        return foreign.contains(server);
    }

    /** Returns the text of the whole file, or an empty string. */
    public String source() {
        return source;
    }

    /** Returns the signs that the source may have been misread, each with its fix. */
    public List<String> ambiguities() {
        return List.copyOf(ambiguities);
    }
}
