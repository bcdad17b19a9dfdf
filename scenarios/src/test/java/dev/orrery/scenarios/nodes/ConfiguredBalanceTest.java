package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.nodes.BalanceRun.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.sim.history.UrlSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The effect of a configuration on the requests that {@code balance} counts, and on its advice. */
@Tag("slow")
final class ConfiguredBalanceTest {
    private static final String SERVERS = "~server a x:1 check~server b x:2 check";
    private static final String NGINX_LINE =
            "192.0.2.1 - - [03/Mar/2026:10:00:00 +0000] \"GET /a?user=%d HTTP/1.1\" 200 9 \"-\" \"x\"";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"u, 3", "v, 6", "absent, 9"})
    void haproxyLogIsFilteredByBackendIfItHasThatBackend(String backend, int requests) throws IOException {
        List<String> log = lines(
                9,
                i -> "192.0.2." + i + ":4000 [29/Dec/2026:05:38:50.157] f " + (i < 3 ? "u" : "v")
                        + "/a 0/0/1/1/2 200 50 - - ---- 1/1/1/1/0 0/0 \"GET / HTTP/1.1\"");
        assertEquals(
                requests,
                report("backend " + backend + "~balance source" + SERVERS, log)
                        .get("keys")
                        .asInt());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.1:1; server 10.0.0.2:2                 | 10.0.0.2:2 | 10.0.0.1:1 | 1
            a:1 weight=3; server b:2                      | 10.0.0.2:2 | a:1        | 0
            a:1; server b:2; least_conn                   | [::1]:2    | a:1        | 1
            a:1; server b:1                               | 10.0.0.2:1 | 10.0.0.1:1 | 3
            a:1                                           | 10.0.0.2:1 | 10.0.0.1:1 | 3
            10.0.0.9:1 weight=3; server b:2               | 10.0.0.2:2 | 10.0.0.1:1 | 3
            a:1; server b:2; } upstream v { server c:1    | 10.0.0.2:2 | 10.0.0.1:1 | 3
            """)
    void thresholdJudgesTheLoggedLoadIfTheServersMatch(String servers, String second, String first, int exitCode)
            throws IOException {
        List<String> log = lines(8, i -> NGINX_LINE.formatted(i) + " ua=\"" + (i < 6 ? "10.0.0.1:1" : second) + "\"");
        Outcome outcome = new BalanceRun(directory, "upstream u { server " + servers + "; }", log)
                .outcome("--backend=u", "--threshold=1.2");
        assertEquals(exitCode, outcome.exitCode(), outcome.toString());
        assertEquals(
                first,
                new JsonMapper().readTree(outcome.out()).at("/observed/0/node").asString());
    }

    @ParameterizedTest
    @CsvSource({"'', true", "least_conn;, true", "hash $request_uri;, false"})
    void verdictOnUnusedHashingIsHypothetical(String policy, boolean isHypothetical) throws IOException {
        new BalanceRun(directory, "upstream u { " + policy + " server 10.0.0.1:1; }", List.of("/a"))
                .json("--algorithm=nginx", "--threshold=1.2");
        assertEquals(
                isHypothetical,
                Files.readString(directory.resolve("report/report.html")).contains("(hypothetical"));
    }

    @Test
    void logFormatMayEndInALineBreak() throws IOException {
        String text = "log_format f '$msec|$request_uri|$upstream_addr| \\n';~upstream u { server a:1; }";
        assertEquals(
                4,
                report(text, lines(4, i -> "1772532000.000|/|a:1| \n"))
                        .at("/observed/0/requests")
                        .asInt());
    }

    /** Returns the labels of keys that come from a query or a cookie. */
    private static List<String> labels(String... keys) {
        return Stream.of(keys).map(UrlSecrets::hash).toList();
    }

    @Test
    void nginxLogIsFilteredByServer() throws IOException {
        String text = "log_format f '$remote_addr|$msec|$request_uri|$cookie_id|$upstream_addr';"
                + "~upstream u { hash $cookie_id consistent; server a:1; } upstream v { server b:1; }";
        JsonNode report = report(
                text,
                lines(
                        9,
                        i -> "192.0.2.1|1772532000.000|/|c" + i + "|"
                                + List.of("a:1", "b:1", "-").get(i % 3)));
        assertEquals(labels("c0", "c3", "c6"), report.get("hotKeys").findValuesAsString("key"));
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "server b:1;, 1"})
    void loggedServersThatContradictThePredictionAreAWarning(String other, int warnings) throws IOException {
        JsonNode report = report(
                "upstream u { hash $arg_user consistent; server a:1; " + other + " }",
                lines(50, i -> NGINX_LINE.formatted(i) + " ua=\"a:1\""));
        assertEquals(warnings, report.get("warnings").size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            location /b { root /srv; }                         | 6 | 0
            location /static { root /srv; }                    | 3 | 0
            location /static { try_files $uri =404; }          | 3 | 0
            location /static { try_files $uri /static/i; }     | 3 | 0
            location /static { try_files $uri /index.php; }    | 6 | 3
            location /up { access_log off; proxy_pass http://u; } | 6 | 3
            access_log a.log combined if=$slow;                | 6 | 3
            auth_request /auth;                                | 6 | 3
            error_page 502 /50x.html;                          | 6 | 0
            deny 192.0.2.9;                                    | 6 | 0
            location /static { try_files $uri @app; }          | 6 | 3
            proxy_cache pages;                                 | 6 | 3
            rewrite ^/x /static;                               | 6 | 3
            } server { return 301 https://$host;               | 6 | 0
            } server { root /srv;                              | 6 | 3
            } server { access_log other.log; root /srv;        | 6 | 0
            """)
    void logWithoutServersIsFilteredByLocationOrIsInconclusive(String other, int requests, int exitCode)
            throws IOException {
        Outcome outcome = new BalanceRun(
                        directory,
                        "upstream u { hash $uri consistent; server a; } server { location / { proxy_pass http://u; } "
                                + other + " }",
                        lines(6, i -> NGINX_LINE.formatted(i).replace("/a", i < 3 ? "/a" : "/static/a")))
                .outcome("--threshold=2");
        assertEquals(
                List.of(requests, exitCode),
                List.of(new JsonMapper().readTree(outcome.out()).get("requests").asInt(), outcome.exitCode()));
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "deny 192.0.2.9;, 3", "auth_basic off;, 0"})
    void forbiddenRequestMayNotHaveReachedAServer(String guard, int exitCode) throws IOException {
        BalanceRun run = new BalanceRun(
                directory,
                "upstream u { hash $uri; server 192.0.2.1; } server { location / { " + guard
                        + " proxy_pass http://u; } }",
                lines(5, i -> NGINX_LINE.formatted(i).replace(" 200 ", " 403 ")));
        assertEquals(exitCode, run.outcome("--threshold=2").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 3"})
    void thresholdNeedsAKeyInNearlyAllRequests(int keyless, int exitCode) throws IOException {
        List<String> log = lines(100, i -> NGINX_LINE.formatted(i).replace(i < keyless ? "user" : "none", "page"));
        assertEquals(
                exitCode,
                new BalanceRun(directory, "upstream u { hash $arg_user; server 192.0.2.1; }", log)
                        .outcome("--threshold=2")
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource({"'', 2, 0", "server b:1;, 2, 3", "server b:1;, 1, 3"})
    void thresholdDoesNotPassIfTheLoggedServersContradictThePrediction(String other, int limit, int exitCode)
            throws IOException {
        BalanceRun run = new BalanceRun(
                directory,
                "upstream u { hash $arg_user consistent; server a:1; " + other + " }",
                lines(51, i -> NGINX_LINE.formatted(i) + " ua=\"a:1\""));
        assertEquals(exitCode, run.outcome("--threshold=" + limit).exitCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"%d", "/x?user=%d", "https://example.com/?a=1&user=%d", NGINX_LINE})
    void argumentIsTheKeyInEveryKindOfFile(String line) throws IOException {
        JsonNode report = report("upstream u { hash $arg_user; server a; }", lines(3, line::formatted));
        assertEquals(labels("0", "1", "2"), report.get("hotKeys").findValuesAsString("key"));
    }

    @Test
    void logWithoutTheHashedValueIsRejected() throws IOException {
        String error = new BalanceRun(
                        directory, "upstream u { hash $uri$cookie_id; server a; }", lines(3, NGINX_LINE::formatted))
                .outcome()
                .err();
        assertTrue(error.contains("no field 'cookie_id'"), error);
    }

    @ParameterizedTest
    @CsvSource({
        "check, 1",
        "check~server b x:2 backup, 0",
        "~server b x:2 backup, 1",
        "check~server b x:2 backup disabled, 1"
    })
    void backupProtectsTheOnlyServerIfThatIsChecked(String rest, int unprotected) throws IOException {
        assertEquals(
                unprotected,
                report("backend u~balance uri~server a x:1 " + rest, List.of("/"))
                        .get("unprotected")
                        .size());
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "20, 2"})
    void thresholdNeedsAReadableLog(int broken, int exitCode) throws IOException {
        List<String> log = lines(100, i -> i < 100 - broken ? NGINX_LINE.formatted(i) : "GET /a");
        assertEquals(
                exitCode,
                new BalanceRun(directory, "upstream u { ip_hash; server 192.0.2.1; }", log)
                        .outcome("--threshold=2")
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            retries 2                                    | 2 | 0
            hash-balance-factor 150                      | 2 | 0
            hash-type consistent~hash-balance-factor 150 | 2 | 3
            hash-type consistent~default-server hash-key addr | 2 | 3
            http-request set-path /                      | 2 | 3
            use-server a if TRUE                         | 2 | 3
            use-server a if TRUE                         | 1 | 1
            """)
    void unmodelledSettingPreventsAPassButNotAFailure(String setting, int limit, int exitCode) throws IOException {
        BalanceRun run =
                new BalanceRun(directory, "backend u~balance uri~" + setting + SERVERS, lines(51, i -> "/" + i));
        assertEquals(
                exitCode,
                run.outcome("-a=haproxy", "--threshold=keys=2", "--threshold=" + limit)
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, /static/i, 0", "192.0.2.1, /app, 3", "cache, /static/i, 3"})
    void nginxFallbackOrHostNameCanPreventAPass(String server, String fallback, int exitCode) throws IOException {
        String text = "upstream u { hash $uri; server " + server + "; } server { location / { proxy_pass http://u; }"
                + " location /static { try_files $uri " + fallback + "; } }";
        assertEquals(
                exitCode,
                new BalanceRun(directory, text, List.of("/a"))
                        .outcome("--threshold=2")
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource({
        "$remote_addr, client, '', 0",
        "$remote_addr, $remote_addr, '', 0",
        "$remote_addr, url, '', 3",
        "$uri, path, '', 0",
        "$request_uri, path, '', 3",
        "$cookie_id, url, '', 3",
        "$cookie_id, url, ' ua=\"a:1\"', 0"
    })
    void anotherFieldThanTheHashedKeyPreventsAPass(String hashed, String field, String server, int exitCode)
            throws IOException {
        BalanceRun run = new BalanceRun(
                directory,
                "upstream u { hash " + hashed + " consistent; server a:1; }",
                lines(9, i -> NGINX_LINE.formatted(i) + server));
        assertEquals(exitCode, run.outcome("--threshold=2", "--field=" + field).exitCode());
    }

    @ParameterizedTest
    @CsvSource({"$uri, rules.conf, 3", "$uri, proxy_params, 0", "$request_uri, rules.conf, 0"})
    void includeThatMayRewriteTheKeyPreventsAPass(String hashed, String file, int exitCode) throws IOException {
        String text = "upstream u { hash " + hashed + " consistent; server a:1; } server { location / { include " + file
                + "; proxy_pass http://u; } }";
        assertEquals(
                exitCode,
                new BalanceRun(directory, text, List.of("/a"))
                        .outcome("--threshold=2")
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key,total~a,90~b,10            | --quiet               | 3
            key,total~a,90~b,10            | --requests-field=2    | 0
            key,total~a,90~b,10            | --requests-field=none | 0
            key,requests~a,900~b,100       | --quiet               | 0
            key,requests~a,900~b,100~,11   | --quiet               | 3
            key,requests~a,900~b,100~,10   | --quiet               | 0
            key,requests~a,900~b,100~,1000 | --quiet               | 0
            key,requests~a,900~b,100~,~,   | --quiet               | 0
            """)
    void tableWhoseRequestsMayBeMiscountedCannotPass(String rows, String option, int exitCode) throws IOException {
        Outcome outcome = new BalanceRun(
                        directory, "upstream u { hash $request_uri; server 10.0.0.1:1; }", List.of(rows.split("~")))
                .outcome("--threshold=2", option);
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({"/b, 3", "/b?user=2, 0"})
    void listedUrlsWithoutTheKeyPreventAPass(String url, int exitCode) throws IOException {
        Outcome outcome = new BalanceRun(
                        directory, "upstream u { hash $arg_user; server 10.0.0.1:1; }", List.of("/a?user=1", url, url))
                .outcome("--threshold=2");
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({"uri, HTTP/2.0, 3", "uri, HTTP/1.1, 0", "uri path-only, HTTP/2.0, 0"})
    void http2RequestsNeedTheirOriginIfHaproxyHashesIt(String method, String protocol, int exitCode)
            throws IOException {
        List<String> log = lines(9, i -> NGINX_LINE.formatted(i).replace("HTTP/1.1", protocol));
        Outcome outcome = new BalanceRun(directory, "backend u~balance " + method + "~server a x:1", log)
                .outcome("--threshold=2");
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({"'a,b', 3", "'a,b,c', 0"})
    void changeThatCannotKeepTheReplicasCannotPass(String then, int exitCode) throws IOException {
        Outcome outcome = new BalanceRun(directory, "a~b~c~d", lines(900, i -> "k" + i))
                .outcome("--algorithm=rendezvous", "--replicas=3", "--then=" + then, "--threshold=2");
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @Test
    void logConfirmsOnlyTheConfigurationThatWroteIt() throws IOException {
        String plain = "upstream u { hash $uri consistent; server a:1; }";
        String rewriting = plain + " server { location / { rewrite ^/x /y break; proxy_pass http://u; } }";
        BalanceRun run = new BalanceRun(directory, rewriting, lines(9, i -> NGINX_LINE.formatted(i) + " ua=\"a:1\""));
        assertEquals(0, run.outcome("--threshold=2", then(plain)).exitCode());
        assertEquals(3, run.outcome("--threshold=2", then(rewriting)).exitCode());
        assertEquals(3, run.outcome("--threshold=2", "--then=a:1,b:1").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"'', false", "server b:1;, true"})
    void contradictedLoadIsNotStatedAsAFact(String other, boolean contradicted) throws IOException {
        report(
                "upstream u { hash $arg_user consistent; server a:1; " + other + " }",
                lines(50, i -> NGINX_LINE.formatted(i) + " ua=\"a:1\""));
        String page = Files.readString(directory.resolve("report/report.html"));
        assertEquals(contradicted, page.contains("In the model, the most loaded node"));
        assertEquals(contradicted, page.contains("In the log, a:1 gets 2.00x"));
    }

    @ParameterizedTest
    @CsvSource({"master, 0, Keep this setup", "'master,fail', 3, a failing master: h:1"})
    void failedRedisMasterPreventsAPass(String flags, int exitCode, String advice) throws IOException {
        String cluster = redis(1, flags + " -", "0-8191") + redis(2, "master -", "8192-16383");
        Outcome outcome = new BalanceRun(directory, cluster, lines(1000, i -> "k" + i)).outcome("--threshold=2");
        assertEquals(exitCode, outcome.exitCode());
        assertTrue(outcome.out().contains(advice), outcome.out());
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1"})
    void keysStayOnlyIfTheMastersOwnReplicaTakesOver(String master, int exitCode) throws IOException {
        String other = redis(2, "master -", "8192-16383");
        String before = other + redis(1, "master -", "0-8191") + redis(3, "slave " + master.repeat(40), "");
        BalanceRun run = new BalanceRun(directory, before, lines(100, i -> "k" + i));
        assertEquals(
                exitCode,
                run.outcome("--threshold=moved=0%", then(other + redis(3, "master -", "0-8191")))
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource({"djb2, true", "djb2 avalanche, false"})
    void avalancheIsAdvisedIfItIsMissing(String hash, boolean advised) throws IOException {
        String advice = report(
                        "backend u~balance uri~hash-type consistent " + hash + SERVERS,
                        lines(900, i -> "/" + (100 + i)))
                .get("recommendation")
                .asString();
        assertEquals(advised, advice.startsWith("Set 'hash-type consistent djb2 avalanche'"), advice);
    }

    @ParameterizedTest
    @CsvSource({
        "kafka, null, 1, records without a key",
        "kafka, hot, 0, lose their order",
        "ring, null, 0, stores a copy"
    })
    void hotKeyAdviceSuitsKafka(String algorithm, String key, int assumptions, String advice) throws IOException {
        JsonNode report =
                new BalanceRun(directory, "0~1~2", lines(900, i -> i < 300 ? "k" + i : key)).json("-a=" + algorithm);
        assertEquals(assumptions, report.get("assumptions").size());
        assertTrue(report.get("recommendation").asString().contains(advice), report.toString());
    }

    private static String redis(int node, String role, String slots) {
        return String.valueOf(node).repeat(40) + " h:" + node + " " + role + " 0 0 1 connected " + slots + "\n";
    }

    private String then(String configuration) throws IOException {
        return "--then=@" + Files.writeString(directory.resolve("then"), configuration);
    }

    private JsonNode report(String configuration, List<String> keys) throws IOException {
        return new BalanceRun(directory, configuration, keys).json();
    }
}
