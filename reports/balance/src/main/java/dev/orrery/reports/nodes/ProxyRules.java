package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Server;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of a configuration that decide what happens when a server is busy, slow or down. */
public final class ProxyRules {
    private static final Pattern TIME = Pattern.compile("(\\d{1,10})(us|ms|[smhdwMy]|$) ?");

    private static final long DAY = Durations.parse("24h");

    /** The fate of the requests for a server that refuses connections. */
    public enum Failover {
        /** The balancer treats the server as down. */
        DETECTED,
        /** The server stays in the table, and HAProxy chooses again for a retry. */
        REDISPATCHED,
        /** The requests fail. */
        NONE
    }

    /**
     * A server line.
     *
     * @param flags its other settings, in the words of the {@code load-balancer} system
     */
    public record Backend(Server server, List<String> flags) {
        /** Returns the maximum number of requests that the balancer sends to it simultaneously. */
        public int limit() {
            return flags.stream()
                    .filter(flag -> flag.matches("max-conns=[1-9].*"))
                    .mapToInt(flag -> Integer.parseInt(flag.substring("max-conns=".length())))
                    .reduce(Integer.MAX_VALUE, Math::min);
        }
    }

    // The reader of the format fills in these fields.
    final List<Backend> backends = new ArrayList<>();
    final Map<String, String> options = new LinkedHashMap<>();
    Predicate<String> sendsOnce = List.of("POST", "PATCH", "LOCK")::contains;
    boolean hasZone;

    /** nginx's limit on the retries of a request. */
    int maxRetries = Integer.MAX_VALUE;

    final Set<String> omitted = new LinkedHashSet<>();
    private int maxConnections = Integer.MAX_VALUE;

    /** Records a setting that the simulation does not model. */
    void omit(Line line, String setting) {
        if (omitted.stream().noneMatch(known -> known.startsWith("'" + setting + "'"))) {
            omitted.add("'" + setting + "' on line " + line.number());
        }
    }

    /** Records a limit of HAProxy's frontend. A number of connections matters only if the traffic comes near it. */
    void limit(Line line) {
        if (line.word(0).equals("maxconn") && line.word(1).matches("[1-9]\\d{0,8}")) {
            maxConnections = Math.min(maxConnections, Integer.parseInt(line.word(1)));
        } else {
            omit(line, line.word(0));
        }
    }

    /** Returns the lowest limit on the connections of all clients; {@link Integer#MAX_VALUE} if there is none. */
    public int maxConnections() {
        return maxConnections;
    }

    /** Returns the value of {@code retry-on} for a product's conditions, given the failures that each of them stands for. */
    static String failures(List<String> conditions, Map<String, String> meanings) {
        return conditions.stream()
                .filter(meanings::containsKey)
                .flatMap(condition ->
                        Stream.of(meanings.getOrDefault(condition, "").split(" ", -1)))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "))
                .replace("connect-timeout, connection-refused, connection-reset, response-timeout", "any")
                .replaceFirst("^connect-timeout, connection-refused$", "refused");
    }

    /** Converts a time such as {@code 1m30s}, up to a day, which no replay exceeds. Any other value is recorded as omitted. */
    Optional<String> time(Line line, String value, String defaultUnit) {
        if (value.isEmpty() || !TIME.matcher(value).replaceAll("").isEmpty()) {
            omit(line, value);
            return Optional.empty();
        }
        double nanos = 0;
        for (Matcher part = TIME.matcher(value); part.find(); ) {
            String unit = part.group(2).isEmpty() ? defaultUnit : part.group(2);
            nanos += Double.parseDouble(part.group(1)) * (unit.matches("[dwMy]") ? DAY : Durations.parse("1" + unit));
        }
        return Optional.of(Durations.format(Math.min(DAY, (long) nanos)));
    }

    /** Returns a count. Any other value is recorded as omitted. */
    Optional<String> count(Line line, String value) {
        if (!value.matches("\\d{1,6}")) {
            omit(line, value);
            return Optional.empty();
        }
        return Optional.of(String.valueOf(Integer.parseInt(value)));
    }

    /** Returns all server lines in order; empty unless the source is an nginx or HAProxy configuration. */
    public List<Backend> backends() {
        return List.copyOf(backends);
    }

    /** Returns the settings as options of the {@code load-balancer} system. The policy is absent if that system lacks it. */
    public Map<String, String> options() {
        return new LinkedHashMap<>(options);
    }

    /** Returns the settings that the simulation does not model, each with its line. */
    public List<String> omitted() {
        return List.copyOf(omitted);
    }

    /** Returns the servers that get requests only while all others are down. */
    public List<String> backups() {
        return backends.stream()
                .filter(backend ->
                        backend.flags().contains("backup") && !backend.flags().contains("down"))
                .map(backend -> backend.server().name())
                .toList();
    }

    /** Returns whether the balancer never sends a request with an HTTP method again after a server may have received it. */
    public boolean sendsOnce(String method) {
        return sendsOnce.test(method);
    }

    /** Returns nginx's number of retries in a pool of some size. */
    public int retriesAmong(int servers) {
        return Math.min(maxRetries, servers - 1);
    }

    /** Returns whether nginx's workers share the state of the upstream. */
    public boolean hasZone() {
        return hasZone;
    }

    /** Returns whether the balancer bounds the load of each server. */
    public boolean boundsLoad() {
        return options.containsKey("balance-factor");
    }

    /** Returns what happens to the requests for a server that refuses connections. */
    public Failover failover(String server) {
        List<String> flags = backends.stream()
                .filter(backend -> backend.server().name().equals(server))
                .flatMap(backend -> backend.flags().stream())
                .toList();
        boolean retries = !"0".equals(options.get("retries"))
                && options.getOrDefault("retry-on", "any").matches("any|.*refused.*");
        if (flags.contains("unchecked")) {
            boolean isDue = Integer.parseInt(options.getOrDefault("redispatch-interval", "0"))
                    <= Integer.parseInt(options.getOrDefault("retries", "0"));
            return retries && isDue && "true".equals(options.get("redispatch")) ? Failover.REDISPATCHED : Failover.NONE;
        }
        return flags.contains("max-fails=0") && !retries ? Failover.NONE : Failover.DETECTED;
    }
}
