package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.hashing.Server;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A backend in the configuration of the proxies.
 *
 * @param server what placements need to know
 * @param isBackup whether it receives requests only if no other server is available
 * @param isChecked whether active health checks include it
 * @param maxConnections a proxy's limit of requests in flight; 0 for none
 * @param workPercent its service times in per cent of the requests' work
 * @param sharesCores whether requests share its cores instead of waiting for one
 * @param slots its Redis Cluster slots; empty for the default assignment
 */
record ServerConfig(
        NodeId node,
        Server server,
        boolean isBackup,
        boolean isChecked,
        long maxFails,
        long failTimeoutNanos,
        long slowStartNanos,
        int maxConnections,
        int workPercent,
        boolean sharesCores,
        BitSet slots) {
    static final String PARAMETERS =
            "weight=N, id=N, max-fails=N, fail-timeout=DURATION, slow-start=DURATION, max-conns=N, work=PERCENT, slots=FIRST-LAST, backup, down, named, shared and unchecked";

    private static final Pattern PARAMETER = Pattern.compile(
            "(weight|id|max-fails|max-conns|work)=\\d{1,9}|(fail-timeout|slow-start)=.+|slots=\\d{1,5}-\\d{1,5}|backup|down|named|shared|unchecked");

    /**
     * Returns the configuration of each node.
     *
     * @throws IllegalArgumentException if the option {@code servers} is invalid
     */
    static List<ServerConfig> of(Map<NodeId, Integer> weights, Options options) {
        List<String> lines = options.get(ProxyOptions.SERVERS);
        boolean isDefault = lines.equals(ProxyOptions.SERVERS.initialValue());
        if (!isDefault && lines.size() != weights.size()) {
            throw new IllegalArgumentException("servers must have one entry for each node: expected " + weights.size()
                    + ", but found " + lines.size());
        }
        List<ServerConfig> servers = new ArrayList<>();
        weights.forEach((node, weight) ->
                servers.add(parse(node, weight, isDefault ? node.name() : lines.get(node.index()), options)));
        checkNames(servers);
        if (servers.stream().noneMatch(ServerConfig::isPrimary)) {
            throw new IllegalArgumentException("servers must include a server that is neither down nor a backup");
        }
        if (options.get(ProxyOptions.CONNECTIONS) > 0 && servers.stream().anyMatch(each -> each.maxConnections > 0)) {
            throw new IllegalArgumentException(
                    "max-conns limits requests, so it does not work with connections: remove either of them");
        }
        return servers;
    }

    static void checkNames(List<ServerConfig> servers) {
        if (servers.stream().map(ServerConfig::name).distinct().count() < servers.size()) {
            throw new IllegalArgumentException("servers must have different names");
        }
    }

    static ServerConfig parse(NodeId node, int nodeWeight, String line, Options options) {
        List<String> words = List.of(line.split("\\s+", -1));
        if (line.isEmpty() || words.get(0).contains("=")) {
            throw new IllegalArgumentException(
                    "each entry of servers must start with a name, but '" + line + "' does not");
        }
        Map<String, String> given = new TreeMap<>();
        BitSet slots = new BitSet();
        for (String word : words.subList(1, words.size())) {
            if (!PARAMETER.matcher(word).matches()) {
                throw new IllegalArgumentException(
                        "servers has an invalid parameter '" + word + "': the parameters are " + PARAMETERS);
            }
            String[] parts = word.split("=", 2);
            given.put(parts[0], parts[parts.length - 1]);
            if (parts[0].equals("slots")) {
                String[] ends = parts[1].split("-", 2);
                IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]))
                        .forEach(slots::set);
            }
        }
        int weight = number(given.get("weight"), nodeWeight);
        String failTimeout = given.get("fail-timeout");
        String slowStart = given.get("slow-start");
        return new ServerConfig(
                node,
                new Server(
                        words.get(0),
                        weight,
                        weight > 0 && !given.containsKey("down"),
                        number(given.get("id"), 0),
                        given.containsKey("named")),
                given.containsKey("backup"),
                !given.containsKey("unchecked"),
                number(
                        given.get("max-fails"),
                        options.get(ProxyOptions.MAX_FAILS).intValue()),
                failTimeout == null ? options.get(ProxyOptions.FAIL_TIMEOUT) : Durations.parse(failTimeout),
                slowStart == null ? options.get(ProxyOptions.SLOW_START) : Durations.parse(slowStart),
                number(given.get("max-conns"), 0),
                number(given.get("work"), 100),
                given.containsKey("shared"),
                slots);
    }

    private static int number(@Nullable String text, int fallback) {
        return text == null ? fallback : Integer.parseInt(text);
    }

    String name() {
        return server.name();
    }

    /** Returns whether it receives requests while all servers are healthy. */
    boolean isPrimary() {
        return server.up() && !isBackup;
    }
}
