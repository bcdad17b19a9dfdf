package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.nodes.SimulatedCachesTest.row;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.orrery.scenarios.project.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Predicts two changes from the log of a real HAProxy in front of three real nginx caches, and then makes and measures them. */
@Tag("long")
@Tag("reports")
final class RealCachePoolTest {
    private static final long SEED = 1;
    private static final int REQUESTS = 4_000;
    private static final int RATE = 160;
    private static final int CACHES = 3;
    private static final String BOUNDED = "hash-balance-factor 110";

    /** The simulation starts in the middle of the log, and its server dies after a quarter of the rest. */
    private static final int FAILURE = REQUESTS * 5 / 8;

    private record Response(boolean isHit, long nanos) {}

    @TempDir
    private Path directory;

    private final List<Integer> ports = new ArrayList<>();

    @Test
    void boundedLoadAndADeadCacheHaveThePredictedEffects() throws Exception {
        Set<Integer> distinct = new LinkedHashSet<>();
        LocalPrograms.await(
                "free ports", () -> distinct.add(LocalPrograms.freePort()) && distinct.size() == CACHES + 1);
        ports.addAll(distinct);
        List<Response> usual = serve("usual", "", -1);
        long size;
        try (Stream<Path> stored = Files.list(directory.resolve("usual/0/store"))) {
            size = stored.count();
        }
        List<String> log = Files.readAllLines(directory.resolve("usual/access.log")).stream()
                .filter(line -> line.contains("/item/"))
                .toList();
        Path planned = Files.writeString(directory.resolve("planned.cfg"), configuration(BOUNDED));
        JsonNode simulation = new BalanceRun(directory, configuration(""), log)
                .json("--simulate", "--cache-size=" + size, "--then=@" + planned)
                .get("simulation");
        String busiest = row(simulation, "baseline", "hash").get("busiest").asString();

        List<Response> bounded = serve("bounded", BOUNDED, -1);
        List<Response> failed = serve("failed", "", Integer.parseInt(busiest.substring(1)));

        assertAll(
                "seed " + SEED,
                Stream.concat(
                        comparisons(row(simulation, "planned change", "bounded hash"), bounded, usual, REQUESTS / 2),
                        comparisons(row(simulation, "dead server", "hash"), failed, usual, FAILURE)));
    }

    private static Stream<Executable> comparisons(JsonNode row, List<Response> run, List<Response> usual, int change) {
        double hitRate = hitRate(run, change);
        double origin = (1 - hitRate) / (1 - hitRate(usual, change));
        double mean = run.stream()
                .skip(REQUESTS / 2)
                .mapToLong(Response::nanos)
                .average()
                .orElseThrow();
        return Stream.of(
                () -> assertEquals(false, row.get("withheld").asBoolean(), row.toString()),
                () -> assertEquals(hitRate, row.get("hitRate").asDouble(), 0.03, row.toString()),
                () -> assertEquals(origin, row.get("originLoad").asDouble(), origin / 4, row.toString()),
                // No request waits for a worker of nginx, so the prediction with ample workers applies.
                () -> assertEquals(mean, row.get("meanLowNanos").asDouble(), mean / 4, row.toString()));
    }

    private static double hitRate(List<Response> responses, int from) {
        return responses.stream()
                .skip(from)
                .mapToInt(each -> each.isHit ? 1 : 0)
                .average()
                .orElseThrow();
    }

    private String configuration(String setting) {
        return """
            global
              log stdout format raw local0 info
              maxconn 2000
            defaults
              mode http
              log global
              option httplog
              timeout connect 500ms
              timeout client 30s
              timeout server 30s
              option redispatch 1
            frontend edge
              bind 127.0.0.1:%d
              default_backend caches
            backend caches
              balance uri
              hash-type consistent
              %s
              default-server check inter 500ms fall 2 weight 10
            """.formatted(ports.get(CACHES), setting)
                + String.join(
                        "",
                        BalanceRun.lines(
                                CACHES, cache -> "  server c" + cache + " 127.0.0.1:" + ports.get(cache) + "\n"));
    }

    /** Returns the configuration of a cache. A full keys zone evicts its least recently used key. */
    private static String cache(int port, int origin) {
        return """
            daemon off; master_process off; pid pid; error_log error.log crit; events {}
            http {
              client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
              proxy_cache_path store keys_zone=zone:32k;
              server {
                listen 127.0.0.1:%d; access_log off; add_header X-Cache $upstream_cache_status;
                location / { proxy_pass http://127.0.0.1:%d; proxy_cache zone; proxy_cache_valid 1h; }
              }
            }
            """.formatted(port, origin);
    }

    /** Sends the traffic through a new pool, in which a cache dies unless its number is negative. */
    private List<Response> serve(String name, String setting, int victim) throws Exception {
        Path home = Files.createDirectory(directory.resolve(name));
        HttpServer origin = startOrigin();
        try (LocalPrograms programs = new LocalPrograms(home);
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Process> caches = new ArrayList<>();
            for (int cache = 0; cache < CACHES; cache++) {
                Path own = Files.createDirectory(home.resolve(String.valueOf(cache)));
                Files.writeString(
                        own.resolve("nginx.conf"),
                        cache(ports.get(cache), origin.getAddress().getPort()));
                caches.add(programs.start("nginx", "-p", own + "/", "-e", "error.log", "-c", "nginx.conf"));
                LocalPrograms.await("nginx", () -> Files.exists(own.resolve("pid")));
            }
            Files.writeString(home.resolve("haproxy.cfg"), configuration(setting));
            programs.start("sh", "-c", "exec \"$0\" -db -f haproxy.cfg > access.log", Program.require("haproxy"));
            LocalPrograms.await("haproxy", () -> get("/ready").nanos > 0);
            return send(clients, victim < 0 ? () -> {} : caches.get(victim)::destroyForcibly);
        } finally {
            origin.stop(0);
        }
    }

    /** Starts an origin that takes 150 to 450 ms, depending on the URL. */
    private static HttpServer startOrigin() throws IOException {
        HttpServer origin = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_000);
        origin.setExecutor(Thread::startVirtualThread);
        origin.createContext("/", exchange -> {
            LockSupport.parkNanos(1_000_000L
                    * (150
                            + Math.floorMod(
                                    97 * exchange.getRequestURI().getPath().hashCode(), 300)));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        origin.start();
        return origin;
    }

    /** Sends requests at random times, whose popularity follows Zipf's law. */
    private List<Response> send(ExecutorService clients, Runnable failure) throws Exception {
        Random random = new Random(SEED);
        List<Future<Response>> sent = new ArrayList<>();
        long due = System.nanoTime();
        for (int request = 0; request < REQUESTS; request++) {
            due -= (long) (1e9 * Math.log(random.nextDouble()) / RATE);
            LockSupport.parkNanos(due - System.nanoTime());
            if (request == FAILURE) {
                failure.run();
            }
            String url = "/item/" + (int) Math.pow(5_000, random.nextDouble());
            sent.add(clients.submit(() -> get(url)));
        }
        List<Response> responses = new ArrayList<>();
        for (Future<Response> response : sent) {
            responses.add(response.get());
        }
        return responses;
    }

    private Response get(String url) throws IOException {
        long start = System.nanoTime();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(CACHES))) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(("GET " + url + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return new Response(response.contains(": HIT"), System.nanoTime() - start);
        }
    }
}
