package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.PlacementSettings;
import dev.orrery.reports.balance.ReplayWindow.Entry;
import dev.orrery.reports.balance.RoutedCaches.Lookups;
import dev.orrery.sim.workload.CacheEntry;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The servers' caches as the earlier requests of a log left them for the simulated requests. */
final class WarmCaches {
    /** The part that a cache played in a logged request. */
    enum Lookup {
        HIT,
        MISS,
        /** A miss in a cache that the log had not filled yet, so that the real cache may have had the entry. */
        COLD,
        NONE
    }

    /**
     * The caches after one policy has filled them.
     *
     * @param contents the entries by the name of their server
     * @param cold the fraction of the simulated requests that miss a cache that is not full yet
     */
    record State(Map<String, List<CacheEntry>> contents, double cold) {
        static final State NONE = new State(Map.of(), 0);

        /** Returns the contents by the position of their server among some names. */
        Map<Integer, List<CacheEntry>> of(List<String> servers) {
            Map<Integer, List<CacheEntry>> byPosition = new TreeMap<>();
            servers.forEach(name -> byPosition.put(byPosition.size(), contents.getOrDefault(name, List.of())));
            return byPosition;
        }
    }

    final CacheReplay replay;
    private final ChosenPlacement input;
    private final PoolConfig config;
    private final Routes routes;
    private final List<Entry> simulated;
    private final RoutedCaches logged;
    private final Lookups lookups;

    WarmCaches(Routes routes, ChosenPlacement input, PoolConfig config, List<Entry> simulated) {
        this.replay = routes.replay();
        this.input = input;
        this.config = config;
        this.routes = routes;
        this.simulated = simulated;
        logged = new RoutedCaches(
                replay, routes.logged().orElseGet(() -> route(input.isHypothetical() ? null : config.hashing())));
        lookups = logged.lookups(replay.size);
    }

    private IntUnaryOperator route(@Nullable PlacementSettings hashing) {
        if (hashing == null) {
            return routes.inTurn(routes.nodes());
        } else if (hashing.equals(config.hashing())) {
            return routes.byKey(input.placement());
        }
        Placement other = hashing.place(config.lines());
        return routes.byKey(other, key -> other.hash(config.key(key)));
    }

    /** Returns whether a request hit the cache of the server that really got it. */
    Lookup lookup(Entry request) {
        int position = request.position();
        if (position < 0 || !replay.isCacheable(position)) {
            return Lookup.NONE;
        }
        return lookups.hits().get(position) ? Lookup.HIT : lookups.cold().get(position) ? Lookup.COLD : Lookup.MISS;
    }

    CacheEntry entry(Entry request) {
        if (lookup(request) == Lookup.NONE) {
            return CacheEntry.NONE;
        }
        int entry = replay.entryOf(request.position());
        return new CacheEntry(entry, replay.sizeOf(entry));
    }

    /** Returns whether the log or the hashing shows the server of each request. Otherwise, some logged hits count as misses, and the other way round. */
    boolean knowsServers() {
        return !input.isHypothetical() || routes.logged().isPresent();
    }

    /** Returns the fraction of the simulated, cacheable requests that missed in the log. */
    double missRate() {
        return simulated.stream()
                .map(this::lookup)
                .filter(lookup -> lookup != Lookup.NONE)
                .mapToInt(lookup -> lookup == Lookup.HIT ? 0 : 1)
                .average()
                .orElse(0);
    }

    /** Returns the caches as the logged servers filled them. */
    State asLogged() {
        return state(logged);
    }

    /** Returns the caches as a policy would have filled them. Without hashing, that is like round robin. */
    State under(PoolConfig.Policy policy) {
        return state(new RoutedCaches(replay, route(policy.hashing())));
    }

    private State state(RoutedCaches caches) {
        int[] positions = simulated.stream()
                .mapToInt(Entry::position)
                .filter(position -> position >= 0)
                .toArray();
        BitSet needed = new BitSet();
        Arrays.stream(positions).map(replay::entryOf).forEach(needed::set);
        int first = Arrays.stream(positions).min().orElse(0);
        Map<String, List<CacheEntry>> contents = new LinkedHashMap<>();
        for (int node = 0; node < routes.nodes().size(); node++) {
            contents.put(routes.nodes().get(node).name(), caches.contents(node, first, needed));
        }
        BitSet cold = caches.lookups(replay.size).cold();
        return new State(
                contents, (double) Arrays.stream(positions).filter(cold::get).count() / simulated.size());
    }
}
