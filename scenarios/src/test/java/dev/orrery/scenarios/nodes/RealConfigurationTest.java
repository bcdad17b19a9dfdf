package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.random.RandomStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Compares hash expressions and failover in {@code balance} with the real nginx and HAProxy. Server d refuses connections. */
@Tag("long")
@Tag("reports")
final class RealConfigurationTest {
    private static final List<String> URLS =
            List.of("/a/#?user=#", "/b?xuser=1&user=#&user=2", "//c/../d?USER=x#&user=#", "/e?user=a%20#;w=1");
    private static final List<String> REQUESTS =
            BalanceRun.lines(120, i -> URLS.get(i % URLS.size()).replace("#", "" + i));
    private static final String HTTP =
            "daemon off; master_process off; pid pid; error_log errors; events {}~http { access_log off;"
                    + " client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;";
    private static final String FAILED = "failed";

    @TempDir
    private Path directory;

    private final List<String> addresses = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            uri             | hash-type consistent
            uri             | hash-type consistent~option redispatch
            uri             | hash-type consistent~option redispatch~retries 0
            uri             | option redispatch
            url_param user  | hash-type consistent~option redispatch
            hash urlp(user) | hash-type consistent
            """)
    void haproxyAgrees(String key, String settings) throws Exception {
        try (LocalPrograms programs = new LocalPrograms(directory)) {
            int port = startServers(programs);
            String servers = addresses.stream()
                    .map(address -> "~server " + address + " " + address)
                    .collect(Collectors.joining());
            Map<String, Integer> predicted = predict("listen u~mode http~bind 127.0.0.1:" + port
                    + "~timeout connect 200ms~retries 1~balance " + key + "~" + settings + servers);
            programs.start("haproxy", "-f", "nodes");
            assertEquals(send(port), predicted);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $arg_user consistent       | error
            $arg_user consistent       | off
            "u ${arg_user}x"           | error
            $uri$is_args$args          | error
            """)
    void nginxAgrees(String key, String retryOn) throws Exception {
        try (LocalPrograms programs = new LocalPrograms(directory)) {
            int port = startServers(programs);
            String servers = addresses.stream()
                    .map(address -> " server " + address + " max_fails=0;")
                    .collect(Collectors.joining());
            Map<String, Integer> predicted = predict(HTTP
                    + " upstream u { hash " + key + ";" + servers + " } server { listen 127.0.0.1:" + port
                    + "; location / { proxy_pass http://u; proxy_next_upstream " + retryOn + "; } } }");
            programs.start("nginx", "-p", directory + "/", "-c", "nodes");
            assertEquals(send(port), predicted);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
    void nginxChoosesTheSameLocations(int seed) throws Exception {
        RandomStream random = new RandomStream(seed);
        List<String> paths = BalanceRun.lines(
                100,
                i -> pick(random, "/a", "/ab", "//a", "/%61", "/c/../b", "/B", "/z")
                        + pick(random, "", "/", "/b", "/b/a.js", "/x.JS") + "?" + i);
        try (LocalPrograms programs = new LocalPrograms(directory)) {
            int port = startServers(programs);
            String locations = Stream.of(
                            "/a", "= /a/b", "^~ /a/b/", "/ab", "/b/b", "~ \\.js$", "~* \\.js$", "~*^/b", "\"/a/x\"")
                    .filter(location -> random.below(3) > 0)
                    .map(location -> "location " + location.replace("~", "TILDE")
                            + pick(random, " { proxy_pass http://u; }", " { root none; }"))
                    .collect(Collectors.joining(" "));
            JsonNode report = new BalanceRun(
                            directory,
                            HTTP + " upstream u { hash $request_uri; server " + addresses.get(0)
                                    + "; } server { listen 127.0.0.1:" + port + "; location / { proxy_pass http://u; } "
                                    + locations + " } }",
                            paths.stream()
                                    .map(path -> "192.0.2.1 - - [03/Mar/2026:10:00:00 +0000] \"GET " + path
                                            + " HTTP/1.1\" 200 9")
                                    .toList())
                    .json();
            programs.start("nginx", "-p", directory + "/", "-c", "nodes");
            LocalPrograms.await("the proxy", () -> BalanceWithNginxTest.get(port, "/") != null);
            List<String> proxied = new ArrayList<>();
            for (String path : paths) {
                if (BalanceWithNginxTest.get(port, path).startsWith("=")) {
                    proxied.add(path);
                }
            }
            assertEquals(
                    withoutQueries(proxied),
                    withoutQueries(report.get("hotKeys").findValuesAsString("key")),
                    locations);
        }
    }

    /** A report has only the hash of a query, which selects no location. */
    private static List<String> withoutQueries(List<String> keys) {
        return keys.stream()
                .map(key -> key.substring(0, key.indexOf('?')))
                .sorted()
                .toList();
    }

    private static String pick(RandomStream random, String... choices) {
        return choices[random.below(choices.length)];
    }

    /** Starts the servers a to c, and returns a port for the proxy. */
    private int startServers(LocalPrograms programs) throws IOException {
        for (char letter = 'a'; letter <= 'c'; letter++) {
            addresses.add("127.0.0.1:" + LocalPrograms.freePort());
            programs.serve(addresses.get(letter - 'a'), letter);
        }
        try (ServerSocket dead = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            addresses.add("127.0.0.1:" + dead.getLocalPort());
            return LocalPrograms.freePort();
        }
    }

    private Map<String, Integer> predict(String configuration) throws IOException {
        JsonNode report = new BalanceRun(directory, configuration, REQUESTS).json();
        String dead = addresses.get(3);
        Map<String, Integer> counts = new TreeMap<>();
        report.get("nodes")
                .forEach(node -> counts.put(
                        node.get("name").asString(), node.get("requests").asInt()));
        counts.remove(dead);
        report.get("unprotected")
                .valueStream()
                .filter(node -> node.get("failed").asString().equals(dead))
                .forEach(node -> counts.put(FAILED, node.get("requests").asInt()));
        Files.readAllLines(directory.resolve("report/failover.csv")).stream()
                .map(line -> line.split(",", -1))
                .filter(cells -> cells[0].equals(dead))
                .forEach(cells -> counts.merge(cells[2], Integer.parseInt(cells[4]), Integer::sum));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private Map<String, Integer> send(int port) throws Exception {
        LocalPrograms.await("the proxy", () -> BalanceWithNginxTest.get(port, "/") != null);
        Map<String, Integer> counts = new TreeMap<>();
        for (String url : REQUESTS) {
            String body = BalanceWithNginxTest.get(port, url);
            counts.merge(body.startsWith("=") ? addresses.get(body.charAt(1) - 'a') : FAILED, 1, Integer::sum);
        }
        return counts;
    }
}
