package dev.orrery.scenarios.nodes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Connections, zones and the panic threshold divide the requests as they do behind the installed HAProxy. Each row has the predicted
 * percentages of the servers a, b, c and d, which both HAProxy and the simulation must meet.
 */
@Tag("long")
@Tag("reports")
final class RealFleetTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String SERVERS = "abcd";
    private static final int CONNECTIONS = 12;
    private static final int REQUESTS = 240;

    private final LocalPrograms programs;
    private final Path directory;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final int port = LocalPrograms.freePort();
    private final int statisticsPort = LocalPrograms.freePort();
    private final int[] serverPorts = new int[SERVERS.length()];

    RealFleetTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        programs = new LocalPrograms(directory);
        for (int i = 0; i < serverPorts.length; i++) {
            serverPorts[i] = LocalPrograms.freePort();
        }
    }

    @AfterEach
    void close() throws Exception {
        programs.close();
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    /** What happens after the server d has joined a pool whose connections are open. */
    enum Change {
        NONE,
        /** The server a stops. */
        STOP,
        /** The clients replace their connections, as a gRPC server requests at the maximum age. */
        RENEWAL
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roundrobin | round-robin       | NONE    | 33.3 33.3 33.3 0
            leastconn  | least-connections | NONE    | 33.3 33.3 33.3 0
            leastconn  | least-connections | STOP    | 0 33.3 33.3 33.3
            roundrobin | round-robin       | RENEWAL | 25 25 25 25
            leastconn  | least-connections | RENEWAL | 25 25 25 25
            """)
    void connections(String algorithm, String policy, Change change, String predicted) throws Exception {
        StreamServer first = startStreamServer(0);
        startStreamServer(1);
        startStreamServer(2);
        start("listen all\n mode tcp\n bind 127.0.0.1:%d\n balance %s\n%s"
                .formatted(port, algorithm, lines("abcd", "check")));
        awaitDown("d");
        Socket[] clients = new Socket[CONNECTIONS];
        sendOnEach(clients);
        startStreamServer(3);
        awaitDown("");
        if (change == Change.STOP) {
            first.close();
            awaitDown("a");
        } else if (change == Change.RENEWAL) {
            for (Socket client : clients) {
                client.close();
            }
            LocalPrograms.await("closed connections", () -> statistics().contains("all,BACKEND,0,0,0,"));
        }

        compare(
                predicted,
                sendOnEach(clients),
                simulate(
                        "policy: " + policy + ", connections: " + CONNECTIONS
                                + (change == Change.RENEWAL ? ", max-connection-age: 1s" : ""),
                        "{stop: n4, at: 0s, for: 1s}" + (change == Change.STOP ? ", {stop: n1, at: 3s}" : ""),
                        "[x]"));
    }

    /** Zone x has the servers a, b and c, and zone y has the server d. Each zone sends half of the requests. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | '' | 16.7 16.7 16.7 50
            2 | '' | 29.2 29.2 29.2 12.5
            1 | d  | 33.3 33.3 33.3 0
            2 | a  | 0 41.7 41.7 16.7
            3 | a  | 0 33.3 33.3 33.3
            """)
    void zones(int minimum, String failing, String predicted) throws Exception {
        String requests =
                measureHttp(failing, """
                  use_backend x if { path /0 } { nbsrv(x) ge %1$d }
                  use_backend y if { path /1 } { nbsrv(y) ge %1$d }
                backend x
                %2$s
                backend y
                %3$s
                """.formatted(minimum, lines("abc", "track all/%s"), lines("d", "track all/%s")));

        compare(predicted, requests, simulate("zone-min-servers: " + minimum, errors(failing), "[x, y]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0  | abc  | 0 0 0 100
            50 | ab   | 0 0 50 50
            50 | abc  | 25 25 25 25
            50 | abcd | 25 25 25 25
            """)
    void panic(int percent, String failing, String predicted) throws Exception {
        String requests = measureHttp(failing, """
                  use_backend unchecked if { nbsrv(all) lt %d }
                backend unchecked
                %s
                """.formatted(SERVERS.length() * percent / 100, lines("abcd", "")));

        compare(predicted, requests, simulate("panic-threshold: " + percent, errors(failing), "[x]"));
    }

    /** Compares the prediction with the real responses, each of which is its server's letter, and with the simulated percentages. */
    private static void compare(String predicted, String responses, double[] simulated) {
        double[] expected = Stream.of(predicted.split(" ", -1))
                .mapToDouble(Double::parseDouble)
                .toArray();
        double[] real = SERVERS.chars()
                .mapToDouble(server ->
                        100.0 * responses.chars().filter(each -> each == server).count() / responses.length())
                .toArray();
        String results = predicted + ": HAProxy " + Arrays.toString(real) + ", seed 1 " + Arrays.toString(simulated);
        System.out.println(results);

        assertAll(
                () -> assertArrayEquals(expected, real, 1, results),
                () -> assertArrayEquals(expected, simulated, 2, results));
    }

    private static double[] simulate(String options, String faults, String zones) {
        String text = """
                name: fleet
                system:
                  name: load-balancer
                  nodes: {zones: {x: 3, y: 1}}
                  options: {rules: haproxy, check-interval: 100ms, %s}
                duration: 25s
                warm-up: 5s
                workload: {name: requests, rate: 300/s, clients: 2, dispatch: own-client, zones: %s}
                faults: [%s]
                """.formatted(options, zones, faults);
        ScenarioReader.Reading reading = ScenarioReader.read("fleet", text);
        Subject subject = Subject.of(Objects.requireNonNull(reading.scenario(), reading.problems()::toString), text);
        List<BackendLoad> loads =
                Runs.run(subject, new Seed(1), RunOptions.LEAN).backends();
        long total = loads.stream().mapToLong(BackendLoad::requests).sum();
        return loads.stream()
                .mapToDouble(load -> 100.0 * load.requests() / total)
                .toArray();
    }

    private static String errors(String failing) {
        List<String> nodes = failing.chars()
                .mapToObj(server -> "n" + (SERVERS.indexOf(server) + 1))
                .toList();
        return failing.isEmpty() ? "" : "{errors: {nodes: " + nodes + "}, at: 1s}";
    }

    /** Returns the server lines of a backend. Their options may contain the server's name as {@code %s}. */
    private String lines(String servers, String options) {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < servers.length(); i++) {
            char server = servers.charAt(i);
            lines.append(" server %s 127.0.0.1:%d %s\n"
                    .formatted(server, serverPorts[SERVERS.indexOf(server)], options.formatted(server)));
        }
        return lines.toString();
    }

    private void start(String proxies) throws IOException {
        Path file = Files.writeString(directory.resolve("real.conf"), """
            global
              nbthread 1
            defaults
              mode http
              timeout client 60s
              timeout server 60s
              timeout connect 20s
              timeout check 20s
              default-server inter 100ms
            listen statistics
              bind 127.0.0.1:%d
              stats uri /stats
            """.formatted(statisticsPort) + proxies);
        programs.start("haproxy", "-db", "-f", file.toString());
    }

    /** Waits until the health checks have marked exactly these servers as down. */
    private void awaitDown(String servers) throws Exception {
        LocalPrograms.await("the health checks", () -> {
            String rows = statistics();
            return SERVERS.chars()
                    .allMatch(server -> rows.lines()
                            .filter(row -> row.startsWith("all," + (char) server + ","))
                            .anyMatch(row -> row.contains(servers.indexOf(server) < 0 ? ",UP," : ",DOWN,")));
        });
    }

    private String statistics() throws IOException {
        return get(statisticsPort, "/stats;csv");
    }

    private static String get(int port, String path) throws IOException {
        try (Socket socket = connect(port)) {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket(LOOPBACK, port);
        socket.setSoTimeout(20_000);
        return socket;
    }

    /**
     * Sends requests for the paths /0 and /1 in turns, and returns the letters of their servers.
     *
     * @param failing the servers that respond to requests and health checks with 503
     * @param rules the rules of the frontend, followed by their backends
     */
    private String measureHttp(String failing, String rules) throws Exception {
        for (int i = 0; i < SERVERS.length(); i++) {
            char server = SERVERS.charAt(i);
            programs.respond(
                    "127.0.0.1:" + serverPorts[SERVERS.indexOf(server)],
                    "HTTP/1.0 %d Status\r\nContent-Length: 1\r\n\r\n%s"
                            .formatted(failing.indexOf(server) < 0 ? 200 : 503, server));
        }
        start("""
                backend all
                  option httpchk
                %s
                frontend clients
                  bind 127.0.0.1:%d
                  default_backend all
                %s
                """.formatted(lines("abcd", "check"), port, rules));
        awaitDown(failing);
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < REQUESTS; i++) {
            String response = get(port, "/" + i % 2);
            letters.append(response.charAt(response.length() - 1));
        }
        return letters.toString();
    }

    /** Sends a request on each connection, which is opened again if it was closed, and returns the letters of the servers. */
    private String sendOnEach(Socket[] clients) throws IOException {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < clients.length; i++) {
            int letter = clients[i] == null ? -1 : send(clients[i]);
            if (letter < 0) {
                clients[i] = connect(port);
                opened.add(clients[i]);
                letter = send(clients[i]);
            }
            letters.append((char) letter);
        }
        return letters.toString();
    }

    /** Returns the letter of the server; -1 if the connection was closed. */
    private static int send(Socket client) {
        try {
            client.getOutputStream().write('?');
            return client.getInputStream().read();
        } catch (IOException closed) {
            return -1;
        }
    }

    private StreamServer startStreamServer(int index) throws IOException {
        StreamServer server =
                new StreamServer(new ServerSocket(serverPorts[index], 100, LOOPBACK), SERVERS.charAt(index));
        opened.add(server);
        Thread.startVirtualThread(server::accept);
        return server;
    }

    /** A server that keeps its connections open, and responds to each byte with its letter. */
    private static final class StreamServer implements AutoCloseable {
        private final ServerSocket listener;
        private final char letter;
        private final List<Socket> connections = new CopyOnWriteArrayList<>();

        StreamServer(ServerSocket listener, char letter) {
            this.listener = listener;
            this.letter = letter;
        }

        void accept() {
            try {
                while (!listener.isClosed()) {
                    Socket connection = listener.accept();
                    connections.add(connection);
                    Thread.startVirtualThread(() -> respond(connection));
                }
            } catch (IOException closed) {
                // close() ends the loop.
            }
        }

        private void respond(Socket connection) {
            try (connection) {
                while (connection.getInputStream().read() >= 0) {
                    connection.getOutputStream().write(letter);
                }
            } catch (IOException closed) {
                // Health checks reset their connections, and close() ends the others.
            }
        }

        @Override
        public void close() throws IOException {
            listener.close();
            for (Socket connection : connections) {
                connection.close();
            }
        }
    }
}
