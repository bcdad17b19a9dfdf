package dev.orrery.scenarios.browser;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Serves one page to browsers on this machine. There is no other path. Requests must name this machine as their host, so that a
 * foreign page cannot read this one by pointing its own name to this address (DNS rebinding).
 */
public final class PageServer implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final HttpServer server;
    private final Path page;
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "page");
        thread.setDaemon(true);
        return thread;
    });

    private PageServer(HttpServer server, Path page) {
        this.server = server;
        this.page = page;
    }

    /**
     * Starts to serve a page.
     *
     * @param port the port; 0 for any free one
     * @throws IOException if the port is in use
     */
    public static PageServer start(Path page, int port) throws IOException {
        InetAddress loopback = InetAddress.getByAddress(HOST, new byte[] {127, 0, 0, 1});
        HttpServer server = HttpServer.create(new InetSocketAddress(loopback, port), 0);
        PageServer serving = new PageServer(server, page);
        server.createContext("/", serving::answer);
        // A thread for each request, so that a client that stops reading does not keep others waiting.
        server.setExecutor(serving.threads);
        server.start();
        return serving;
    }

    /** Returns the address of the page. */
    public URI address() {
        return URI.create("http://" + HOST + ":" + port() + "/");
    }

    private int port() {
        return server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            String host = String.valueOf(exchange.getRequestHeaders().getFirst("Host"));
            if (!host.equals(HOST + ":" + port()) && !host.equals("localhost:" + port())) {
                exchange.sendResponseHeaders(403, -1);
            } else if (!exchange.getRequestURI().getRawPath().equals("/")) {
                exchange.sendResponseHeaders(404, -1);
            } else if (!method.equals("GET") && !method.equals("HEAD")) {
                exchange.sendResponseHeaders(405, -1);
            } else {
                exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
                exchange.getResponseHeaders().set("Cache-Control", "no-store");
                exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
                boolean body = method.equals("GET");
                exchange.sendResponseHeaders(200, body ? Files.size(page) : -1);
                if (body) {
                    Files.copy(page, exchange.getResponseBody());
                }
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
