package dev.orrery.programs;

import static org.apiguardian.api.API.Status.STABLE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.orrery.sim.runtime.OutsideTheClockwork;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP service with realistic failures, for testing the programs that call it.
 *
 * <pre>{@code
 * trial.program("payment", Program.server((self, all) -> FlakyService.serve(8080, 10))::create)
 * }</pre>
 *
 * <p>The service stores the body of each {@code POST}, and responds to a {@code GET} with an array of all stored bodies. If two requests
 * have the same {@code Idempotency-Key}, only one body is stored. Stored data survives power loss.
 *
 * <p>A request can fail in three ways: it is rejected with status 503, it takes effect but the response is delayed by {@value #SLOW_MILLIS}
 * ms, or it takes effect but the connection closes without a response.
 */
@OutsideTheClockwork("It is a program itself, and in a simulation its random numbers come from the seed.")
@API(status = STABLE, since = "0.2.0")
public final class FlakyService {
    private static final Path FOLDER = Path.of("/posted");
    private static final int SLOW_MILLIS = 5_000;

    private FlakyService() {}

    /** The possible fates of a request. */
    private enum Failure {
        UNAVAILABLE,
        SLOW,
        LOST_ANSWER,
        NONE
    }

    private static final List<Failure> FAILURES = List.of(Failure.UNAVAILABLE, Failure.SLOW, Failure.LOST_ANSWER);

    /**
     * Starts the service in the background and returns.
     *
     * @param failurePercent percentage of the {@code POST} requests that fail, each in a random way
     */
    public static void serve(int port, int failurePercent) throws IOException {
        Files.createDirectories(FOLDER);
        HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
        server.createContext("/", exchange -> handle(exchange, failurePercent));
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private static void handle(HttpExchange exchange, int failurePercent) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("GET")) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                answer(exchange, 200, all());
                return;
            }
            byte[] body = exchange.getRequestBody().readAllBytes();
            Failure failure = Math.random() * 100 < failurePercent
                    ? FAILURES.get((int) (Math.random() * FAILURES.size()))
                    : Failure.NONE;
            if (failure == Failure.UNAVAILABLE) {
                answer(exchange, 503, "try again later");
                return;
            }
            keep(exchange.getRequestHeaders().getFirst("Idempotency-Key"), body);
            if (failure == Failure.SLOW) {
                Thread.sleep(SLOW_MILLIS);
            }
            if (failure != Failure.LOST_ANSWER) {
                answer(exchange, 200, "");
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    /** Writes a body to a file of its own, whose name is the key, so that a second one with this key replaces it. */
    private static void keep(@Nullable String key, byte[] body) throws IOException {
        String name = key == null ? UUID.randomUUID().toString() : URLEncoder.encode(key, StandardCharsets.UTF_8);
        Path complete = FOLDER.resolve(name);
        Path begun = Path.of("/" + UUID.randomUUID());
        Files.write(begun, body, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC, StandardOpenOption.WRITE);
        Files.move(begun, complete, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel names = FileChannel.open(FOLDER)) {
            names.force(true);
        }
    }

    private static String all() throws IOException {
        List<String> bodies = new ArrayList<>();
        try (Stream<Path> files = Files.list(FOLDER)) {
            for (Path file : files.sorted().toList()) {
                bodies.add(Files.readString(file));
            }
        }
        return "[" + String.join(",", bodies) + "]";
    }
}
