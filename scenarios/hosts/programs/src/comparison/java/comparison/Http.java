package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.net.http.*;
import java.nio.file.*;
import java.util.concurrent.*;

/** The HTTP server and both clients of the JDK. */
public final class Http {
    private Http() {}

    public static void main(String... names) {
        run(Http.class, names);
    }

    static final InetAddress LO = InetAddress.getLoopbackAddress();

    static int closedPort() throws IOException {
        try (ServerSocket s = server()) {
            return s.getLocalPort();
        }
    }

    static ServerSocket server() throws IOException {
        return new ServerSocket(0, 50, LO);
    }

    static com.sun.net.httpserver.HttpServer http() throws Exception {
        var s = com.sun.net.httpserver.HttpServer.create(new InetSocketAddress(LO, 0), 0);
        s.createContext("/ok", x -> {
            byte[] in = x.getRequestBody().readAllBytes();
            byte[] b = (x.getRequestMethod() + in.length).getBytes();
            x.sendResponseHeaders(200, b.length);
            x.getResponseBody().write(b);
            x.close();
        });
        s.createContext("/slow", x -> {
            sleep(1000);
            x.sendResponseHeaders(204, -1);
            x.close();
        });
        s.createContext("/throws", x -> {
            throw new IOException("x");
        });
        s.createContext("/cut", x -> {
            x.sendResponseHeaders(200, 100);
            x.getResponseBody().write(1);
            x.close();
        });
        s.setExecutor(Executors.newCachedThreadPool());
        s.start();
        return s;
    }

    static void httpInterrupt() throws Exception {
        var s = http();
        String u = "http://127.0.0.1:" + s.getAddress().getPort();
        HttpClient client = HttpClient.newHttpClient();
        client.send(HttpRequest.newBuilder(URI.create(u + "/ok")).build(), HttpResponse.BodyHandlers.discarding());
        Thread r = start(() -> attempt(
                "send",
                () -> client.send(
                        HttpRequest.newBuilder(URI.create(u + "/slow")).build(),
                        HttpResponse.BodyHandlers.discarding())));
        sleep(300);
        r.interrupt();
        r.join(500);
        print("ended " + !r.isAlive());
    }

    static void httpUrlConnection() throws Exception {
        var s = http();
        String u = "http://127.0.0.1:" + s.getAddress().getPort();
        result("ok", () -> new String(new URL(u + "/ok").openStream().readAllBytes()));
        result("404", () -> new URL(u + "/nope").openStream().read());
        result("timeout", () -> {
            var c = (HttpURLConnection) new URL(u + "/slow").openConnection();
            c.setReadTimeout(200);
            return c.getResponseCode();
        });
        result("cut", () -> new URL(u + "/cut").openStream().readAllBytes().length);
        int cp = closedPort();
        result("refused", () -> new URL("http://127.0.0.1:" + cp).openStream().read());
        result("post", () -> {
            var c = (HttpURLConnection) new URL(u + "/ok").openConnection();
            c.setDoOutput(true);
            c.getOutputStream().write(1);
            return new String(c.getInputStream().readAllBytes());
        });
    }

    static void httpClientFile() throws Exception {
        var s = http();
        URI u = URI.create("http://localhost:" + s.getAddress().getPort() + "/ok");
        var c = java.net.http.HttpClient.newHttpClient();
        result("ofFile", () -> {
            Path q = c.send(
                            java.net.http.HttpRequest.newBuilder(u).build(),
                            java.net.http.HttpResponse.BodyHandlers.ofFile(Path.of("body")))
                    .body();
            return Files.size(q);
        });
    }
}
