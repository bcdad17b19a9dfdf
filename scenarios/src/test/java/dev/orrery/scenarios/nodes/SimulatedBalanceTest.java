package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static dev.orrery.scenarios.nodes.BalanceRun.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.sim.time.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests of {@code balance --simulate}, which always uses seeds 1 to 3. The expected values are computed by hand. */
@Tag("slow")
final class SimulatedBalanceTest {
    private static final long MS = 1_000_000;
    private static final String PAIR = "upstream u { server a:1; server b:1; }";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"baseline, 100", "slow server, 5100", "dead server, 200", "extra server, 100"})
    void queueGrowsOnlyOnAnOverloadedServer(String condition, long millis) throws IOException {
        // The slow server gets 300 ms of work every 200 ms, so its 49th request waits for 4.8 s.
        // The dead server drops a request, whose retry delays all later requests by 100 ms.
        assertEquals(
                millis * MS,
                own(simulate(PAIR, log(100, 100), "--workers=1"), condition)
                        .get("p99Nanos")
                        .asLong());
    }

    @ParameterizedTest
    @CsvSource({"100, 1", "10, 5"})
    void neededWorkersAreTheRequestsInFlight(int gap, int workers) throws IOException {
        assertEquals(
                workers,
                own(simulate(PAIR, log(100, gap)), "baseline")
                        .get("workersNeeded")
                        .asInt());
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true", "8, false"})
    void headroomIsKnownOnlyWithTheTrueWorkers(int workers, boolean isKnown) throws IOException {
        ReferencePool pool = ReferencePool.of(18);
        assertEquals(
                isKnown,
                simulate(pool.configuration(), pool.log().subList(0, 800), "--workers=" + workers)
                        .get("simulation")
                        .hasNonNull("headroom"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "least_conn;"})
    void loggedLoadIsComparedWithTheWeights(String policy) throws IOException {
        List<String> log = lines(8, i -> access("/") + " ua=\"" + (i < 4 ? "a" : "b") + ":1\"");
        JsonNode report =
                new BalanceRun(directory, "upstream u { " + policy + " server a:1; server b:1 weight=3; }", log).json();
        assertEquals(2, report.at("/observed/0/load").asDouble());
    }

    @ParameterizedTest
    @ValueSource(strings = {"report.html", "scenario.yaml"})
    void urlsStayPrivateWithoutHashing(String file) throws IOException {
        simulate(PAIR, lines(8, i -> access("/reset?token=hunter2")));
        assertEquals(
                -1, Files.readString(directory.resolve("report").resolve(file)).indexOf("hunter2"));
    }

    @Test
    void pathThatIsTooLongForALocationIsUndecided() throws IOException {
        String configuration = "upstream u { hash $uri consistent; server a:1; }"
                + " server { location TILDE ^/(\\w|-)+$ { proxy_pass http://u; } }";
        BalanceRun run = new BalanceRun(
                directory, configuration, List.of(access("/"), access("/"), access("/" + "a".repeat(50_000))));
        assertEquals(3, run.outcome("--threshold=2").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"baseline, 1", "dead server, 2"})
    void loadWithADeadServerIsMeasuredAfterItsFailure(String condition, double load) throws IOException {
        assertEquals(
                load,
                own(simulate(PAIR, log(40, 200)), condition).get("maxOverMean").asDouble());
    }

    @ParameterizedTest
    @CsvSource({"conn-failure, 5", "conn-failure empty-response, 0"})
    void resetRequestsAreRetriedOnlyIfConfigured(String cases, int errors) throws IOException {
        String configuration = "backend u~option redispatch~retry-on " + cases + "~server a x:1~server b x:2";
        assertEquals(
                errors,
                own(simulate(configuration, log(100, 10)), "dead server")
                        .get("errors")
                        .asInt());
    }

    @Test
    void loggedAddressesReplaceHostNames() throws IOException {
        List<String> log = lines(8, i -> access("/") + " ua=\"10.0.0." + i % 2 + ":1\"");
        assertEquals(
                "10.0.0.0:1",
                own(simulate(PAIR, log), "baseline").get("busiest").asString());
    }

    @ParameterizedTest
    @CsvSource({"'a:1,b:1', 400, false", "a:1, 400, true", "a:1, 100, false"})
    void planIsWithheldIfItDependsOnWhichHostNameIsSlow(String servers, int millis, boolean isWithheld)
            throws IOException {
        List<String> log = new ArrayList<>(List.of("start_ms,duration_ms,url,server"));
        log.addAll(lines(40, i -> 1000 * i + "," + (i % 2 == 0 ? 100 : millis) + ",/,10.0.0." + i % 2 + ":1"));

        assertEquals(
                isWithheld,
                own(simulate(PAIR, log, "--then=" + servers), "planned change")
                        .get("withheld")
                        .asBoolean());
    }

    @ParameterizedTest
    @CsvSource({"a:1, 5100", "'a:1,b:1,c:1', 100"})
    void plannedServersAreSimulated(String servers, long millis) throws IOException {
        // One server gets 100 ms of work every 50 ms, so its 100th request waits for 4.95 s.
        assertEquals(
                millis * MS,
                own(simulate(PAIR, log(102, 50), "--workers=1", "--then=" + servers), "planned change")
                        .get("p99Nanos")
                        .asLong());
    }

    @Test
    void cacheWithHalfHitsFits() throws IOException {
        // The median is a miss in the first half, and a hit in the second.
        List<String> log = new ArrayList<>(List.of("start_ms,duration_ms,url"));
        log.addAll(lines(400, i -> i * 1000 + "," + (i * 37 % 100 < (i < 200 ? 42 : 53) ? 60 : 600) + ",/"));

        assertTrue(simulate(PAIR, log).at("/simulation/fit/latencyFits").asBoolean());
    }

    @Test
    void errorRateCountsFromTheFault() throws IOException {
        JsonNode report = simulate("upstream u { server a:1; }", log(40, 200));

        assertEquals(1, own(report, "dead server").get("errorRate").asDouble());
    }

    @Test
    void fitIsUnknownWithoutDurations() throws IOException {
        List<String> log = lines(3, i -> "192.0.2.1 - - [03/Mar/2026:10:00:00 +0000] \"GET / HTTP/1.1\" 200 9");
        assertTrue(simulate(PAIR, log).at("/simulation/fit/latencyFits").isNull());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            upstream u { least_conn; server a:1; server b:1; }          | 0
            upstream u { server a:1; }                                  | 30
            upstream u { server a:1; server a:2 backup; }               | 0
            backend u~server a x:1~server b x:2                         | 15
            backend u~option redispatch~server a x:1~server b x:2       | 0
            """)
    void errorsOfADeadServerFollowTheConfiguration(String configuration, int errors) throws IOException {
        assertEquals(
                errors,
                own(simulate(configuration, log(40, 200)), "dead server")
                        .get("errors")
                        .asInt());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "upstream u { hash $arg_user consistent; server a:1 weight=2; server b:1; server c:1; }",
                "upstream u { server d:1 backup; hash $uri; server a:1 down; server b:1; server c:1; }",
                "upstream u { ip_hash; server a:1; server b:1; server c:1; }",
                "upstream u { hash $binary_remote_addr; server a:1; server b:1; server c:1; }",
                "backend u~balance uri~hash-type consistent djb2~server a x:1 backup~server b x:2 id 9~server c x:3",
                "backend u~balance source~server a x:1 weight 0~server b x:2~server c x:3 weight 3",
                "a,b=2,c"
            })
    void baselineHasTheLoadOfThePlacement(String configuration) throws IOException {
        JsonNode report = simulate(configuration, log(101, 100));
        assertEquals(
                report.at("/balance/requests/maxOverMean"),
                own(report, "baseline").get("maxOverMean"));
    }

    @ParameterizedTest
    @CsvSource({"GET, '', 0", "POST, '', 5", "POST, non_idempotent, 0"})
    void postInFlightFailsWithItsServer(String method, String retryOn, int errors) throws IOException {
        // The dead server gets a request of 100 ms every 20 ms, so five are in flight.
        List<String> log = new ArrayList<>(List.of("start_ms,duration_ms,method,url"));
        log.addAll(lines(100, i -> 10 * i + ",100," + method + ",/"));
        String server =
                " server { location / { proxy_pass http://u; proxy_next_upstream error timeout " + retryOn + "; } }";
        assertEquals(
                errors,
                own(simulate(PAIR + server, log), "dead server").get("errors").asInt());
    }

    @Test
    void hashingOneKeyIsNotImmuneToASlowServer() throws IOException {
        for (String key : List.of("/a", "/b", "/c", "/d")) {
            List<String> log = new ArrayList<>(List.of("start_ms,duration_ms,url"));
            log.addAll(lines(20, i -> 1000 * i + ",100," + key));
            JsonNode hashed = simulate(PAIR, log)
                    .at("/simulation/results")
                    .valueStream()
                    .filter(row -> row.get("condition").asString().equals("slow server")
                            && row.get("policy").asString().equals("hash"))
                    .findFirst()
                    .orElseThrow();
            assertEquals(300 * MS, hashed.get("p50Nanos").asLong(), key);
        }
    }

    @ParameterizedTest
    @CsvSource({"--quiet, 2", "--service-time=10ms, 0"})
    void durationsOfALogWithOnlyFailuresAreNotServiceTimes(String option, int exitCode) throws IOException {
        List<String> log = List.of("start_ms,duration_ms,url,status", "0,1,/,502", "9,1,/,502");
        assertEquals(
                exitCode,
                new BalanceRun(directory, PAIR, log)
                        .outcome("--simulate", option)
                        .exitCode());
    }

    @Test
    void writtenScenarioReproducesARow() throws IOException {
        JsonNode row = simulate("upstream u { hash $uri; server a:1; server b:1; }", log(100, 30))
                .at("/simulation/results/9");
        List<String> words = new ArrayList<>(List.of(
                "run",
                directory.resolve("report/scenario.yaml").toString(),
                "-v",
                "--out=" + directory.resolve("runs")));
        row.get("set").forEach(value -> words.add("--set=" + value.asString()));
        Outcome run = orrery(words.toArray(String[]::new));
        assertTrue(
                run.exitCode() == 0
                        && run.out()
                                .contains("p99 "
                                        + Durations.brief(row.get("p99Nanos").asLong())),
                run + " " + row);
    }

    @Test
    void clientsDoNotLimitTheRequestsInFlight() throws IOException {
        List<String> log = new ArrayList<>(log(600, 0));
        log.add("100000,100,/,192.0.2.1");
        assertEquals(
                100 * MS,
                own(simulate(PAIR, log, "--workers=300"), "baseline")
                        .get("p99Nanos")
                        .asLong());
    }

    @Test
    void writtenScenarioRunsUnchanged() throws IOException {
        simulate("backend u~balance leastconn~server a x:1 check~server b x:2 check", log(20, 100));
        Outcome run = orrery(
                "run",
                directory.resolve("report/scenario.yaml").toString(),
                "-v",
                "--out=" + directory.resolve("runs"));
        assertTrue(
                run.exitCode() == 0 && run.out().contains("20 ok") && !run.err().contains("warning"), run.toString());
    }

    /** One request of 250 ms at a time fits, so the proxy rejects two of every three. */
    @ParameterizedTest
    @CsvSource({"max_conns=1, 200, false", "max_fails=1, 0, true"})
    void rejectedRequestsAreArrivals(String parameter, int errors, boolean isWithheld) throws IOException {
        List<String> log = new ArrayList<>(List.of("start_ms,duration_ms,url,status,upstream_addr"));
        log.addAll(lines(300, i -> i * 100 + (i % 3 == 0 ? ",250,/,200,10.0.0.1:80" : ",0,/,502,u")));
        JsonNode report = simulate("upstream u { server 10.0.0.1:80 " + parameter + "; }", log, "--workers=4");

        assertEquals(errors, own(report, "baseline").get("errors").asInt());
        assertEquals(isWithheld, own(report, "dead server").get("withheld").asBoolean());
        assertTrue(report.at("/simulation/headroom").isNull());
    }

    @Test
    void nginxWithABackupGetsOnlyPoliciesThatAllowIt() throws IOException {
        JsonNode report = simulate("upstream u { server a max_conns=2; server b backup; }", log(40, 200));

        assertEquals(
                List.of("round-robin", "least-connections"),
                report.at("/simulation/results")
                        .valueStream()
                        .map(row -> row.get("policy").asString())
                        .distinct()
                        .toList());
        assertTrue(report.at("/simulation/headroomIsBound").asBoolean());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            upstream u { server a; server b; } server { location / { limit_req zone=z; proxy_pass http://u; } } | --quiet    | true
            upstream u { server a; server b; } server { location / { proxy_pass http://u; } }                   | --quiet    | false
            upstream u { server a; server b; }                                                                  | --then=a,b | false
            backend u~server a x:1 maxqueue 5~server b x:2                                                      | --quiet    | true
            upstream u { server a; server b; } server { location / { include a.conf; proxy_pass http://u; } }   | --quiet    | true
            http { include a.conf; upstream u { server a; server b; } server { location / { proxy_pass http://u; } } } | --quiet | true
            include a.conf; upstream u { server a; server b; } server { location / { proxy_pass http://u; } } | --quiet | true
            http { include mime.types; map $a $b { include a.map; } upstream u { server a; server b; } server { location / { proxy_pass http://u; } } } | --quiet | false
            include main.conf; http { upstream u { server a; server b; } server { location / { proxy_pass http://u; } } } | --quiet | false
            ~# configuration file /etc/nginx.conf:~http { include a.conf; upstream u { server a; server b; } server { location / { proxy_pass http://u; } } } | --quiet | true
            ~# configuration file /etc/nginx.conf:~http { include a.conf; include d/*; upstream u { server a; server b; } server { location / { proxy_pass http://u; } } }~# configuration file /etc/a.conf:~gzip on; | --quiet | false
            ~# configuration file /etc/nginx.conf:~http { include a.conf; upstream u { server a; server b; } server { location / { proxy_pass http://u; } } }~# configuration file /etc/a.conf:~limit_req zone=z; | --quiet | true
            listen u~maxconn 5~server a x:1~server b x:2                                                        | --quiet    | true
            listen u~maxconn 3000~server a x:1~server b x:2                                                     | --quiet    | false
            upstream u { server a:1; server b:1; } server { location / { proxy_pass http://u; } location /a { proxy_pass http://u; proxy_read_timeout 5; } } | --quiet | true
            upstream u { server a:1; server b:1; } server { location / { proxy_pass http://u; } location /a { proxy_pass http://u; proxy_read_timeout 60; } } | --quiet | false
            backend u~cookie id insert~server a x:1 cookie a~server b x:2 cookie b                              | --quiet    | true
            backend u~balance uri~hash-type consistent~hash-balance-factor 150~server a x:1~server b x:2        | --quiet    | false
            backend u~balance url_param absent~server a x:1~server b x:2                                        | --quiet    | false
            """)
    void inputThatIsNotSimulatedWithholdsEveryPrediction(String configuration, String option, boolean isWithheld)
            throws IOException {
        List<String> log = new ArrayList<>(log(40, 200));
        log.add("8000,100,/?absent=1,192.0.2.1");
        JsonNode report = simulate(configuration, log, "--workers=1", option);

        assertEquals(
                List.of(isWithheld, isWithheld, isWithheld),
                List.of(
                        report.at("/simulation/brokenAssumptions").toString().contains("inputs-honoured"),
                        report.at("/simulation/headroom").isNull(),
                        own(report, "dead server").get("withheld").asBoolean()));
    }

    @Test
    void upgradedConnectionIsNotReplayed() throws IOException {
        List<String> log = List.of("start_ms,duration_ms,url,status", "0,9,/,200", "5,900000,/,101", "50,9,/,200");

        assertEquals(2, simulate(PAIR, log).at("/simulation/requests").asInt());
    }

    @Test
    void pauseBetweenAppendedRunsIsNotReplayed() throws IOException {
        List<String> log = new ArrayList<>(List.of("timeStamp,elapsed,label"));
        log.addAll(lines(30, i -> (1_772_618_400_000L + i * 100L + i / 20 * 300_000L) + ",100,home"));

        assertEquals(20, simulate(PAIR, log).at("/simulation/requests").asInt());
    }

    @Test
    void busiestHourIsReplayed() throws IOException {
        List<String> log = new ArrayList<>(log(3, 1000));
        log.addAll(lines(20, i -> 10_000_000 + i * 1000 + ",100,/,192.0.2.1"));
        log.addAll(lines(2, i -> 20_000_000 + i + ",100,/,192.0.2.1"));
        assertEquals(20, simulate(PAIR, log).at("/simulation/requests").asInt());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            upstream u { fair; server a; }       | --simulate                 | fair
            upstream u { least_conn; server a; } | --field=url                | --simulate
            upstream u { least_conn; server a; } | --simulate --threshold=2   | threshold
            a,b                                  | --simulate -a=redis        | redis
            a,b                                  | --simulate --workers=0     | --workers
            a,b                                  | --workers=2                | --simulate
            """)
    void impossibleRequestIsRejected(String configuration, String options, String cause) throws IOException {
        Outcome outcome = new BalanceRun(directory, configuration, log(4, 1)).outcome(options.split(" ", -1));
        assertTrue(outcome.exitCode() == 2 && outcome.err().contains(cause), outcome.toString());
    }

    /** Returns requests of 100 ms, with a fixed number of milliseconds between their starts. */
    private static List<String> log(int count, int gap) {
        List<String> log = new ArrayList<>(List.of("start_ms,duration_ms,url,client"));
        log.addAll(lines(
                count, i -> i * gap + ",100,/caf\u00e9/" + i + "?user=" + i % 17 + ",10.0." + i + "." + i * i % 251));
        return log;
    }

    private JsonNode simulate(String configuration, List<String> log, String... options) throws IOException {
        return new BalanceRun(directory, configuration, log)
                .json(Stream.concat(Stream.of("--simulate"), Stream.of(options)).toArray(String[]::new));
    }

    private static JsonNode own(JsonNode report, String condition) {
        return report.at("/simulation/results")
                .valueStream()
                .filter(row -> row.get("condition").asString().equals(condition))
                .findFirst()
                .orElseThrow();
    }

    private static String access(String url) {
        return "192.0.2.1 - - [03/Mar/2026:10:00:00 +0000] \"GET " + url + " HTTP/1.1\" 200 9 \"-\" \"-\"";
    }
}
