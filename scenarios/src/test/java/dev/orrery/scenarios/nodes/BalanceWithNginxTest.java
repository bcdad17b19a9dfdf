package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests through a real nginx, and gives its configuration and its access log to {@code balance}. */
@Tag("long")
@Tag("reports")
final class BalanceWithNginxTest {
    private static final long SEED = 1;
    private static final int REQUESTS = 1_000;
    private static final int SERVERS = 4;
    private static final List<String> URLS =
            List.of("/item/%d", "/search?q=%d&page=2", "/a%%20b/%d", "/caf\u00e9/%d", "/say?\"%d\"", "//x/../y/%d");

    @TempDir
    private Path directory;

    private final List<String> addresses = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"hash $request_uri consistent", "hash $uri consistent", "hash $request_uri"})
    void eachServerGetsThePredictedRequests(String method) throws Exception {
        Map<String, Integer> served = serve(method, SERVERS);
        assertEquals(served, requests(report()), "seed " + SEED);
    }

    @Test
    void aFailedServersRequestsGoToThePredictedServers() throws Exception {
        Map<String, Integer> served = serve("hash $request_uri consistent", SERVERS - 1);
        String failed = addresses.get(SERVERS - 1);
        Map<String, Integer> predicted = requests(report());
        predicted.remove(failed);
        for (String line : Files.readAllLines(directory.resolve("report/failover.csv"))) {
            String[] cells = line.split(",", -1);
            if (cells[0].equals(failed)) {
                predicted.merge(cells[2], Integer.parseInt(cells[4]), Integer::sum);
            }
        }
        assertEquals(served, predicted, "seed " + SEED);
    }

    private static Map<String, Integer> requests(JsonNode report) {
        Map<String, Integer> requests = new TreeMap<>();
        report.get("nodes")
                .forEach(node -> requests.put(
                        node.get("name").asString(), node.get("requests").asInt()));
        return requests;
    }

    private JsonNode report() {
        Outcome outcome = orrery(
                "balance",
                "--nodes=@" + directory.resolve("nginx.conf"),
                "--keys=" + directory.resolve("access.log"),
                "--out=" + directory.resolve("report"),
                "--no-ranking",
                "--no-charts",
                "--json");
        assertEquals(0, outcome.exitCode(), outcome.toString());
        return new JsonMapper().readTree(outcome.out());
    }

    /** Returns how many requests each server got, when only the first {@code working} servers accept requests. */
    private Map<String, Integer> serve(String method, int working) throws Exception {
        int port = choosePorts();
        Files.writeString(directory.resolve("nginx.conf"), configuration(method, working));
        try (LocalPrograms programs = new LocalPrograms(directory)) {
            programs.start("nginx", "-p", directory + "/", "-c", "nginx.conf");
            LocalPrograms.await("nginx", () -> Files.exists(directory.resolve("pid")));
            Map<String, Integer> served = new TreeMap<>();
            Random random = new Random(SEED);
            for (int i = 0; i < REQUESTS; i++) {
                String url = URLS.get(random.nextInt(URLS.size())).formatted(random.nextInt(100));
                served.merge(get(port, url), 1, Integer::sum);
            }
            return served;
        }
    }

    /** Finds free ports for the servers and the proxy, and returns the proxy's port. */
    private int choosePorts() throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i <= SERVERS; i++) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        }
        for (ServerSocket socket : sockets) {
            addresses.add("127.0.0.1:" + socket.getLocalPort());
            socket.close();
        }
        return sockets.get(SERVERS).getLocalPort();
    }

    private String configuration(String method, int working) {
        StringBuilder upstream = new StringBuilder();
        StringBuilder servers = new StringBuilder();
        for (int i = 0; i < SERVERS; i++) {
            upstream.append("server %s weight=%d;\n".formatted(addresses.get(i), 1 + i % 2));
            // Status 444 closes the connection without a response.
            servers.append("server { listen %s; access_log off; return %s; }\n"
                    .formatted(addresses.get(i), i < working ? "200 " + addresses.get(i) : "444"));
        }
        return """
            daemon off; master_process off; pid pid; error_log stderr;
            events {}
            http {
              client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
              access_log access.log;
              upstream cache { %s; %s }
              %s
              server { listen %s; location / { proxy_pass http://cache; } }
            }
            """.formatted(method, upstream, servers, addresses.get(SERVERS));
    }

    static String get(int port, String url) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(("GET " + url + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return response.substring(response.indexOf("\r\n\r\n") + 4);
        }
    }
}
