package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Inputs of {@code balance} that mean the same give the same loads. */
final class BalanceRelationsTest {
    private static final List<String> KEYS = BalanceRun.lines(300, i -> "user:" + i);
    private static final String ZONES = "a@x,b@x,c@y,d@y";

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sub_filter 'color: #fff' 'color: #eee';",
                "add_header X \"a \\\" } #\";",
                "add_header X 'a;~} # b';",
                "add_header X it's;",
                "add_header X a#b;",
                "add_header X a\\{b;",
                "# it's } \"~",
                "log_by_lua_block { print(\"} \") -- don't~}"
            })
    void unrelatedDirectiveKeepsTheLoads(String directive) throws IOException {
        String text = "http {~% upstream u { hash $request_uri consistent; server a; server b; }~server { % "
                + "location /0/ { % proxy_pass http://u; % } location /1/ { proxy_pass http://u; } % } }";
        List<String> log = BalanceRun.lines(30, i -> request("/" + i % 3 + "/" + i));
        JsonNode report = new BalanceRun(directory, text.replace("%", directive), log).json();
        assertEquals(20, report.get("requests").asInt());
        assertEquals(
                new BalanceRun(directory, text.replace("%", ""), log).json().get("nodes"), report.get("nodes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-a=ring", "-a=ring -r=2", "-a=rendezvous -r=2 --across-zones", "-a=jump", "-a=nginx"})
    void loadsAfterAChangeEqualTheLoadsOfItsNodes(String options) throws IOException {
        String next = "a@x,b@x,c@y";
        assertEquals(
                new BalanceRun(directory, next, KEYS)
                        .json(options.split(" ", -1))
                        .get("nodes"),
                new BalanceRun(directory, ZONES, KEYS)
                        .json((options + " --then=" + next).split(" ", -1))
                        .at("/changes/0/nodes"));
    }

    @ParameterizedTest
    @CsvSource({"1.49, 1", "1.5, 0"})
    void thresholdOnReplicasAppliesAfterTheChange(String limit, int exitCode) throws IOException {
        assertEquals(
                exitCode,
                new BalanceRun(directory, ZONES, KEYS)
                        .outcome(
                                "-a=rendezvous",
                                "-r=2",
                                "--across-zones",
                                "--then=a@x,b@x,c@y",
                                "--threshold=replicas=" + limit)
                        .exitCode());
    }

    @Test
    void addressWithoutAPortMatchesOnlyPort80() throws IOException {
        String text = "upstream u { hash $request_uri; server 10.0.0.0; }~upstream v { server 10.0.0.1; }";
        List<String> log = BalanceRun.lines(30, i -> request("/" + i) + " ua=10.0.0." + i % 2 + ":80");
        assertEquals(
                15,
                new BalanceRun(directory, text, log)
                        .json("--threshold=1.5")
                        .get("requests")
                        .asInt());
        List<String> otherPort = log.stream().map(line -> line + "80").toList();
        assertEquals(
                3,
                new BalanceRun(directory, text, otherPort)
                        .outcome("--threshold=1.5")
                        .exitCode());
    }

    private static String request(String path) {
        return "192.0.2.1 - - [04/Mar/2026:10:00:00 +0000] \"GET " + path + " HTTP/1.1\" 200 100 \"-\" \"x\"";
    }
}
