package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A returning server's share of the requests grows as it does behind the installed HAProxy. */
@Tag("long")
@Tag("reports")
final class RealSlowStartTest {
    private static final int SECONDS = 12;
    private static final int WINDOW = 4;
    private static final int RATE = 200;
    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "balance roundrobin | policy: round-robin",
                "balance leastconn | policy: least-connections",
                "balance uri; hash-type consistent | policy: hash, placement: haproxy",
                "balance uri | policy: hash, placement: haproxy, placement-method: map-based"
            })
    void sharesAgreeWithinSixPoints(String directives, String options, @TempDir Path directory) throws Exception {
        double[] real = measure(directives, directory);
        double[] simulated = simulate(options);
        String figures = directives + ": HAProxy " + Arrays.toString(real) + ", seed 1 " + Arrays.toString(simulated);
        System.out.println(figures);

        assertArrayEquals(real, simulated, 6, figures);
    }

    /** Returns the percentage of the requests that the third server gets in each window after it is marked as up. */
    private static double[] measure(String directives, Path directory) throws Exception {
        try (LocalPrograms programs = new LocalPrograms(directory)) {
            String[] addresses = new String[4];
            for (int i = 0; i < addresses.length; i++) {
                addresses[i] = "127.0.0.1:" + LocalPrograms.freePort();
            }
            Path file = Files.writeString(directory.resolve("real.conf"), """
                    listen u
                      mode http
                      bind %s
                      stats uri /stats
                      timeout client 20s
                      timeout server 20s
                      timeout connect 20s
                      timeout check 20s
                      default-server weight 10 slowstart %ds
                      server a %s
                      server b %s
                      server c %s check inter 100ms
                    %s
                    """.formatted(
                    addresses[0], SECONDS, addresses[1], addresses[2], addresses[3], directives.replace(';', '\n')));
            programs.serve(addresses[1], 'a');
            programs.serve(addresses[2], 'b');
            programs.start("haproxy", "-db", "-f", file.toString());
            LocalPrograms.await(
                    "a failed check", () -> get(addresses[0] + "/stats;csv").contains("DOWN"));
            programs.serve(addresses[3], 'c');
            LocalPrograms.await(
                    "a passed check", () -> !get(addresses[0] + "/stats;csv").contains("DOWN"));
            double[] shares = new double[SECONDS / WINDOW];
            long start = System.nanoTime();
            for (int i = 0; i < SECONDS * RATE; i++) {
                TimeUnit.NANOSECONDS.sleep(start + i * SECOND / RATE - System.nanoTime());
                shares[i / RATE / WINDOW] += get(addresses[0] + "/" + i).contains("c") ? 100.0 / RATE / WINDOW : 0;
            }
            return shares;
        }
    }

    private static String get(String url) throws IOException {
        try (InputStream in = URI.create("http://" + url)
                .toURL()
                .openConnection(Proxy.NO_PROXY)
                .getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static double[] simulate(String options) {
        String text = """
                name: slow-start
                system:
                  name: load-balancer
                  nodes: 3
                  options: {rules: haproxy, check-interval: 10ms, slow-start: %ds, servers: 'a weight=10, b weight=10, c weight=10', %s}
                duration: 20s
                workload: {name: requests, rate: %d/s, keys: 100000}
                faults: [{stop: {target: n3, restart-after: 1s}, at: 0s}]
                """.formatted(SECONDS, options, RATE);
        ScenarioReader.Reading reading = ScenarioReader.read("slow-start", text);
        Subject subject = Subject.of(Objects.requireNonNull(reading.scenario(), reading.problems()::toString), text);
        FinishedRun run = Runs.run(subject, new Seed(1), RunOptions.LEAN);
        IntToLongFunction since = window ->
                run.backendsSince(SECOND + SECOND * window * WINDOW).get(2).requests();
        return IntStream.range(0, SECONDS / WINDOW)
                .mapToDouble(
                        window -> 100.0 * (since.applyAsLong(window) - since.applyAsLong(window + 1)) / RATE / WINDOW)
                .toArray();
    }
}
