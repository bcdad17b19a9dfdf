package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.nodes.BalanceRun.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.text.Format;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The numbers that {@code balance} quotes are those of the report that follows its advice, or that lacks the failed node. */
final class BalanceAdviceTest {
    private static final String WEIGHTED = "a,b,c=2,d";
    private static final String HAPROXY =
            "backend u~balance uri~hash-type consistent %s~server a x:1 weight 50~server b x:2 weight 50~server c x:3 weight 50";

    /** The characters that fit into three lines of 96, if each line break wastes ten. */
    private static final int MAX_ADVICE = 3 * 96 - 2 * 10;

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

    @Test
    void spreadingTheHotKeysGivesTheQuotedLoad() throws IOException {
        JsonNode before = json(WEIGHTED, skewed(0), "-a=rendezvous");

        assertTrue(
                advice(before).contains(" to " + Format.times(loadAfterSpreading(spreadKeys(before)))), advice(before));
    }

    @Test
    void noFewerHotKeysReachTheTarget() throws IOException {
        int advised = spreadKeys(json(WEIGHTED, skewed(0), "-a=rendezvous"));

        assertTrue(loadAfterSpreading(advised) <= 1.1);
        assertTrue(loadAfterSpreading(advised - 1) > 1.1);
    }

    /** Returns a table of keys with falling popularity, without its hottest keys. */
    private static List<String> skewed(int omitted) {
        return lines(1_001 - omitted, i -> i == 0 ? "key,requests" : "/" + (i + omitted) + "," + requests(i + omitted));
    }

    private static int requests(int rank) {
        return 1 + 100_000 / (rank * rank);
    }

    private static int spreadKeys(JsonNode report) {
        return Integer.parseInt(advice(report).replaceAll("\\D*(\\d+) keys.*", "$1"));
    }

    /** Places the other keys, and adds each node's fair share of the requests for the hottest keys. */
    private double loadAfterSpreading(int count) throws IOException {
        JsonNode rest = json(WEIGHTED, skewed(count), "-a=rendezvous");
        double spread =
                IntStream.rangeClosed(1, count).map(BalanceAdviceTest::requests).sum();
        double total = spread + rest.get("requests").asDouble();
        return rest.get("nodes")
                .valueStream()
                .mapToDouble(node ->
                        (node.get("requests").asDouble() / node.get("fairShare").asDouble() + spread) / total)
                .max()
                .orElseThrow();
    }

    @Test
    void avalancheGivesTheQuotedLoad() throws IOException {
        List<String> urls = lines(900, i -> "/" + (100 + i));

        assertQuotes(
                json(HAPROXY.formatted("djb2"), urls), json(HAPROXY.formatted("djb2 avalanche"), urls), "requests");
    }

    @Test
    void boundedLoadsGiveTheQuotedLoad() throws IOException {
        List<String> keys = lines(60, i -> "user:" + i);
        JsonNode before = json("a,b,c,d,e,f", keys, "-a=rendezvous");
        String size = advice(before).replaceAll(".*--size (\\d+).*", "$1");

        assertQuotes(before, json("a,b,c,d,e,f", keys, "-a=bounded", "--size=" + size), "requests");
    }

    @Test
    void balanceFactorIsNotAdvisedBecauseItsCostIsUnknown() throws IOException {
        assertFalse(advice(json(HAPROXY.formatted("sdbm avalanche"), skewed(0))).contains("balance-factor"));
    }

    @Test
    void kafkaIsNotAdvisedAnotherAlgorithm() throws IOException {
        assertFalse(advice(json("0~1~2~3~4~5", lines(50, i -> "k" + i), "-a=kafka"))
                .contains("--algorithm"));
    }

    private static String advice(JsonNode report) {
        return report.get("recommendation").asString();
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
        String advice = advice(before);
        assertTrue(
                advice.contains(Format.times(before.at(field).asDouble()) + " to "
                        + Format.times(after.at(field).asDouble())),
                advice);
    }

    private JsonNode json(String configuration, List<String> keys, String... options) throws IOException {
        JsonNode report = new BalanceRun(directory, configuration, keys).json(options);
        assertTrue(advice(report).length() <= MAX_ADVICE, advice(report));
        return report;
    }
}
