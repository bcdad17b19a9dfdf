package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static dev.orrery.scenarios.nodes.BalanceRun.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Without {@code --nodes}, {@code balance} takes the servers from the log. */
final class LoggedNodesTest {
    private static final String NGINX =
            "192.0.2.1 - - [04/Mar/2026:10:00:00 +0000] \"GET / HTTP/1.1\" 200 100 \"-\" \"x\"";
    private static final List<String> ONE_POOL = lines(40, i -> NGINX + " ua=10.0.0." + (i % 4 == 0 ? 2 : 1) + ":80");
    private static final List<String> TWO_BACKENDS = lines(
            40,
            i ->
                    "192.0.2.1:5000 [04/Mar/2026:10:00:00.000] edge %s 0/0/0/5/5 200 100 - - ---- 1/1/0/0/0 0/0 \"GET / HTTP/1.1\""
                            .formatted(
                                    List.of("web/a", "web/b", "web/b", "api/a").get(i % 4)));

    @TempDir
    private Path directory;

    @Test
    void serversHaveTheirLoggedRequests() throws IOException {
        assertEquals(List.of("10.0.0.1:80 30", "10.0.0.2:80 10"), requests(balance(ONE_POOL)));
    }

    @Test
    void thresholdJudgesTheLoggedLoad() throws IOException {
        assertEquals(0, balance(ONE_POOL, "--threshold=1.5").exitCode());
        assertEquals(1, balance(ONE_POOL, "--threshold=1.49").exitCode());
    }

    @Test
    void onlyTheChosenBackendCounts() throws IOException {
        assertEquals(List.of("a 10", "b 20"), requests(balance(TWO_BACKENDS, "--backend=web")));
    }

    @Test
    void severalBackendsNeedAChoice() throws IOException {
        assertRejected("api, web", balance(TWO_BACKENDS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--simulate", "--cache-size=10", "--then=a,b", "--size=10"})
    void optionThatNeedsThePolicyNeedsNodes(String option) throws IOException {
        assertRejected("--nodes", balance(ONE_POOL, option));
    }

    @ParameterizedTest
    @ValueSource(strings = {NGINX, "user:1"})
    void fileWithoutServersNeedsNodes(String line) throws IOException {
        assertRejected("--nodes", balance(List.of(line, line)));
    }

    @Test
    void secondKeyFileIsRejected() throws IOException {
        assertRejected("other.log", balance(ONE_POOL, "--keys=other.log"));
    }

    private static void assertRejected(String named, Outcome outcome) {
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains(named), outcome::toString);
    }

    private static List<String> requests(Outcome outcome) {
        assertEquals(0, outcome.exitCode(), outcome::toString);
        return new JsonMapper()
                .readTree(outcome.out())
                .get("observed")
                .valueStream()
                .map(row ->
                        row.get("node").asString() + " " + row.get("requests").asInt())
                .toList();
    }

    private Outcome balance(List<String> log, String... options) throws IOException {
        Path file = Files.write(directory.resolve("access.log"), log);
        Stream<String> words =
                Stream.of("balance", file.toString(), "--out=" + directory.resolve("report"), "--no-charts", "--json");
        return orrery(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }
}
