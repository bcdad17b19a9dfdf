package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.Spillover;
import dev.orrery.algorithms.proxy.Upstream.Credit;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A proxy's choice of a server for each attempt. */
final class Policy {
    private final Map<String, Upstream> servers = new LinkedHashMap<>();
    private @Nullable KeyPlacement placement;
    private final BalancingPolicy rule;
    private final String name;
    private final boolean isHaproxy;
    private final boolean balancesConnections;
    private final long zoneMinServers;
    private final long panicPercent;
    private final Host host;

    Policy(Options options, Host host) {
        this.name = options.get(ProxyOptions.POLICY);
        this.isHaproxy = ProxyOptions.isHaproxy(options);
        this.balancesConnections = options.get(ProxyOptions.CONNECTIONS) > 0;
        this.zoneMinServers = options.get(ProxyOptions.ZONE_MIN_SERVERS);
        this.panicPercent = options.get(ProxyOptions.PANIC_THRESHOLD);
        this.host = host;
        rule = switch (name) {
            case "round-robin", "hash" -> this::ownerOrNext;
            case "least-connections" -> choice -> leastConnections(filter(choice.primaries, choice.isCandidate));
            case "random" -> choice -> random(choice.primaries, choice.isCandidate);
            case "two-choices" -> choice -> twoChoices(choice.primaries, choice.isCandidate);
            default ->
                Objects.requireNonNull(ProxyOptions.OWN_POLICIES.get(name)).create();
        };
    }

    /** Applies a change of the pool. The rule keeps its state. */
    void reload(List<Upstream> pool, @Nullable KeyPlacement changed) {
        servers.clear();
        pool.forEach(server -> servers.put(server.name(), server));
        placement = changed;
    }

    void completed(Upstream server, long latencyNanos, boolean succeeded) {
        rule.completed(server, latencyNanos, succeeded, host.clock().monotonic());
    }

    private long load(Upstream server) {
        return balancesConnections ? server.connections : server.inFlight;
    }

    private int compareLoad(Upstream one, Upstream other) {
        return Long.compare(load(one) * other.weight(), load(other) * one.weight());
    }

    private long nextLoad(Upstream server) {
        return load(server) == 0 ? 0 : load(server) + 1;
    }

    /** Applies HAProxy's order for least connections, in which the server whose load has been unchanged the longest wins a tie. */
    private int compareNextLoad(Upstream one, Upstream other) {
        int order = Long.compare(nextLoad(one) * other.weight(), nextLoad(other) * one.weight());
        return order == 0 ? Long.compare(one.changed, other.changed) : order;
    }

    /** Returns whether so few servers are healthy that the health checks are ignored. */
    boolean isPanicking() {
        if (panicPercent == 0) {
            return false;
        }
        List<Upstream> primaries = filter(servers.values(), server -> server.config.isPrimary());
        return 100L * filter(primaries, Upstream::isHealthy).size() < panicPercent * primaries.size();
    }

    /** Returns the test for the servers that may get requests now. */
    Predicate<Upstream> usable() {
        return isPanicking() ? server -> server.config.server().up() : Upstream::isAvailable;
    }

    /** Returns the hash that decides a key's server, as {@link KeyPlacement#hash} does; null if the key does not decide. */
    @Nullable
    Long hash(String key) {
        return placement == null || key.isEmpty() || !name.equals("hash") ? null : placement.hash(key);
    }

    /**
     * Returns the server for an attempt; null if none is available.
     *
     * @param zone the client's zone; empty if it has none
     * @param tried the servers of the request's earlier attempts. nginx excludes all of them, and HAProxy avoids the last if it can
     */
    @Nullable
    Upstream choose(String key, @Nullable Long hash, String zone, List<Upstream> tried) {
        List<Upstream> available = filter(
                servers.values(), usable().and(server -> isHaproxy || !(server.isFull() || tried.contains(server))));
        List<Upstream> all = preferZone(zone, filter(available, server -> !server.config.isBackup()));
        List<Upstream> free = filter(all, server -> !server.isFull());
        // HAProxy's ring ignores connection limits, so a request may wait although another server is free.
        boolean usesRing = hash != null || name.equals("random") || name.equals("two-choices");
        List<Upstream> primaries = usesRing || free.isEmpty() ? all : free;
        if (primaries.isEmpty()) {
            return available.isEmpty() ? null : backup(available);
        }
        Predicate<Upstream> isFresh =
                server -> tried.isEmpty() || primaries.size() == 1 || !server.equals(tried.get(tried.size() - 1));
        if (rule.choose(new Choice(primaries, isFresh, hash, key, host)) instanceof Upstream chosen
                && (placement != null || (primaries.contains(chosen) && isFresh.test(chosen)))) {
            return chosen;
        }
        throw new IllegalStateException("the policy " + name + " must return one of choice.candidates()");
    }

    /** Returns the candidates in the client's zone if there are enough of them, and otherwise all candidates. */
    private List<Upstream> preferZone(String zone, List<Upstream> candidates) {
        if (zoneMinServers == 0 || zone.isEmpty() || isPanicking()) {
            return candidates;
        }
        List<Upstream> local = filter(candidates, server -> server.zone.equals(zone));
        return local.size() >= zoneMinServers ? local : candidates;
    }

    private Upstream ownerOrNext(Choice choice) {
        return choice.hash == null
                ? nextAccepted(choice.primaries, choice.isCandidate)
                : owner(
                        choice.hash,
                        choice.primaries,
                        choice.isCandidate.and(server -> hasRoom(server, choice.primaries)));
    }

    private Upstream backup(List<Upstream> backups) {
        if (isHaproxy) {
            return backups.get(0);
        }
        return name.equals("least-connections") ? leastConnections(backups) : roundRobin(backups);
    }

    /** Skips the turns of a server that a retry avoids, so that the order of later turns does not change. */
    private Upstream nextAccepted(List<Upstream> candidates, Predicate<Upstream> accepted) {
        Upstream server = roundRobin(candidates);
        while (!accepted.test(server)) {
            server = roundRobin(candidates);
        }
        return server;
    }

    /** Applies smooth weighted round robin, which interleaves the turns of a heavy server with the other turns. */
    private Upstream roundRobin(List<Upstream> candidates) {
        Upstream best = candidates.get(0);
        String zone = best.zone;
        boolean isWithinZone = zoneMinServers > 0 && candidates.stream().allMatch(server -> server.zone.equals(zone));
        Function<Upstream, Credit> credit = server -> isWithinZone ? server.zoneCredit : server.credit;
        long total = 0;
        for (Upstream server : candidates) {
            total += server.earn(credit.apply(server));
            best = credit.apply(server).value > credit.apply(best).value ? server : best;
        }
        credit.apply(best).value -= total;
        return best;
    }

    private Upstream leastConnections(List<Upstream> candidates) {
        if (isHaproxy) {
            return Collections.min(candidates, this::compareNextLoad);
        }
        Upstream least = Collections.min(candidates, this::compareLoad);
        return roundRobin(filter(candidates, server -> compareLoad(server, least) == 0));
    }

    /** Compares two random servers. HAProxy may choose the same server twice. */
    private Upstream twoChoices(List<Upstream> candidates, Predicate<Upstream> accepted) {
        Upstream first = random(candidates, accepted);
        Upstream second =
                random(candidates, isHaproxy || candidates.size() == 1 ? accepted : server -> !server.equals(first));
        return compareLoad(first, second) < 0 ? first : second;
    }

    /** Chooses by weight. HAProxy chooses a point on its ring instead, which is uneven for low weights. */
    private Upstream random(List<Upstream> candidates, Predicate<Upstream> accepted) {
        if (isHaproxy) {
            return owner(host.random().next() >>> Integer.SIZE, candidates, accepted);
        }
        List<Upstream> choices = filter(candidates, accepted);
        long ticket = host.random().below(weight(choices));
        int index = 0;
        while (ticket >= choices.get(index).weight()) {
            ticket -= choices.get(index++).weight();
        }
        return choices.get(index);
    }

    private Upstream owner(long hash, List<Upstream> candidates, Predicate<Upstream> accepted) {
        Placement current = Objects.requireNonNull(placement).among(candidates);
        // A placement that still has the failed servers has no failover, so nothing moves a key.
        if (current.members().size() > candidates.size()) {
            return server(current.owner(hash));
        }
        Predicate<Member> isAccepted = member -> accepted.test(server(member));
        Member first =
                Spillover.first(current, hash, isAccepted.and(member -> takes(server(member), hash, candidates)));
        // A server in its slow start must take a key that no other server can take.
        return server(isAccepted.test(first) ? first : Spillover.first(current, hash, isAccepted));
    }

    /** During its slow start, a server takes a growing part of its keys, so that its share follows its weight. */
    private static boolean takes(Upstream server, long hash, List<Upstream> candidates) {
        if (!server.isWarming()) {
            return true;
        }
        long fullWeights = candidates.stream().mapToLong(Upstream::fullWeight).sum();
        return new RandomStream(hash).below(1000) * weight(candidates)
                < 1000 * (server.weight() / server.fullWeight()) * fullWeights;
    }

    private Upstream server(Member member) {
        return Objects.requireNonNull(servers.get(member.name()));
    }

    /** Returns whether a server is below its load bound. As in HAProxy, the slots are divided by weight, and each server has at least one. */
    private boolean hasRoom(Upstream server, List<Upstream> candidates) {
        long factor = Objects.requireNonNull(placement).balanceFactor();
        if (factor == 0 || server.inFlight == 0) {
            return true;
        }
        long inFlight =
                servers.values().stream().mapToLong(each -> each.inFlight).sum();
        long slots = ((inFlight + 1) * factor + 99) / 100;
        long before = weight(candidates.subList(0, candidates.indexOf(server)));
        long total = weight(candidates);
        return server.inFlight < (before + server.weight()) * slots / total - before * slots / total;
    }

    private static long weight(List<Upstream> servers) {
        return servers.stream().mapToLong(Upstream::weight).sum();
    }

    private static List<Upstream> filter(Collection<Upstream> servers, Predicate<Upstream> included) {
        List<Upstream> kept = new ArrayList<>(servers);
        kept.removeIf(included.negate());
        return kept;
    }
}
