package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.ReplayWindow.Entry;
import dev.orrery.sim.workload.TimedRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The conversion of logged requests to the arrivals of a scenario, which still lack their service times. */
record LoggedArrivals(ChosenPlacement input, @Nullable WarmCaches caches) {
    private static final long MICROSECOND = 1_000;

    /** Returns the arrivals for the scenario that is written. URLs may hold secrets, so hypothetical hashing gets pseudonyms. */
    List<TimedRequest> of(List<Entry> requests, PoolConfig config) {
        return input.assumed() ? convert(requests, this::pseudonym) : withRealKeys(requests, config);
    }

    /** Returns the arrivals with the keys that a configuration hashes. */
    List<TimedRequest> withRealKeys(List<Entry> requests, PoolConfig config) {
        return convert(requests, (logged, _) -> new String(config.key(logged), UTF_8));
    }

    private List<TimedRequest> convert(List<Entry> requests, BiFunction<byte[], Integer, String> keyOf) {
        Map<String, String> keys = new LinkedHashMap<>();
        List<TimedRequest> arrivals = new ArrayList<>();
        for (Entry request : requests) {
            long at = request.at() - requests.getFirst().at();
            String key = keys.computeIfAbsent(
                    request.key(), logged -> keyOf.apply(logged.getBytes(ISO_8859_1), keys.size()));
            TimedRequest.Cached cached =
                    caches == null ? null : new TimedRequest.Cached(TimedRequest.NO_WORK, caches.entry(request));
            arrivals.add(new TimedRequest(at - at % MICROSECOND, TimedRequest.NO_WORK, key, cached));
        }
        return arrivals;
    }

    /** Returns a key with the same owner. */
    private String pseudonym(byte[] logged, int number) {
        if (logged.length == 0) {
            return "";
        }
        Placement ring = input.placement();
        Member owner = ring.owner(ring.hash(logged));
        return IntStream.range(0, 10 * PoolConfig.MAX_SERVERS)
                .mapToObj(attempt -> "k" + number + "-" + attempt)
                .filter(key -> ring.owner(ring.hash(key.getBytes(UTF_8))).equals(owner))
                .findFirst()
                .orElse("k" + number);
    }
}
