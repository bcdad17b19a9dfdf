package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Predicts the hit rate of hashing from a log of round robin. Both the balancer and the four caches are a real nginx. */
@Tag("long")
@Tag("reports")
final class RealCachesTest {
    private static final long SEED = 1;
    private static final int REQUESTS = 5_000;
    private static final int CACHES = 4;

    /** A full keys zone evicts its least recently used key. */
    private static final String CACHE = """
            proxy_cache_path store%1$d keys_zone=zone%1$d:32k;
            server {
              listen 127.0.0.1:%2$d; access_log caches.log status;
              location / { proxy_pass http://127.0.0.1:%3$d; proxy_cache zone%1$d; proxy_cache_valid 1h; }
            }
            """;

    private static final String NGINX = """
            daemon off; master_process off; pid pid; error_log error.log crit; events {}
            http {
              client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
              log_format status $upstream_cache_status;
              server { listen 127.0.0.1:%d; access_log off; return 200 ok; }
              server { listen 127.0.0.1:%d; access_log access.log; location / { proxy_pass http://u; } }
              %s
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void hashingHasThePredictedHitRate() throws Exception {
        Set<Integer> distinct = new LinkedHashSet<>();
        LocalPrograms.await(
                "free ports", () -> distinct.add(LocalPrograms.freePort()) && distinct.size() == CACHES + 2);
        List<Integer> ports = List.copyOf(distinct);
        Path recorded = serve("", ports, "recorded");
        long size;
        try (Stream<Path> stored = Files.list(recorded.resolve("store0"))) {
            size = stored.count();
        }
        double predicted = new BalanceRun(
                        directory, upstream("", ports), Files.readAllLines(recorded.resolve("access.log")))
                .json("--cache-size=" + size)
                .at("/hitRates/1/hitRate")
                .asDouble();

        List<String> statuses = Files.readAllLines(
                serve("hash $request_uri consistent;", ports, "hashed").resolve("caches.log"));

        long hits = statuses.stream().skip(REQUESTS / 2).filter("HIT"::equals).count();
        assertEquals(2.0 * hits / REQUESTS, predicted, 0.03, "seed " + SEED);
    }

    private static String upstream(String policy, List<Integer> ports) {
        StringBuilder text = new StringBuilder("upstream u { " + policy);
        ports.subList(0, CACHES)
                .forEach(port -> text.append(" server 127.0.0.1:").append(port).append(';'));
        return text + " }\n";
    }

    /** Sends requests whose popularity follows Zipf's law, and returns the directory with the logs. */
    private Path serve(String policy, List<Integer> ports, String name) throws Exception {
        Path home = Files.createDirectory(directory.resolve(name));
        int origin = ports.get(CACHES);
        int front = ports.get(CACHES + 1);
        StringBuilder servers = new StringBuilder(upstream(policy, ports));
        for (int cache = 0; cache < CACHES; cache++) {
            servers.append(CACHE.formatted(cache, ports.get(cache), origin));
        }
        Files.writeString(home.resolve("nginx.conf"), NGINX.formatted(origin, front, servers));
        try (LocalPrograms programs = new LocalPrograms(home)) {
            programs.start("nginx", "-p", home + "/", "-e", "error.log", "-c", "nginx.conf");
            LocalPrograms.await("nginx", () -> Files.exists(home.resolve("pid")));
            Random random = new Random(SEED);
            for (int request = 0; request < REQUESTS; request++) {
                assertEquals(
                        "ok", BalanceWithNginxTest.get(front, "/item/" + (int) Math.pow(20_000, random.nextDouble())));
            }
        }
        return home;
    }
}
