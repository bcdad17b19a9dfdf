package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The outage after a fault of the leader is as long in {@code raft-kv} as in three processes of the installed etcd. */
@Tag("long")
@Tag("servers")
final class RealEtcdTest {
    private static final int TRIALS = 20;
    private static final int SERVERS = 3;
    private static final long RETRY_MILLIS = 500;
    private static final Pattern MEMBER = Pattern.compile("\"member_id\":\"(\\d+)\"");
    private static final Pattern LEADER = Pattern.compile("\"leader\":\"(\\d+)\"");

    private final List<String> clientUrls = new ArrayList<>();
    private final List<String> peerUrls = new ArrayList<>();
    private final List<String> ids = new ArrayList<>();
    private final Process[] servers = new Process[SERVERS];
    private int target;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"TERM | stop: leader", "KILL | kill: {target: leader, disk: keep}", "STOP | pause: leader"})
    void medianOutageAgrees(String signal, String fault, @TempDir Path directory) throws Exception {
        long[] real = new long[TRIALS];
        try (LocalPrograms programs = new LocalPrograms(directory)) {
            for (int i = 0; i < SERVERS; i++) {
                clientUrls.add("http://127.0.0.1:" + LocalPrograms.freePort());
                peerUrls.add("http://127.0.0.1:" + LocalPrograms.freePort());
            }
            try {
                for (int trial = 0; trial < TRIALS; trial++) {
                    startMissing(programs);
                    real[trial] = measure(programs, signal);
                }
            } finally {
                Stream.of(servers).filter(Objects::nonNull).forEach(Process::destroyForcibly);
            }
        }
        Arrays.sort(real);
        long[] simulated = LongStream.range(0, TRIALS)
                .map(seed -> simulate(fault, seed))
                .sorted()
                .toArray();
        String figures = signal + ": etcd " + Arrays.toString(real) + ", seeds 0..19 " + Arrays.toString(simulated);
        System.out.println(figures);

        double median = (double) real[TRIALS / 2];
        assertEquals(median, (double) simulated[TRIALS / 2], Math.max(100, median / 4), figures);
    }

    private static long simulate(String fault, long seed) {
        String text = """
                name: etcd
                system: {name: raft-kv, nodes: 3, options: {election-timeout: 1s..2s, heartbeat: 100ms, pre-vote: true, hand-over: stop}}
                duration: 12s
                warm-up: 5s
                network: {latency: 100us..500us}
                workload: {name: register, mix: {write: 1}, clients: 1, think: 10ms, timeout: 10s}
                faults: [{%s, at: 6s}]
                """.formatted(fault);
        ScenarioReader.Reading reading = ScenarioReader.read("etcd", text);
        Subject subject = Subject.of(Objects.requireNonNull(reading.scenario(), reading.problems()::toString), text);
        return Runs.run(subject, new Seed(seed), RunOptions.LEAN).requests().longestOutage() / 1_000_000;
    }

    private void startMissing(LocalPrograms programs) throws Exception {
        String cluster = IntStream.range(0, SERVERS)
                .mapToObj(i -> "n" + i + "=" + peerUrls.get(i))
                .collect(Collectors.joining(","));
        for (int i = 0; i < SERVERS; i++) {
            if (servers[i] == null) {
                servers[i] = programs.start(
                        "etcd",
                        "--name=n" + i,
                        "--pre-vote",
                        "--logger=zap",
                        "--log-outputs=n" + i + ".log",
                        "--listen-client-urls=" + clientUrls.get(i),
                        "--advertise-client-urls=" + clientUrls.get(i),
                        "--listen-peer-urls=" + peerUrls.get(i),
                        "--initial-advertise-peer-urls=" + peerUrls.get(i),
                        "--initial-cluster=" + cluster);
            }
        }
        ids.clear();
        for (String url : clientUrls) {
            LocalPrograms.await("etcd", () -> ids.add(find(MEMBER, put(url))));
        }
    }

    /** Sends a signal to the leader, and returns the milliseconds of the slowest write afterwards. */
    private long measure(LocalPrograms programs, String signal) throws Exception {
        slowestWrite();
        int leader = target;
        programs.run("sh", "-c", "kill -" + signal + " " + servers[leader].pid());
        long outage = slowestWrite();
        servers[leader].destroyForcibly().waitFor();
        servers[leader] = null;
        return outage;
    }

    private long slowestWrite() throws InterruptedException {
        long slowest = 0;
        for (int i = 0; i < 50; i++) {
            long start = System.nanoTime();
            write();
            slowest = Math.max(slowest, System.nanoTime() - start);
            Thread.sleep(10);
        }
        return slowest / 1_000_000;
    }

    /** Follows the policy of the simulated client. etcd forwards writes instead of redirecting them, so the hint comes from its status. */
    private void write() throws InterruptedException {
        int closings = 0;
        for (int attempt = 0; attempt < 1000; attempt++) {
            int hint = -1;
            try {
                hint = ids.indexOf(find(LEADER, post(clientUrls.get(target) + "/v3/maintenance/status", "{}")));
                if (hint == target) {
                    put(clientUrls.get(target));
                    return;
                }
                Thread.sleep(hint < 0 ? RETRY_MILLIS / 8 : 0);
            } catch (SocketTimeoutException silent) {
                hint = -1;
            } catch (IOException closed) {
                hint = -1;
                Thread.sleep(++closings > SERVERS / 2 ? RETRY_MILLIS / 8 : 0);
            }
            target = hint < 0 ? (target + 1) % SERVERS : hint;
        }
        throw new AssertionError("etcd has no leader");
    }

    private static String find(Pattern field, String json) {
        Matcher matcher = field.matcher(json);
        return matcher.find() ? matcher.group(1) : "";
    }

    private static String put(String server) throws IOException {
        return post(server + "/v3/kv/put", "{\"key\":\"aw==\",\"value\":\"dg==\"}");
    }

    private static String post(String url, String body) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout((int) RETRY_MILLIS);
        connection.setReadTimeout((int) RETRY_MILLIS);
        connection.setDoOutput(true);
        connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
