package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.reports.nodes.NodeFile;
import dev.orrery.reports.nodes.ProxyRules;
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
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulated load balancer handles each failure of a backend as the installed nginx and HAProxy do. Requests are sent one at a time, so
 * the counts do not depend on the speed of the machine.
 */
@Tag("long")
@Tag("reports")
final class RealFailoverTest {
    private static final int HEALTHY = 3;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private static final String UNAVAILABLE = "HTTP/1.0 503 Unavailable\r\nContent-Length: 0\r\n\r\n";

    private static final String NGINX = """
        daemon off; pid nginx.pid; events {}
        http {
          access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
          proxy_read_timeout 2s; proxy_connect_timeout 300ms; add_header X-Tried $upstream_addr always;
          %s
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
        DEAD("stop: n4, at: 0s", 24),
        /** It accepts connections, and never responds. */
        HUNG("pause: n4, at: 0s", 10),
        /** Its queue of connections is full, so that the kernel ignores further attempts. */
        UNREACHABLE("kill: n4, at: 0s", 8),
        /** It closes each connection after it has read the request. */
        RESETTING("stop: {node: n4, restart-after: 1us}, every: 37001us", 8),
        /** It responds with 503. */
        FAILING("errors: {node: n4}, at: 0s", 8);

        final String fault;
        final int requests;

        State(String fault, int requests) {
            this.fault = fault;
            this.requests = requests;
        }

        /** Occupies a port with a backend in this state, and returns the sockets to close. */
        List<Closeable> occupy(int port, LocalPrograms programs) throws IOException {
            InetSocketAddress address = new InetSocketAddress(LOOPBACK, port);
            List<Closeable> sockets = new ArrayList<>();
            switch (this) {
                case DEAD -> {
                    Socket neverListens = new Socket();
                    neverListens.bind(address);
                    sockets.add(neverListens);
                }
                case HUNG -> sockets.add(new ServerSocket(port, 100, LOOPBACK));
                case UNREACHABLE -> {
                    sockets.add(new ServerSocket(port, 1, LOOPBACK));
                    for (int i = 0; i < 4; i++) {
                        SocketChannel filler = SocketChannel.open();
                        filler.configureBlocking(false);
                        filler.connect(address);
                        sockets.add(filler);
                    }
                }
                case RESETTING -> programs.respond("127.0.0.1:" + port, "");
                case FAILING -> programs.respond("127.0.0.1:" + port, UNAVAILABLE);
            }
            return sockets;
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
            pool.startNginx("", directive, maxFails);

            assertEquals(pool.measure("GET"), pool.simulate(options + ", fail-timeout: 1h, max-fails: " + maxFails));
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
                "DEAD | balance uri; hash-type consistent; option redispatch 1 | policy: hash, placement: haproxy, redispatch-interval: 1",
                "DEAD | balance uri; hash-type consistent; option redispatch 2 | policy: hash, placement: haproxy, redispatch-interval: 2",
                "DEAD | balance uri; hash-type consistent; option redispatch -2; retries 4 | policy: hash, placement: haproxy, retries: 4, redispatch-interval: 3",
                "DEAD | balance uri; option redispatch 1 | policy: hash, placement: haproxy, placement-method: map-based, redispatch-interval: 1",
                "DEAD | balance roundrobin; option redispatch 2 | redispatch-interval: 2",
                "DEAD | balance uri; hash-type consistent; default-server check | policy: hash, placement: haproxy, check-interval: 2s, check: tcp",
                "HUNG | balance roundrobin; option redispatch; default-server check | retry-on: refused, check-interval: 2s, check: tcp",
                "HUNG | balance leastconn; option redispatch; retry-on all-retryable-errors | policy: least-connections",
                "HUNG | balance uri; option httpchk; default-server check | policy: hash, placement: haproxy, placement-method: map-based, check-interval: 2s"
            })
    void haproxy(State state, String directives, String options, @TempDir Path directory) throws Exception {
        try (Pool pool = new Pool(state, directory)) {
            pool.startHaproxy(directives);

            assertEquals(pool.measure("GET"), pool.simulate("rules: haproxy, connect-timeout: 300ms, " + options));
        }
    }

    static Stream<Arguments> retrySettings() {
        return Stream.of(
                        "GET proxy_next_upstream error timeout",
                        "GET proxy_next_upstream error",
                        "GET proxy_next_upstream timeout",
                        "GET proxy_next_upstream off",
                        "GET proxy_next_upstream http_503",
                        "POST proxy_next_upstream error timeout http_503",
                        "POST proxy_next_upstream error timeout http_503 non_idempotent",
                        "GET retries 3",
                        "GET retry-on none",
                        "GET retry-on 503",
                        "GET retry-on empty-response",
                        "GET retry-on conn-failure response-timeout",
                        "POST retry-on all-retryable-errors",
                        "POST retry-on all-retryable-errors; http-request disable-l7-retry if METH_POST",
                        "GET option httpchk; default-server check")
                .flatMap(line -> Stream.of(State.values())
                        // Whether a check finds the simulated server in its brief restart depends on the timing.
                        .filter(state -> state != State.RESETTING || !line.contains("check"))
                        .map(state -> Arguments.of(state, line.split(" ", 2)[0], line.split(" ", 2)[1])));
    }

    /** Orrery gets its options from the configuration that the real program runs. */
    @ParameterizedTest
    @MethodSource("retrySettings")
    void retriesFollowTheConfiguration(State state, String method, String setting, @TempDir Path directory)
            throws Exception {
        try (Pool pool = new Pool(state, directory, 8)) {
            boolean isNginx = setting.startsWith("proxy_");
            String configuration = isNginx
                    ? pool.startNginx(setting + ";", "", 1)
                    : pool.startHaproxy("balance roundrobin; option redispatch;" + setting);
            ProxyRules rules = NodeFile.read(configuration, "u", "").rules();
            Map<String, String> options = rules.options();
            options.remove("timeout");
            if (rules.sendsOnce(method) && !"refused".equals(options.get("retry-on"))) {
                options.put("non-idempotent", "100");
            }
            if (isNginx) {
                options.put("fail-timeout", "1h");
            }

            assertEquals(List.of(), rules.omitted());
            assertEquals(
                    pool.measure(method),
                    pool.simulate(options.entrySet().stream()
                            .map(option -> option.getKey() + ": '" + option.getValue() + "'")
                            .collect(Collectors.joining(", "))));
        }
    }

    /** The healthy backends hold their requests, so the failing backend always has the fewest connections. */
    @ParameterizedTest
    @CsvSource({
        "nginx, '', round-robin, 3",
        "nginx, least_conn;, least-connections, 9",
        "haproxy, balance roundrobin, round-robin, 3",
        "haproxy, balance leastconn, least-connections, 9"
    })
    void leastConnectionsPrefersAFailingServer(
            String product, String directive, String policy, long errors, @TempDir Path directory) throws Exception {
        try (Pool pool = new Pool(State.FAILING, directory, 12, "60s")) {
            if (product.equals("nginx")) {
                pool.startNginx("", directive, 1);
            } else {
                pool.startHaproxy(directive);
            }

            assertEquals(errors, pool.errorsWhileHolding());
            assertEquals(
                    errors,
                    pool.simulate("rules: " + product + ", policy: " + policy).errors());
        }
    }

    /** Three healthy backends, a faulty backend, and the port of their load balancer. */
    private static final class Pool implements AutoCloseable {
        final LocalPrograms programs;
        final List<String> addresses = new ArrayList<>();
        final int port;
        private final State state;
        private final List<Closeable> sockets = new ArrayList<>();
        private final List<ServerSocketChannel> holding = new ArrayList<>();
        private final List<String> keys;
        private final Path directory;
        private final String timeout;

        Pool(State state, Path directory) throws IOException {
            this(state, directory, state.requests);
        }

        Pool(State state, Path directory, int requests) throws IOException {
            this(state, directory, requests, "2s");
        }

        /** With a long timeout, the healthy backends hold their requests. */
        Pool(State state, Path directory, int requests, String timeout) throws IOException {
            this.state = state;
            this.directory = directory;
            this.timeout = timeout;
            keys = IntStream.range(0, requests).mapToObj(i -> "/k/" + i).toList();
            programs = new LocalPrograms(directory);
            for (int i = 0; i < HEALTHY; i++) {
                int free = LocalPrograms.freePort();
                addresses.add("127.0.0.1:" + free);
                if (timeout.equals("2s")) {
                    programs.serve(addresses.get(i), (char) ('a' + i));
                } else {
                    holding.add(ServerSocketChannel.open().bind(new InetSocketAddress(LOOPBACK, free)));
                    sockets.add(holding.get(i).configureBlocking(false));
                }
            }
            int faultyPort = LocalPrograms.freePort();
            sockets.addAll(state.occupy(faultyPort, programs));
            addresses.add("127.0.0.1:" + faultyPort);
            port = LocalPrograms.freePort();
        }

        /** Returns the configuration. */
        String startNginx(String setting, String policy, int maxFails) throws Exception {
            String servers = addresses.stream()
                    .map(address -> "server " + address + " fail_timeout=1h max_fails=" + maxFails + ";")
                    .collect(Collectors.joining(" "));
            String text = NGINX.formatted(setting, port, policy, servers).replace(" 2s", " " + timeout);
            Path file = Files.writeString(directory.resolve("real.conf"), text);
            programs.start("nginx", "-p", directory.toString(), "-e", "error.log", "-c", file.toString());
            LocalPrograms.await("nginx", () -> statistics().isEmpty());
            return text;
        }

        /** Returns the configuration. */
        String startHaproxy(String directives) throws Exception {
            String servers = addresses.stream()
                    .map(address -> "server " + address + " " + address)
                    .collect(Collectors.joining("\n"));
            String text = HAPROXY.formatted(port, directives.replace(';', '\n'), servers)
                    .replace(" 2s", " " + timeout);
            programs.start(
                    "haproxy",
                    "-db",
                    "-f",
                    Files.writeString(directory.resolve("real.conf"), text).toString());
            // INI is the status of a server whose first check has not ended.
            LocalPrograms.await("haproxy", () -> statistics().stream().noneMatch(row -> row.contains("INI,")));
            return text;
        }

        /** Sends each request once the previous one has failed or is held. */
        long errorsWhileHolding() throws Exception {
            List<Socket> failed = new ArrayList<>();
            for (String key : keys) {
                Socket client = new Socket(LOOPBACK, port);
                sockets.add(client);
                client.getOutputStream()
                        .write(("GET " + key + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
                LocalPrograms.await(
                        key, () -> holdsAnother() || (client.getInputStream().available() > 0 && failed.add(client)));
            }
            return failed.size();
        }

        private boolean holdsAnother() throws IOException {
            for (ServerSocketChannel backend : holding) {
                SocketChannel held = backend.accept();
                if (held != null) {
                    return sockets.add(held);
                }
            }
            return false;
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
        Counts measure(String method) throws IOException {
            long[] responses = new long[HEALTHY];
            long errors = 0;
            long retries = 0;
            for (String key : keys) {
                HttpURLConnection response = get(key);
                response.setRequestMethod(method);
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
        system: {name: load-balancer, nodes: 4, options: {timeout: %s, servers: '%s', %s}}
        duration: 200s
        workload: {name: requests, clients: %s, timeout: 60s, arrivals: %s}
        faults: [{%s}]
        """.formatted(
                    timeout,
                    String.join(", ", addresses),
                    options,
                    holding.isEmpty() ? 1 : keys.size(),
                    keys.stream()
                            .map(key -> (holding.isEmpty() ? "20s 100ms " : (20 + keys.indexOf(key)) + "s 30s ") + key)
                            .toList(),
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
            for (Closeable socket : sockets) {
                socket.close();
            }
        }
    }
}
