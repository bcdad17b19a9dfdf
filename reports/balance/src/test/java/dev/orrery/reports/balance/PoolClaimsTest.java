package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.PlacementSettings;
import dev.orrery.reports.keys.KeyFields;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.nodes.NodeFile;
import dev.orrery.reports.nodes.NodeGroup;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rate at which the log of a generated pool breaks an assumption, with times in seconds and in milliseconds. */
@Tag("slow")
final class PoolClaimsTest {
    @Test
    void atMostTwoOf200HealthyPoolsGetAClaim() throws IOException {
        List<String> claims = claims(GeneratedPool::healthy);
        assertTrue(claims.size() <= 2, String.join("\n", claims));
    }

    @Test
    void atMostTwoOf200HealthyPoolsOfCachesGetAClaim() throws IOException {
        List<String> claims = claims(GeneratedPool::ofCaches);
        assertTrue(claims.size() <= 2, String.join("\n", claims));
    }

    /** The even seeds have milliseconds, and the odd seeds have whole seconds. */
    @ParameterizedTest
    @CsvSource({"2, 30", "1, 23"})
    void sharedBottleneckIsFoundInMostOf30Logs(long firstSeed, int atLeast) throws IOException {
        List<Long> missed = new ArrayList<>();
        for (long seed = firstSeed; seed <= 60; seed += 2) {
            if (!brokenAssumptions(GeneratedPool.withBottleneck(seed)).containsKey(Assumption.INDEPENDENT_SERVERS)) {
                missed.add(seed);
            }
        }
        assertTrue(30 - missed.size() >= atLeast, "missed seeds " + missed);
    }

    private static List<String> claims(LongFunction<GeneratedPool> pools) throws IOException {
        List<String> claims = new ArrayList<>();
        for (long seed = 1; seed <= 200; seed++) {
            GeneratedPool pool = pools.apply(seed);
            Map<Assumption, String> broken = brokenAssumptions(pool);
            if (!broken.isEmpty()) {
                claims.add(pool + " " + broken);
            }
        }
        return claims;
    }

    private static Map<Assumption, String> brokenAssumptions(GeneratedPool pool) throws IOException {
        NodeGroup group = NodeFile.read(pool.configuration(), null, "");
        ChosenPlacement input = roundRobin(group);
        ReplayWindow window = new ReplayWindow(pool.servers());
        CacheReplay replay = pool.cacheSize() == 0 ? null : new CacheReplay(String.valueOf(pool.cacheSize()));
        TrafficReader.Traffic traffic = new TrafficReader(
                        input, KeyFields.of(null), LogOptions.DETECT, false, window, replay)
                .read(new ByteArrayInputStream(
                        String.join("\n", pool.log()).concat("\n").getBytes(UTF_8)));
        List<ReplayWindow.Entry> entries = window.entries();
        PoolConfig config = new PoolConfig(
                PoolConfig.serversOf(group),
                group,
                new PlacementSettings(Algorithm.NGINX, "", "", "", null),
                UnaryOperator.identity(),
                true);
        WarmCaches caches = replay == null
                ? null
                : new WarmCaches(
                        new Routes(replay, traffic.keys(), input.placement().members()), input, config, entries);
        PoolModel model = new PoolModel(
                entries, PoolConfig.serversOf(group), input, new SimulationInput(window, null, null), caches);
        return Assumption.brokenInLog(model, entries, window);
    }

    private static ChosenPlacement roundRobin(NodeGroup group) {
        return new ChosenPlacement(
                Algorithm.NGINX,
                "",
                null,
                Algorithm.NGINX.place(group.members()),
                null,
                true,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                UnaryOperator.identity(),
                true,
                group,
                true,
                null,
                null);
    }
}
