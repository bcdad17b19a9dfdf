package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.reports.keys.KeyFields;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.nodes.NodeFile;
import dev.orrery.reports.nodes.NodeGroup;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rate at which the log of a generated pool breaks an assumption, with times in seconds and in milliseconds. */
@Tag("slow")
final class PoolClaimsTest {
    @Test
    void atMostTwoOf200HealthyPoolsGetAClaim() throws IOException {
        List<String> claims = new ArrayList<>();
        for (long seed = 1; seed <= 200; seed++) {
            GeneratedPool pool = GeneratedPool.healthy(seed);
            Map<Assumption, String> broken = brokenAssumptions(pool);
            if (!broken.isEmpty()) {
                claims.add(pool + " " + broken);
            }
        }
        assertTrue(claims.size() <= 2, String.join("\n", claims));
    }

    /** The even seeds have milliseconds. */
    @ParameterizedTest
    @ValueSource(longs = {2, 4, 6, 8, 10, 12, 14, 16, 18, 20})
    void sharedBottleneckIsFound(long seed) throws IOException {
        assertTrue(brokenAssumptions(GeneratedPool.withBottleneck(seed)).containsKey(Assumption.INDEPENDENT_SERVERS));
    }

    private static Map<Assumption, String> brokenAssumptions(GeneratedPool pool) throws IOException {
        NodeGroup group = NodeFile.read(pool.configuration(), null, "");
        ChosenPlacement input = roundRobin(group);
        ReplayWindow window = new ReplayWindow(pool.servers());
        new TrafficReader(input, KeyFields.of(null), LogOptions.DETECT, false, window, null)
                .read(new ByteArrayInputStream(
                        String.join("\n", pool.log()).concat("\n").getBytes(UTF_8)));
        List<ReplayWindow.Entry> entries = window.entries();
        PoolModel model = new PoolModel(
                entries, PoolConfig.serversOf(group), input, new SimulationInput(window, null, null), null);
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
