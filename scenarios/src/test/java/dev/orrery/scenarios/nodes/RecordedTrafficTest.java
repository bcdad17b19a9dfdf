package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.PlacementSettings;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Logs that nginx 1.22 and HAProxy 2.6 wrote, with their configurations and the requests that each server really got. */
final class RecordedTrafficTest {
    private static final Path RECORDED = Recording.DIRECTORY.resolve("recorded");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "uri-decoded-twice.conf, 9 12 10 9",
        "uri-with-args.conf, 17 10 13",
        "repeated-server.conf, 4 11 15",
        "repeated-weights.conf, 10 6 24",
        "repeated-plain.conf, 23 11 6",
        "captured-host.cfg, 7 9 14",
        "captured-second.cfg, 10 9 11",
        "escaped-url.cfg, 9 12 9",
        "backslashes.cfg, 6 10 14",
        "empty-parameter.cfg, 4 3 23",
        "empty-fetch.cfg, 4 3 23"
    })
    void eachServerGetsItsRealRequestsWithoutAWarning(String configuration, String requests) throws IOException {
        JsonNode report = recorded(configuration).json("--threshold=2.5");
        assertEquals(
                requests,
                report.get("nodes")
                        .valueStream()
                        .map(node -> node.get("requests").asString())
                        .collect(Collectors.joining(" ")));
        assertEquals("[]", report.get("warnings").toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"repeated-server.conf", "captured-host.cfg", "empty-parameter.cfg"})
    void unevenLoadFails(String configuration) throws IOException {
        assertEquals(1, recorded(configuration).outcome("--threshold=1.25").exitCode());
    }

    /** The logs suggest 10 requests for each server, but the first server got all 40. */
    @ParameterizedTest
    @CsvSource({"uri-decoded.conf, --quiet", "uri-without-query.conf, --quiet", "uri-without-query.conf, --field=uri"})
    void keyThatIsRebuiltFromTheDecodedPathIsInconclusive(String configuration, String option) throws IOException {
        assertEquals(
                3, recorded(configuration).outcome("--threshold=1.25", option).exitCode());
    }

    @Test
    void loggingTheHashedVariableAllowsAPass() throws IOException {
        BalanceRun run = recorded("uri-without-query.conf");
        String configuration = run.configuration().replace("\"$uri\"", "\"$request_uri\"");
        assertEquals(
                0,
                new BalanceRun(directory, configuration, run.keys())
                        .outcome("--threshold=1.25")
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource({"--quiet, 3", "--log-format=url=uri, 0"})
    void jsonFieldUriIsTheUrlOnlyIfTheUserSaysSo(String option, int exitCode) throws IOException {
        String configuration = recorded("uri-decoded.conf").configuration().replaceFirst("log_format.*", "");
        BalanceRun run = new BalanceRun(
                directory, configuration, recorded("uri-decoded.conf").keys());
        assertEquals(exitCode, run.outcome("--threshold=1.25", option).exitCode());
    }

    @Test
    void keyFromAQueryThatWasNotLoggedIsRejected() throws IOException {
        BalanceRun run = recorded("uri-without-query.conf");
        String configuration = run.configuration().replace("hash $request_uri", "hash $uri$arg_id");
        assertEquals(
                2,
                new BalanceRun(directory, configuration, run.keys()).outcome().exitCode());
    }

    @Test
    void removingAServerKeepsTheRepeatedLinesOfOthers() throws IOException {
        BalanceRun run = recorded("repeated-plain.conf");
        Path edited = Files.writeString(
                directory.resolve("edited.conf"), run.configuration().replace("server 127.0.0.1:44312;", ""));
        assertEquals(
                run.json("--then=@" + edited).at("/changes/0/nodes"),
                run.json("--then=127.0.0.1:44311=3,127.0.0.1:44313").at("/changes/0/nodes"));
    }

    @Test
    void repeatedServerIsNotSimulated() throws IOException {
        assertEquals(2, recorded("repeated-plain.conf").outcome("--simulate").exitCode());
    }

    /** Both servers refused the first request. nginx logged the upstream's name for the others, with the status of its error page. */
    @Test
    void upstreamBehindAnErrorPageIsNoServer() {
        Outcome outcome = orrery(
                "report",
                RECORDED.resolve("error-page.log").toString(),
                "--log-format=@" + RECORDED.resolve("error-page.conf"),
                "--out=" + directory.resolve("report"),
                "--json");
        JsonNode servers = new JsonMapper().readTree(outcome.out()).get("servers");
        assertEquals(
                List.of("", "127.0.0.1:44317"),
                servers.valueStream()
                        .map(server -> server.get("name").asString())
                        .toList());
    }

    /** The file shows where pylibmc 1.6.3 with libmemcached 1.1.4 and the behaviour {@code ketama} stored each key. */
    @Test
    void libmemcachedWithoutWeightsStoresKeysAsRecorded() throws IOException {
        Placement ring = new PlacementSettings(Algorithm.KETAMA, "libmemcached-unweighted", "", "", null)
                .place(Members.named("127.0.0.1:43501", "127.0.0.1:43502", "127.0.0.1:43503", "127.0.0.1:43504"));
        List<String> stored = Files.readAllLines(RECORDED.resolve("pylibmc.tsv"));
        List<String> placed = stored.stream()
                .map(line -> line.substring(0, line.indexOf('\t')))
                .map(key -> key + "\t"
                        + ring.owner(ring.hash(key.getBytes(StandardCharsets.UTF_8)))
                                .name())
                .toList();
        assertEquals(stored, placed);
    }

    /** A key that is spelled like the label of a point lands on that point. */
    @Test
    void libmemcachedWithoutWeightsUsesAnotherHashForItsPointsToo() {
        Placement ring = new PlacementSettings(Algorithm.KETAMA, "libmemcached-unweighted", "md5", "", null)
                .place(Members.named("a", "b", "c", "d"));
        for (int point = 0; point < 100; point++) {
            byte[] key = ("c-" + point).getBytes(StandardCharsets.UTF_8);
            assertEquals("c", ring.owner(ring.hash(key)).name());
        }
    }

    private BalanceRun recorded(String configuration) throws IOException {
        return new BalanceRun(
                directory,
                Files.readString(RECORDED.resolve(configuration)),
                Files.readAllLines(RECORDED.resolve(configuration.replaceFirst("\\w+$", "log"))));
    }
}
