package dev.orrery.scenarios.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Orrery places keys as the installed programs do. With {@code -Dorrery.record=true}, this test also records their results for
 * {@link RecordedBalancersTest}.
 */
@Tag("long")
@Tag("reports")
final class RealBalancersTest {
    private static final int KEYS = 1000;
    private static final boolean RECORD = Boolean.getBoolean("orrery.record");
    private static final String KAFKA = "3.9.1";
    private static final Pattern ADDRESS =
            Pattern.compile("(127\\.[\\d.]+|localhost|\\[::1])(:\\d+)?|/tmp/\\S+\\.sock");

    private static final String NGINX = """
            daemon off; pid nginx.pid; events {}
            http {
              access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
              server { listen 127.0.0.1:%s; set_real_ip_from 127.0.0.1; location / { proxy_pass http://u; } }
            %s}
            """;

    private static final String HAPROXY = """
            defaults
              mode http
              timeout client 9s
              timeout server 9s
              timeout connect 9s
            frontend f
              bind 127.0.0.1:%s
              option accept-invalid-http-request
              http-request set-src hdr(X-Real-IP)
              default_backend u
            %s""";

    private static final String LIBRDKAFKA = """
            import ctypes, sys
            try:
                library = ctypes.CDLL("librdkafka.so.1")
            except OSError:
                sys.exit(0)
            library.rd_kafka_version_str.restype = ctypes.c_char_p
            partition = library["rd_kafka_msg_partitioner_" + sys.argv[1]]
            keys = open("keys", "rb").read().splitlines()
            numbers = [partition(None, key, ctypes.c_size_t(len(key)), int(sys.argv[2]), None, None) for key in keys]
            print(library.rd_kafka_version_str().decode(), "".join(chr(97 + number) for number in numbers))
            """;

    private record Result(String version, String owners) {}

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.nodes.Recording#all")
    void keysGoToTheSameServers(Recording recording, @TempDir Path directory) throws Exception {
        Result real;
        try (LocalPrograms programs = new LocalPrograms(directory)) {
            real = switch (recording.program()) {
                case "kafka-clients" -> kafkaClients(recording);
                case "librdkafka" -> librdkafka(recording, programs, directory);
                default -> proxy(recording, programs, directory);
            };
        }
        if (RECORD) {
            String before = "== " + recording.program() + recording.options() + "\n" + recording.nodes() + "= ";
            String after = before + real.version() + " " + real.owners().substring(0, Recording.KEYS);
            Files.writeString(
                    Recording.FILE,
                    Files.readString(Recording.FILE)
                            .replaceFirst(Pattern.quote(before) + ".*", Matcher.quoteReplacement(after)));
        }
        assertEquals(real.owners(), recording.computed(directory, KEYS));
    }

    private static Result proxy(Recording recording, LocalPrograms programs, Path directory) throws Exception {
        String program = recording.program();
        boolean memcached = program.equals("nutcracker");
        String version = version(programs.run(program, memcached ? "-V" : "-v"));
        List<String> lines = recording.nodes().lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher address = ADDRESS.matcher(lines.get(i));
            if (address.find() && !lines.get(i).endsWith(Recording.FAILS)) {
                programs.serve(address.group(), Recording.letter(i));
            }
        }
        int port = LocalPrograms.freePort();
        String text = memcached
                ? recording.nodes() + "  listen: 127.0.0.1:" + port + "\n"
                : (program.equals("nginx") ? NGINX : HAPROXY).formatted(port, recording.nodes());
        String file = Files.writeString(directory.resolve("real.conf"), text).toString();
        switch (program) {
            case "nginx" -> programs.start(program, "-p", directory.toString(), "-e", "error.log", "-c", file);
            case "haproxy" -> programs.start(program, "-db", "-f", file);
            default ->
                programs.start(
                        program, "-c", file, "-o", "log", "-a", "127.0.0.1", "-s", "" + LocalPrograms.freePort());
        }
        // The program has started, and has detected a failed server, once a whole batch of requests succeeds.
        LocalPrograms.await(program, () -> !ask(recording, port, 50).contains("?"));
        return new Result(version, ask(recording, port, KEYS));
    }

    /** Returns the letter of the backend that responded to each key, or ? for an error. */
    private static String ask(Recording recording, int port, int count) throws IOException {
        StringBuilder letters = new StringBuilder();
        for (String key : recording.keys(count)) {
            String http = recording.hashesAddresses()
                    ? "GET / HTTP/1.0\r\nX-Real-IP: " + key + "\r\n\r\n"
                    : "GET " + key + " HTTP/1.0\r\n\r\n";
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout(10_000);
                socket.getOutputStream()
                        .write((recording.program().equals("nutcracker") ? "get " + key + "\r\n" : http)
                                .getBytes(UTF_8));
                letters.append(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                        .lines()
                        .takeWhile(line -> !line.contains("ERROR"))
                        .filter(line -> line.startsWith("="))
                        .findFirst()
                        .orElse("=?")
                        .charAt(1));
            }
        }
        return letters.toString();
    }

    private static Result kafkaClients(Recording recording) throws Exception {
        Path jar = Path.of(
                System.getProperty("maven.repo.local"),
                "org/apache/kafka/kafka-clients/" + KAFKA + "/kafka-clients-" + KAFKA + ".jar");
        assumeTrue(Files.exists(jar), "run: mvn dependency:get -Dartifact=org.apache.kafka:kafka-clients:" + KAFKA);
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            Method partition = loader.loadClass("org.apache.kafka.clients.producer.internals.BuiltInPartitioner")
                    .getMethod("partitionForKey", byte[].class, int.class);
            int partitions = (int) recording.nodes().lines().count();
            StringBuilder letters = new StringBuilder();
            for (String key : recording.keys(KEYS)) {
                letters.append(Recording.letter((Integer) partition.invoke(null, key.getBytes(UTF_8), partitions)));
            }
            return new Result(KAFKA, letters.toString());
        }
    }

    private static Result librdkafka(Recording recording, LocalPrograms programs, Path directory) throws Exception {
        Files.write(directory.resolve("keys"), recording.keys(KEYS));
        String partitioner = recording.options().contains("--hash")
                ? recording.options().replaceAll(".* |_32", "")
                : "consistent_random";
        String partitions = Long.toString(recording.nodes().lines().count());
        String output = programs.run("python3", "-c", LIBRDKAFKA, partitioner, partitions)
                .strip();
        assumeTrue(!output.isEmpty(), "librdkafka is not installed");
        return new Result(version(output), output.substring(output.indexOf(' ') + 1));
    }

    @Test
    void redisSlotsMoveAsWithRedisCli(@TempDir Path directory) throws Exception {
        List<String> all = new ArrayList<>(RecordedBalancersTest.CREATED);
        String joiner = "127.77.0.5:17006";
        all.add(joiner);
        String entry = all.get(2);
        try (LocalPrograms programs = new LocalPrograms(directory)) {
            StringBuilder steps = new StringBuilder("# CLUSTER NODES after each command of redis-cli "
                    + version(programs.run("redis-cli", "-v")) + ", recorded by RealBalancersTest.\n");
            for (String node : all) {
                String host = node.substring(0, node.indexOf(':'));
                String port = node.substring(host.length() + 1);
                programs.start(("redis-server --cluster-enabled yes --bind " + host + " --cluster-announce-ip " + host
                                + " --protected-mode no --port " + port + " --cluster-config-file " + port
                                + ".conf --logfile log")
                        .split(" "));
                LocalPrograms.await(node, () -> {
                    new Socket(host, Integer.parseInt(port)).close();
                    return true;
                });
            }
            String first = programs.run("redis-cli", "-u", "redis://" + all.get(0), "cluster", "myid")
                    .strip();
            for (String command : List.of(
                    "create " + String.join(" ", RecordedBalancersTest.CREATED) + " --cluster-yes",
                    "add-node " + joiner + " " + entry,
                    "rebalance " + entry + " --cluster-use-empty-masters",
                    "rebalance " + entry + " --cluster-weight " + first + "=0")) {
                programs.run(("redis-cli --cluster " + command).split(" "));
                for (String node : command.startsWith("create") ? RecordedBalancersTest.CREATED : all) {
                    LocalPrograms.await("agreement", () -> {
                        String view = clusterNodes(programs, node);
                        return !view.contains("handshake")
                                && (command.startsWith("create") || view.lines().count() == all.size())
                                && programs.run("redis-cli", "-u", "redis://" + node, "cluster", "info")
                                        .contains("cluster_state:ok");
                    });
                }
                steps.append("== ").append(command).append('\n').append(clusterNodes(programs, entry));
            }
            if (RECORD) {
                Files.writeString(RecordedBalancersTest.REDIS_FILE, steps);
            }
            RecordedBalancersTest.assertRedisSteps(steps.toString());
        }
    }

    private static String clusterNodes(LocalPrograms programs, String node) throws IOException, InterruptedException {
        return programs.run("redis-cli", "-u", "redis://" + node, "cluster", "nodes")
                        .strip() + "\n";
    }

    private static String version(String output) {
        return Pattern.compile("\\d+(\\.\\d+)+")
                .matcher(output)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }
}
