package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.nodes.BalanceRun.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.text.Format;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The numbers that {@code balance} quotes are those of the report that follows its advice, or that lacks the failed node. */
final class BalanceAdviceTest {
    @TempDir
    private Path directory;

    @Test
    void subnetIsSpreadByHashingTheWholeAddress() throws IOException {
        List<String> clients = lines(240, i -> "192.0.2." + i);
        String upstream = "upstream u { %s; server a:1; server b:1; server c:1; }";

        assertQuotes(
                json(upstream.formatted("ip_hash"), clients),
                json(upstream.formatted("hash $remote_addr consistent"), clients),
                "requests");
    }

    @Test
    void sharedHashTagIsSpreadByRemovingItsBraces() throws IOException {
        assertQuotes(
                json("a,b,c", lines(900, i -> "{app}:" + i), "-a=redis"),
                json("a,b,c", lines(900, i -> "app:" + i), "-a=redis"),
                "requests");
    }

    @Test
    void adviceWithReplicasQuotesTheirLoad() throws IOException {
        List<String> keys = lines(20_000, i -> "user:" + (i + 1));

        assertQuotes(json("a,b,c,d", keys, "-r=2", "--size=8"), json("a,b,c,d", keys, "-r=2", "--size=64"), "replicas");
    }

    /** The larger number of keys is placed again only in part. */
    @ParameterizedTest
    @ValueSource(ints = {2_000, 101_000})
    void failureWithReplicasHasTheirLoad(int count) throws IOException {
        List<String> keys = lines(count, i -> "user:" + i);
        JsonNode worst = json("a~b~c~d", keys, "-r=2").at("/failures/0");
        JsonNode without = json("a~b~c~d".replace(worst.get("failed").asString(), ""), keys, "-r=2");

        assertEquals(
                without.at("/balance/replicas/maxOverMean").asDouble() * 4 / 3,
                worst.get("peakLoad").asDouble(),
                1e-5);
    }

    @Test
    void movesToANewZoneAreNotNeedless() throws IOException {
        String nodes = "a=2@east,b@east,c@west,d@west";
        JsonNode report =
                json(nodes, lines(2_000, i -> "user:" + i), "-r=2", "--across-zones", "--then=" + nodes + ",e@north");

        assertEquals(0, report.at("/changes/0/replicaNeedless").asDouble());
    }

    private static void assertQuotes(JsonNode before, JsonNode after, String load) {
        String field = "/balance/" + load + "/maxOverMean";
        String advice = before.get("recommendation").asString();
        assertTrue(
                advice.contains(Format.times(before.at(field).asDouble()) + " to "
                        + Format.times(after.at(field).asDouble())),
                advice);
    }

    private JsonNode json(String configuration, List<String> keys, String... options) throws IOException {
        return new BalanceRun(directory, configuration, keys).json(options);
    }
}
