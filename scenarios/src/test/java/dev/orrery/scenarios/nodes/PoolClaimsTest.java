package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The rate at which {@code balance --simulate} finds a broken assumption in generated pools, with times in seconds and in milliseconds. */
@Tag("long")
@Tag("reports")
final class PoolClaimsTest {
    @TempDir
    private Path directory;

    @Test
    void atMostTwoOf200HealthyPoolsGetAClaim() throws IOException {
        List<String> claims = new ArrayList<>();
        for (long seed = 1; seed <= 200; seed++) {
            GeneratedPool pool = GeneratedPool.healthy(seed);
            JsonNode broken = brokenAssumptions(pool);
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
        assertEquals(
                "independent-servers",
                brokenAssumptions(GeneratedPool.withBottleneck(seed)).path(0).asString());
    }

    private JsonNode brokenAssumptions(GeneratedPool pool) throws IOException {
        return new BalanceRun(directory, pool.configuration(), pool.log())
                .json("--simulate")
                .at("/simulation/brokenAssumptions");
    }
}
