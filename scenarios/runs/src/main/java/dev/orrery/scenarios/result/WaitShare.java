package dev.orrery.scenarios.result;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.latency.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A place at which some requests waited.
 *
 * @param node the name of the node; empty if the requests were in their clients
 * @param role the node's role at that time, or {@code down} or {@code paused}; empty if it had none
 * @param timer the timer that ended this wait with another attempt; empty if none did
 * @param weight the sum of the requests' shares of their own waits, in which a whole request has {@value #REQUEST}
 */
public record WaitShare(Wait.Kind kind, String node, String role, String timer, long weight) {
    /** The weight of one request, however long it waited. */
    public static final long REQUEST = 1_000_000;

    /** The percentage below which a kind of wait, or a node within it, is not named. */
    private static final int MIN_PERCENT = 5;

    private static final int MAX_NODES = 5;

    /** The name of the timer of {@link dev.orrery.sim.node.Host#request}. */
    public static final String REQUEST_TIMER = "request";

    /** Returns the sum for each place, the largest first. */
    public static List<WaitShare> sum(Stream<WaitShare> shares) {
        Map<WaitShare, Long> sums = new LinkedHashMap<>();
        shares.forEach(share -> sums.merge(share.weighing(0), share.weight, Long::sum));
        return sums.entrySet().stream()
                .map(sum -> sum.getKey().weighing(sum.getValue()))
                .sorted(Comparator.comparingLong(WaitShare::weight).reversed())
                .toList();
    }

    private WaitShare weighing(long other) {
        return new WaitShare(kind, node, role, timer, other);
    }

    /** Returns the total weight of some shares. */
    public static long total(List<WaitShare> shares) {
        return shares.stream().mapToLong(WaitShare::weight).sum();
    }

    /**
     * Returns phrases that follow the word "waited", such as {@code 82% in the queue of n4}, the largest first. If most of the wait was for
     * busy clients, the other phrases divide the time after a request was sent, which is what kept the clients busy.
     */
    public static List<String> describe(List<WaitShare> shares) {
        List<WaitShare> sent = shares.stream()
                .filter(share -> share.kind != Wait.Kind.BUSY_CLIENT)
                .toList();
        if (2 * total(sent) >= total(shares)) {
            return phrases(shares, "% ").toList();
        }
        return Stream.concat(phrases(shares, "% ").limit(1), phrases(sent, "% of the remaining time "))
                .toList();
    }

    private static Stream<String> phrases(List<WaitShare> shares, String unit) {
        long all = total(shares);
        return shares.stream()
                .collect(Collectors.groupingBy(WaitShare::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(same -> all > 0 && 100 * total(same) >= MIN_PERCENT * all)
                .sorted(Comparator.comparingLong(same -> -total(same)))
                .map(same -> Math.round(100.0 * total(same) / all)
                        + unit
                        + phrase(same.get(0).kind, nodes(same))
                        + timer(same));
    }

    private static String phrase(Wait.Kind kind, String nodes) {
        return switch (kind) {
            case TRANSIT -> "for messages in transit to or from " + nodes;
            case PARTITION -> "for messages to or from " + nodes + " that a partition dropped";
            case LOST -> "for messages to or from " + nodes + " that were lost";
            case OVERFLOW -> "for messages to or from " + nodes + " that a full queue dropped";
            case QUEUED -> "in the queue or on the CPU of " + nodes;
            case UNANSWERED -> "for a response from " + nodes;
            case REFUSED -> "after connections to " + nodes + " were refused";
            case REJECTED -> "for an error from " + nodes;
            case BACKOFF -> "in the client's backoff between attempts";
            case BUSY_CLIENT -> "for their own client, which was busy, paused or down";
            case CLIENT -> "in the client, before it sent anything";
        };
    }

    /**
     * Lists the nodes, each with the role in which it had most of its share, such as {@code n2 (leader), n1 and n3 (follower)}. A node that
     * had very little of the wait is omitted.
     */
    private static String nodes(List<WaitShare> same) {
        List<WaitShare> nodes =
                sum(same.stream().map(share -> new WaitShare(share.kind, share.node, share.role, "", share.weight)));
        Set<String> named = new TreeSet<>();
        Map<String, List<String>> byRole = new LinkedHashMap<>();
        for (WaitShare node : nodes) {
            if (100 * node.weight >= MIN_PERCENT * nodes.get(0).weight && named.add(node.node)) {
                byRole.computeIfAbsent(node.role, first -> new ArrayList<>()).add(node.node);
            }
        }
        if (named.size() > MAX_NODES) {
            return named.size() + " nodes";
        }
        byRole.values()
                .forEach(names ->
                        names.sort(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())));
        // Nodes without a role come last, or they would seem to have the next one.
        return byRole.entrySet().stream()
                .sorted(Comparator.comparing(role -> role.getKey().isEmpty()))
                .map(role ->
                        Counted.listed(role.getValue()) + (role.getKey().isEmpty() ? "" : " (" + role.getKey() + ")"))
                .collect(Collectors.joining(", "));
    }

    /** Names the timer that ended most of these waits, if there is one. */
    private static String timer(List<WaitShare> same) {
        return same.stream()
                .collect(Collectors.groupingBy(WaitShare::timer, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .filter(timer -> !timer.getKey().isEmpty() && 2 * total(timer.getValue()) > total(same))
                .map(timer -> timer.getKey().equals(REQUEST_TIMER)
                        ? ", until the attempt timed out"
                        : ", until '" + timer.getKey() + "' expired")
                .findFirst()
                .orElse("");
    }
}
