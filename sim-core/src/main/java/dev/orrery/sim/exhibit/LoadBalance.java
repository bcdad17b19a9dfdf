package dev.orrery.sim.exhibit;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The distribution of hash space, keys and requests over the servers in a run. A server's fair share is proportional to its weight.
 *
 * @param item the plural name of the items on the ring: {@code keys} or {@code blocks}
 * @param servers the members of the ring at the end of the run, and servers that have left it
 * @param changes the membership changes, in order
 */
public record LoadBalance(String item, List<Server> servers, List<Change> changes) {
    /** The ownership value of a server that holds every replica of the whole ring. */
    public static final long WHOLE_RING = 1_000_000_000;

    private static final int DECIMALS = 2;

    /** The request ratio of a server is mostly chance if it ran for less than this fraction of the requests: 1 in 10. */
    private static final int MIN_PRESENCE = 10;

    /** The stored replicas per server below which chance alone makes them differ by more than 10%. */
    private static final int MIN_REPLICAS = 100;

    /** Copies the lists. */
    public LoadBalance {
        servers = List.copyOf(servers);
        changes = List.copyOf(changes);
    }

    /** A kind of load that is distributed over the servers. */
    public enum Load {
        /** The hash space owned at the end of the run, counting all replicas. */
        OWNERSHIP,
        /** The replicas of stored keys at the end of the run. */
        KEYS,
        /** The requests from clients and servers during the whole run. */
        REQUESTS
    }

    /**
     * The load of one server.
     *
     * @param weight its weight, at least 1
     * @param member whether it is on the ring at the end of the run
     * @param ownership its fraction of the hash space, counting all replicas, in billionths
     * @param keys the number of stored keys of which it owns a replica
     * @param requests the number of requests that it received
     * @param fairRequests its weighted share of the requests that all servers received while it was running
     */
    public record Server(
            String name, int weight, boolean member, long ownership, long keys, long requests, long fairRequests) {}

    /**
     * A membership change.
     *
     * @param name the servers that joined and left, such as {@code +n6} or {@code -n2}
     * @param replicas the number of replicas of the keys that were stored at that time
     * @param moved the number of those replicas that moved to a new owner
     * @param minimum the number of replicas that a perfectly balanced placement would move
     * @param isIncomplete whether the new owners had not received all data by the end of the run
     */
    public record Change(String name, long replicas, long moved, long minimum, boolean isIncomplete) {
        /** Returns the name for summaries and reports, which says if the change is incomplete. */
        public String label() {
            return isIncomplete ? name + " (incomplete)" : name;
        }
    }

    /** The most loaded server, and its load divided by its fair share. */
    public record Peak(String server, BigDecimal ratio) {}

    /** Returns the label for a kind of load in summaries and reports. */
    public String label(Load load) {
        return load == Load.KEYS ? item : load.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns each server's load divided by its fair share, rounded to two decimal places. An element is empty if the server has no share
     * or ran only briefly.
     */
    public List<Optional<BigDecimal>> ratios(Load load) {
        return exactRatios(load).stream()
                .map(ratio -> ratio.map(LoadBalance::rounded))
                .toList();
    }

    /** Returns the ratio of the {@link #peak} without rounding. */
    public Optional<BigDecimal> exactPeak(Load load) {
        return exactRatios(load).stream().flatMap(Optional::stream).max(Comparator.naturalOrder());
    }

    private List<Optional<BigDecimal>> exactRatios(Load load) {
        if (load == Load.REQUESTS) {
            long longest = longestPresence();
            return servers.stream()
                    .map(server -> MIN_PRESENCE * server.fairRequests < longest * server.weight
                            ? Optional.<BigDecimal>empty()
                            : divide(server.requests, server.fairRequests))
                    .toList();
        }
        List<Server> members = servers.stream().filter(Server::member).toList();
        long weights = members.stream().mapToLong(Server::weight).sum();
        long total = members.stream().mapToLong(server -> held(server, load)).sum();
        return servers.stream()
                .map(server -> divide(held(server, load) * weights, server.member ? total * server.weight : 0))
                .toList();
    }

    /** Returns the fair requests per unit of weight of the server that ran for the longest time. */
    private long longestPresence() {
        return servers.stream()
                .mapToLong(server -> server.fairRequests / server.weight)
                .max()
                .orElse(0);
    }

    private static long held(Server server, Load load) {
        return load == Load.KEYS ? server.keys : server.ownership;
    }

    /** Returns the server with the highest load relative to its fair share, or empty if there was no such load. */
    public Optional<Peak> peak(Load load) {
        List<Optional<BigDecimal>> ratios = ratios(load);
        return IntStream.range(0, servers.size())
                .filter(i -> ratios.get(i).isPresent())
                .mapToObj(i -> new Peak(servers.get(i).name, ratios.get(i).orElseThrow()))
                .max(Comparator.comparing(Peak::ratio));
    }

    /** Returns a warning if a transfer is incomplete, if the busiest server was often absent, or if too few keys are stored for a meaningful ratio. */
    public Optional<String> caveat() {
        if (changes.stream().anyMatch(Change::isIncomplete)) {
            return Optional.of("a transfer did not finish, so the ratios and the movement include " + item
                    + " that their new owners lack");
        }
        return tooFewKeys();
    }

    private Optional<String> tooFewKeys() {
        long stored =
                servers.stream().filter(Server::member).mapToLong(Server::keys).sum();
        return peak(Load.KEYS)
                                .filter(peak -> peak.ratio().compareTo(BigDecimal.ONE) > 0)
                                .isPresent()
                        && stored
                                < MIN_REPLICAS
                                        * servers.stream()
                                                .filter(Server::member)
                                                .count()
                ? Optional.of("the ratio for " + item
                        + " is partly chance, because the number of stored replicas is only "
                        + stored)
                : Optional.empty();
    }

    /** Returns the percentage of replicas that moved, summed over all membership changes. */
    public BigDecimal movedPercent() {
        return rounded(exactMovedPercent());
    }

    /** Returns {@link #movedPercent} without rounding. */
    public BigDecimal exactMovedPercent() {
        return percent(Change::moved);
    }

    /** Returns the percentage of replicas that a perfectly balanced placement would move, summed over all membership changes. */
    public BigDecimal minimumPercent() {
        return rounded(percent(Change::minimum));
    }

    private BigDecimal percent(ToLongFunction<Change> count) {
        return changes.stream()
                .map(change ->
                        divide(100 * count.applyAsLong(change), change.replicas).orElse(BigDecimal.ZERO))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static Optional<BigDecimal> divide(long dividend, long divisor) {
        return divisor == 0
                ? Optional.empty()
                : Optional.of(BigDecimal.valueOf(dividend).divide(BigDecimal.valueOf(divisor), MathContext.DECIMAL64));
    }

    private static BigDecimal rounded(BigDecimal value) {
        return value.setScale(DECIMALS, RoundingMode.HALF_UP);
    }
}
