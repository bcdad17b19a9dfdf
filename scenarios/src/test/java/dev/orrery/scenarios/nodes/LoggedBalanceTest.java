package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.nodes.BalanceRun.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of which lines of a log count for which server in {@code balance}. */
@Tag("slow")
final class LoggedBalanceTest {
    private static final String POOL = "upstream u { server a0; server a1:80; server a2:80; }";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"'', ~, ''", "[, ',', ]", "'lb nginx: ', '~lb nginx: ', ''"})
    void otherUpstreamIsSkippedInEachFormOfJson(String start, String separator, String end) throws IOException {
        List<String> objects =
                lines(9, i -> "{\"ts\":1772618400,\"url\":\"/\",\"server\":\"a:" + (i < 2 ? 1 : 2) + "\"}");
        String log = start + String.join(separator.replace('~', '\n'), objects) + end;
        String configuration = "upstream u { hash $uri; server a:1; } upstream v { server a:2; }";
        assertEquals(
                2,
                new BalanceRun(directory, configuration, List.of(log))
                        .json()
                        .get("requests")
                        .asInt());
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 3", "30, 2"})
    void overOnePercentOfUnreadableLinesPreventAPass(int unreadable, int exitCode) throws IOException {
        List<String> log = lines(200, i -> i < unreadable ? "\"GET /hot HTTP/1.1\"" : access(i % 3));
        assertEquals(
                exitCode,
                new BalanceRun(directory, POOL, log).outcome("--threshold=2").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"2, --quiet, true", "3, --quiet, false", "2, --simulate, true", "3, --simulate, false"})
    void conclusionEndsWithTheIdleServer(int used, String option, boolean isListed) throws IOException {
        new BalanceRun(directory, POOL, lines(12, i -> access(i % used))).json(option);
        assertEquals(
                isListed,
                Files.readString(directory.resolve("report/report.html")).matches("(?s).*(to|for) a2:80\\.<.*"));
    }

    @ParameterizedTest
    @CsvSource({
        "server web1:80; server web2:80; server web3:80;, 0",
        "server web:80;, 0",
        "server a:80; server b:80; server c:80; server d:80;, 3"
    })
    void addressesStandForHostNamesUnlessOneMayBeIdle(String servers, int exitCode) throws IOException {
        List<String> log = lines(12, i -> access(0).replace("a0:80", "10.0.0." + i % 3 + ":80"));

        assertEquals(
                exitCode,
                new BalanceRun(directory, "upstream u { " + servers + " }", log)
                        .outcome("--threshold=1.2")
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 3"})
    void keysShowWhichAddressAHashedNameHas(boolean followsRing, int exitCode) throws IOException {
        ReferenceCaches.Pool named = new ReferenceCaches.Pool(true, List.of("web1:80", "web2:80", "web3:80"));
        List<String> log = new ReferenceCaches(1, 30, 200)
                .log(new ReferenceCaches.Pool(followsRing, named.servers())).stream()
                        .map(line -> line.replace("web", "10.0.0."))
                        .toList();

        assertEquals(
                exitCode,
                new BalanceRun(directory, named.configuration(), log)
                        .outcome("--log-format=url=url", "--threshold=3")
                        .exitCode(),
                "seed 1");
    }

    @Test
    void strayAddressDoesNotClaimAHostName() throws IOException {
        List<String> log =
                lines(400, i -> access(0).replace("a0:80", i == 7 ? "10.0.0.9:1" : "10.0.0.1:" + (1 + i % 2)));

        assertEquals(
                0,
                new BalanceRun(directory, "upstream u { server a:1; server b:2; }", log)
                        .outcome("--threshold=1.2")
                        .exitCode());
    }

    @Test
    void fitCountsAServerWithTheDefaultPort() throws IOException {
        BalanceRun run = new BalanceRun(directory, POOL, lines(12, i -> access(i % 3)));
        assertEquals(
                1,
                run.json("--simulate").at("/simulation/fit/loggedMaxOverMean").asDouble());
    }

    @Test
    void theBalancersKeyIsTheDefaultFieldOfALog() throws IOException {
        BalanceRun run = new BalanceRun(directory, "hash $remote_addr; server a0;", List.of(access(0)));
        assertEquals("192.0.2.1", run.json().at("/hotKeys/0/key").asString());
    }

    @Test
    void logWithoutTheBalancersKeyIsRejected() throws IOException {
        BalanceRun run = new BalanceRun(directory, "hash $cookie_id; server a0;", List.of(access(0)));
        assertEquals(2, run.outcome().exitCode());
    }

    private static String access(int server) {
        return "192.0.2.1 - - [03/Mar/2026:10:00:00 +0000] \"GET / HTTP/1.1\" 200 9 rt=0.002 ua=a" + server + ":80";
    }
}
