package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.random.Seed;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The simulated load balancer handles a hung and a dead backend as the installed nginx and HAProxy do. Requests are sent one at a time, so
 * the counts do not depend on the speed of the machine.
 */
@Tag("long")
@Tag("reports")
final class RealFailoverTest {
    private static final int HEALTHY = 3;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private static final String NGINX = """
        daemon off; pid nginx.pid; events {}
        http {
          access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
          proxy_read_timeout 2s; add_header X-Tried $upstream_addr always;
          server { listen 127.0.0.1:%s; location / { proxy_pass http://u; } location /stats { return 200; } }
          upstream u { %s %s }
        }
        """;

    private static final String HAPROXY = """
        global
          nbthread 1
        listen u
          mode http
          bind 127.0.0.1:%s
          stats uri /stats
          http-after-response set-header X-Retries %%rc
          timeout client 20s
          timeout server 2s
          timeout connect 300ms
        %s
        %s
        """;

    /** The state of the last backend, with the fault that simulates it and the number of requests. */
    enum State {
        /** It refuses connections. */
        DEAD("stop", 24),
        /** It accepts connections, and never responds. */
        HUNG("pause", 10);

        final String fault;
        final int requests;

        State(String fault, int requests) {
            this.fault = fault;
            this.requests = requests;
        }

        /** Occupies a port with a backend in this state. */
        Closeable occupy(int port) throws IOException {
            if (this == HUNG) {
                return new ServerSocket(port, 100, LOOPBACK);
            }
            Socket neverListens = new Socket();
            neverListens.bind(new InetSocketAddress(LOOPBACK, port));
            return neverListens;
        }
    }

    /** The successful responses of each healthy backend, the error responses, and the retries. */
    private record Counts(List<Long> responses, long errors, long retries) {}

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DEAD | '' | 1 | policy: round-robin",
                "HUNG | '' | 1 | policy: round-robin",
                "DEAD | '' | 0 | policy: round-robin",
                "HUNG | least_conn; | 2 | policy: least-connections",
                "DEAD | hash $uri consistent; | 3 | policy: hash, placement: nginx",
                "HUNG | hash $uri; | 1 | policy: hash, placement: nginx, placement-method: plain"
            })
    void nginx(State state, String directive, int maxFails, String options, @TempDir Path directory) throws Exception {
        try (Pool pool = new Pool(state, directory)) {
            String servers = pool.addresses.stream()
                    .map(address -> "server " + address + " fail_timeout=1h max_fails=" + maxFails + ";")
                    .collect(Collectors.joining(" "));
            Path file =
                    Files.writeString(directory.resolve("real.conf"), NGINX.formatted(pool.port, directive, servers));
            pool.programs.start("nginx", "-p", directory.toString(), "-e", "error.log", "-c", file.toString());
            LocalPrograms.await("nginx", () -> pool.statistics().isEmpty());

            assertEquals(pool.measure(), pool.simulate(options + ", fail-timeout: 1h, max-fails: " + maxFails));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DEAD | balance roundrobin | redispatch: false",
                "DEAD | balance roundrobin; option redispatch | policy: round-robin",
                "DEAD | balance leastconn; option redispatch | policy: least-connections",
                "DEAD | balance uri; hash-type consistent; option redispatch | policy: hash, placement: haproxy",
                "DEAD | balance uri; option redispatch | policy: hash, placement: haproxy, placement-method: map-based",
                "DEAD | balance uri; hash-type consistent; default-server check | policy: hash, placement: haproxy, check-interval: 2s, check: tcp",
                "HUNG | balance roundrobin; option redispatch; default-server check | retry-on: refused, check-interval: 2s, check: tcp",
                "HUNG | balance leastconn; option redispatch; retry-on all-retryable-errors | policy: least-connections",
                "HUNG | balance uri; option httpchk; default-server check | policy: hash, placement: haproxy, placement-method: map-based, check-interval: 2s"
            })
    void haproxy(State state, String directives, String options, @TempDir Path directory) throws Exception {
        try (Pool pool = new Pool(state, directory)) {
            String servers = pool.addresses.stream()
                    .map(address -> "server " + address + " " + address)
                    .collect(Collectors.joining("\n"));
            Path file = Files.writeString(
                    directory.resolve("real.conf"),
                    HAPROXY.formatted(pool.port, directives.replace(';', '\n'), servers));
            pool.programs.start("haproxy", "-db", "-f", file.toString());
            // INI is the status of a server whose first check has not ended.
            LocalPrograms.await("haproxy", () -> pool.statistics().stream().noneMatch(row -> row.contains("INI,")));

            assertEquals(pool.measure(), pool.simulate("rules: haproxy, connect-timeout: 300ms, " + options));
        }
    }

    /** Three healthy backends, a faulty backend, and the port of their load balancer. */
    private static final class Pool implements AutoCloseable {
        final LocalPrograms programs;
        final List<String> addresses = new ArrayList<>();
        final int port;
        private final State state;
        private final Closeable faulty;
        private final List<String> keys;

        Pool(State state, Path directory) throws IOException {
            this.state = state;
            keys = IntStream.range(0, state.requests).mapToObj(i -> "/k/" + i).toList();
            programs = new LocalPrograms(directory);
            for (int i = 0; i < HEALTHY; i++) {
                addresses.add("127.0.0.1:" + LocalPrograms.freePort());
                programs.serve(addresses.get(i), (char) ('a' + i));
            }
            int faultyPort = LocalPrograms.freePort();
            faulty = state.occupy(faultyPort);
            addresses.add("127.0.0.1:" + faultyPort);
            port = LocalPrograms.freePort();
        }

        private HttpURLConnection get(String path) throws IOException {
            URLConnection connection =
                    URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout(60_000);
            connection.setRequestProperty("Connection", "close");
            return (HttpURLConnection) connection;
        }

        private static String body(HttpURLConnection response) throws IOException {
            try (InputStream in = response.getInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }

        List<String> statistics() throws IOException {
            return body(get("/stats;csv")).lines().toList();
        }

        /** Sends the requests to the real program.  */
        Counts measure() throws IOException {
            long[] responses = new long[HEALTHY];
            long errors = 0;
            long retries = 0;
            for (String key : keys) {
                HttpURLConnection response = get(key);
                if (response.getResponseCode() == 200) {
                    responses[body(response).charAt(1) - 'a']++;
                } else {
                    errors++;
                }
                String tried = response.getHeaderField("X-Tried");
                retries += tried == null
                        ? Long.parseLong(response.getHeaderField("X-Retries"))
                        : tried.split(",", -1).length - 1L;
            }
            return new Counts(LongStream.of(responses).boxed().toList(), errors, retries);
        }

        /** Simulates the requests with seed 1, after the health checks have settled. */
        Counts simulate(String options) {
            String text = """
        name: failover
        system: {name: load-balancer, nodes: 4, options: {timeout: 2s, servers: '%s', %s}}
        duration: 100s
        workload: {name: requests, clients: 1, timeout: 60s, arrivals: %s}
        faults: [{%s: n4, at: 0s}]
        """.formatted(
                            String.join(", ", addresses),
                            options,
                            keys.stream().map(key -> "20s - " + key).toList(),
                            state.fault);
            ScenarioReader.Reading reading = ScenarioReader.read("failover", text);
            FinishedRun run = Runs.run(
                    Subject.of(Objects.requireNonNull(reading.scenario(), reading.problems()::toString), text),
                    new Seed(1),
                    RunOptions.LEAN);
            List<BackendLoad> backends = run.backends();
            return new Counts(
                    backends.stream().limit(HEALTHY).map(BackendLoad::requests).toList(),
                    keys.size() - run.result().operations().ok(),
                    backends.stream().mapToLong(BackendLoad::requests).sum() - keys.size());
        }

        @Override
        public void close() throws IOException {
            programs.close();
            faulty.close();
        }
    }
}
