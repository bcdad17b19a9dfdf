package comparison;

import static comparison.Steps.*;

import com.sun.net.httpserver.*;
import java.io.*;
import java.net.*;
import java.net.http.*;
import java.net.http.HttpRequest.*;
import java.net.http.HttpResponse.*;
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.stream.*;
import java.util.zip.*;

/** HTTP services and their clients: uploads, streams, redirects, cookies, timeouts. */
public final class Web {
    private Web() {}

    public static void main(String... names) {
        run(Web.class, names);
    }

    static final InetAddress LO = InetAddress.getLoopbackAddress();

    static String serve(HttpHandler handler) throws IOException {
        HttpServer s = HttpServer.create(new InetSocketAddress(LO, 0), 0);
        s.createContext("/", e -> {
            try (e) {
                handler.handle(e);
            }
        });
        s.setExecutor(Executors.newCachedThreadPool());
        s.start();
        return "http://127.0.0.1:" + s.getAddress().getPort();
    }

    static void answer(HttpExchange e, int status, String body) throws IOException {
        byte[] b = body.getBytes(StandardCharsets.UTF_8);
        e.sendResponseHeaders(status, b.length == 0 ? -1 : b.length);
        e.getResponseBody().write(b);
    }

    static HttpRequest.Builder to(String uri) {
        return HttpRequest.newBuilder(URI.create(uri));
    }

    static void chunkedUpload() throws Exception {
        String u = serve(e -> answer(
                e,
                200,
                e.getRequestHeaders().getFirst("Transfer-encoding") + " "
                        + e.getRequestBody().readAllBytes().length));
        var body = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[100_000]));
        print(HttpClient.newHttpClient()
                .send(to(u).POST(body).build(), BodyHandlers.ofString())
                .body());
        HttpURLConnection c = (HttpURLConnection) URI.create(u).toURL().openConnection();
        c.setDoOutput(true);
        c.setChunkedStreamingMode(1000);
        for (int i = 0; i < 10; i++) {
            c.getOutputStream().write(new byte[777]);
        }
        print(new String(c.getInputStream().readAllBytes()));
    }

    static void chunkedAnswer() throws Exception {
        String u = serve(e -> {
            e.sendResponseHeaders(200, 0);
            for (int i = 0; i < 3; i++) {
                e.getResponseBody().write(("part " + i + "\n").getBytes());
                e.getResponseBody().flush();
                sleep(50);
            }
        });
        HttpResponse<Stream<String>> r = HttpClient.newHttpClient().send(to(u).build(), BodyHandlers.ofLines());
        print(r.headers().firstValue("transfer-encoding") + " " + r.body().toList());
    }

    static void keptConnection() throws Exception {
        Set<Integer> ports = ConcurrentHashMap.newKeySet();
        String u = serve(e -> {
            ports.add(e.getRemoteAddress().getPort());
            answer(e, 200, "x");
        });
        for (int i = 0; i < 3; i++) {
            try (InputStream in = URI.create(u).toURL().openStream()) {
                in.readAllBytes();
            }
        }
        print("HttpURLConnection " + ports.size());
        ports.clear();
        HttpClient c = HttpClient.newHttpClient();
        for (int i = 0; i < 3; i++) {
            c.send(to(u).build(), BodyHandlers.discarding());
        }
        print("HttpClient " + ports.size());
    }

    static void closedByServer() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        String u = serve(e -> {
            e.getResponseHeaders().set("Connection", "close");
            answer(e, 200, "" + requests.incrementAndGet());
        });
        HttpClient c = HttpClient.newHttpClient();
        print(c.send(to(u).build(), BodyHandlers.ofString()).body()
                + c.send(to(u).build(), BodyHandlers.ofString()).body());
    }

    static void redirects() throws Exception {
        String u = serve(e -> {
            if (e.getRequestURI().getPath().equals("/old")) {
                e.getResponseHeaders().set("Location", "/new");
                answer(e, 302, "");
            } else {
                answer(e, 200, e.getRequestURI().toString());
            }
        });
        print(HttpClient.newHttpClient()
                .send(to(u + "/old").build(), BodyHandlers.ofString())
                .statusCode());
        HttpClient c = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build();
        var r = c.send(to(u + "/old").build(), BodyHandlers.ofString());
        print(r.body() + " " + r.previousResponse().get().statusCode());
        print(new String(URI.create(u + "/old").toURL().openStream().readAllBytes()));
    }

    static void cookies() throws Exception {
        String u = serve(e -> {
            e.getResponseHeaders().add("Set-Cookie", "id=7; Path=/; Max-Age=100");
            answer(e, 200, String.valueOf(e.getRequestHeaders().getFirst("Cookie")));
        });
        CookieManager m = new CookieManager();
        HttpClient c = HttpClient.newBuilder().cookieHandler(m).build();
        for (int i = 0; i < 2; i++) {
            print(c.send(to(u).build(), BodyHandlers.ofString()).body());
        }
        print(m.getCookieStore().getCookies().get(0).hasExpired());
    }

    static void basicAuthentication() throws Exception {
        String u = serve(e -> {
            String a = e.getRequestHeaders().getFirst("Authorization");
            e.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"r\"");
            answer(
                    e,
                    a == null ? 401 : 200,
                    a == null ? "" : new String(Base64.getDecoder().decode(a.substring(6))));
        });
        HttpClient c = HttpClient.newBuilder()
                .authenticator(new java.net.Authenticator() {
                    @Override
                    protected PasswordAuthentication getPasswordAuthentication() {
                        return new PasswordAuthentication("me", "secret".toCharArray());
                    }
                })
                .build();
        print(c.send(to(u).build(), BodyHandlers.ofString()).body());
    }

    static void timeouts() throws Exception {
        String u = serve(e -> {
            sleep(1500);
            answer(e, 200, "late");
        });
        HttpClient c =
                HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(3)).build();
        attempt("request", () -> c.send(to(u).timeout(Duration.ofMillis(900)).build(), BodyHandlers.ofString()));
        print(c.send(to(u).timeout(Duration.ofSeconds(5)).build(), BodyHandlers.ofString())
                .body());
        HttpURLConnection h = (HttpURLConnection) URI.create(u).toURL().openConnection();
        h.setReadTimeout(100);
        attempt("connection", h::getResponseCode);
    }

    static void manyAtOnce() throws Exception {
        AtomicInteger most = new AtomicInteger();
        AtomicInteger now = new AtomicInteger();
        String u = serve(e -> {
            most.accumulateAndGet(now.incrementAndGet(), Math::max);
            sleep(100);
            now.decrementAndGet();
            answer(e, 200, e.getRequestURI().getQuery());
        });
        HttpClient c = HttpClient.newHttpClient();
        List<CompletableFuture<String>> all = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            all.add(c.sendAsync(to(u + "/?" + i).build(), BodyHandlers.ofString())
                    .thenApply(HttpResponse::body));
        }
        print(all.stream().map(CompletableFuture::join).toList() + " " + most);
    }

    static void cancelledRequest() throws Exception {
        CountDownLatch arrived = new CountDownLatch(1);
        String u = serve(e -> {
            arrived.countDown();
            sleep(2000);
            answer(e, 200, "");
        });
        var f = HttpClient.newHttpClient().sendAsync(to(u).build(), BodyHandlers.ofString());
        arrived.await();
        print(f.cancel(true) + " " + f.isDone());
        // The common pool races with this thread to complete the future, and wraps the exception if it wins.
        Throwable thrown = f.handle((response, failure) -> failure).join();
        print((thrown instanceof CompletionException ? thrown.getCause() : thrown).getClass());
    }

    static void interruptedSend() throws Exception {
        String u = serve(e -> sleep(2000));
        Thread t = start(() ->
                attempt("send", () -> HttpClient.newHttpClient().send(to(u).build(), BodyHandlers.ofString())));
        sleep(1000);
        t.interrupt();
        t.join(900);
        print(t.isAlive());
    }

    static void gzippedAnswer() throws Exception {
        String u = serve(e -> {
            e.getResponseHeaders().set("Content-Encoding", "gzip");
            e.sendResponseHeaders(200, 0);
            try (GZIPOutputStream z = new GZIPOutputStream(e.getResponseBody())) {
                z.write("hello ".repeat(50).getBytes());
            }
        });
        var r = HttpClient.newHttpClient().send(to(u).build(), BodyHandlers.ofInputStream());
        print(new GZIPInputStream(r.body()).readAllBytes().length);
    }

    static void headAndOptions() throws Exception {
        String u = serve(e -> {
            e.getResponseHeaders().set("X-Method", e.getRequestMethod());
            e.sendResponseHeaders(200, -1);
        });
        HttpClient c = HttpClient.newHttpClient();
        for (String m : List.of("HEAD", "OPTIONS", "DELETE", "PATCH")) {
            var r = c.send(to(u).method(m, BodyPublishers.noBody()).build(), BodyHandlers.ofString());
            print(r.headers().firstValue("X-Method").get() + " " + r.statusCode() + " "
                    + r.body().length());
        }
        HttpURLConnection h = (HttpURLConnection) URI.create(u).toURL().openConnection();
        attempt("PATCH", () -> h.setRequestMethod("PATCH"));
    }

    static void brokenAnswer() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        start(() -> {
            for (String text : List.of("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nabc", "nonsense\r\n\r\n", "")) {
                Socket s = l.accept();
                s.getInputStream().read(new byte[1000]);
                s.getOutputStream().write(text.getBytes());
                s.close();
            }
        });
        String u = "http://127.0.0.1:" + l.getLocalPort();
        for (String label : List.of("short", "nonsense", "nothing")) {
            try {
                print(HttpClient.newHttpClient()
                        .send(to(u).POST(BodyPublishers.ofString("x")).build(), BodyHandlers.ofString())
                        .body());
            } catch (IOException e) {
                print(label + " " + e.getClass().getSimpleName());
            }
        }
    }

    static void downloadToFile() throws Exception {
        String u = serve(e -> answer(e, 200, "content"));
        var r = HttpClient.newHttpClient().send(to(u).build(), BodyHandlers.ofFile(Path.of("d")));
        print(Files.readString(r.body()));
        Files.writeString(Path.of("up"), "upload");
        String v = serve(e -> answer(e, 200, new String(e.getRequestBody().readAllBytes())));
        print(HttpClient.newHttpClient()
                .send(to(v).PUT(BodyPublishers.ofFile(Path.of("up"))).build(), BodyHandlers.ofString())
                .body());
    }

    static void stoppedServer() throws Exception {
        HttpServer s = HttpServer.create(new InetSocketAddress(LO, 0), 0);
        s.createContext("/", e -> {
            sleep(900);
            answer(e, 200, "done");
            e.close();
        });
        s.setExecutor(Executors.newCachedThreadPool());
        s.start();
        String u = "http://127.0.0.1:" + s.getAddress().getPort();
        var f = HttpClient.newHttpClient().sendAsync(to(u).build(), BodyHandlers.ofString());
        sleep(600);
        s.stop(1);
        print(f.get().body());
        try {
            HttpClient.newHttpClient().send(to(u).build(), BodyHandlers.ofString());
        } catch (IOException e) {
            print(e.getClass());
        }
    }

    static void filters() throws Exception {
        HttpServer s = HttpServer.create(new InetSocketAddress(LO, 0), 0);
        HttpContext x = s.createContext("/a", e -> {
            answer(e, 200, e.getAttribute("user") + "");
            e.close();
        });
        x.getFilters().add(Filter.beforeHandler("adds a user", e -> e.setAttribute("user", "me")));
        s.start();
        String u = "http://127.0.0.1:" + s.getAddress().getPort();
        HttpClient c = HttpClient.newHttpClient();
        print(c.send(to(u + "/a/b").build(), BodyHandlers.ofString()).body());
        print(c.send(to(u + "/b").build(), BodyHandlers.ofString()).statusCode());
        s.stop(0);
    }

    static void largeExchange() throws Exception {
        String u = serve(e -> {
            long sum = e.getRequestBody().transferTo(OutputStream.nullOutputStream());
            e.sendResponseHeaders(200, sum);
            e.getResponseBody().write(new byte[(int) sum]);
        });
        var r = HttpClient.newHttpClient()
                .send(
                        to(u).POST(BodyPublishers.ofByteArray(new byte[3_000_000]))
                                .build(),
                        BodyHandlers.ofByteArray());
        print(r.body().length);
    }

    static void expectContinue() throws Exception {
        String u = serve(e -> answer(e, 200, "got " + e.getRequestBody().readAllBytes().length));
        print(HttpClient.newHttpClient()
                .send(
                        to(u).expectContinue(true)
                                .POST(BodyPublishers.ofString("body"))
                                .build(),
                        BodyHandlers.ofString())
                .body());
    }

    static void webSocketRefused() throws Exception {
        String u = serve(e -> answer(e, 403, ""));
        try {
            HttpClient.newHttpClient()
                    .newWebSocketBuilder()
                    .buildAsync(URI.create(u.replace("http", "ws")), new WebSocket.Listener() {})
                    .join();
        } catch (CompletionException e) {
            print(((WebSocketHandshakeException) e.getCause()).getResponse().statusCode());
        }
    }

    static void webSocketEcho() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        start(() -> {
            Socket s = l.accept();
            BufferedReader r = new BufferedReader(new InputStreamReader(s.getInputStream(), "ISO-8859-1"));
            String key = "";
            for (String h = r.readLine(); !h.isEmpty(); h = r.readLine()) {
                key = h.startsWith("Sec-WebSocket-Key: ") ? h.substring(19) : key;
            }
            byte[] sha = java.security.MessageDigest.getInstance("SHA-1")
                    .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes());
            s.getOutputStream()
                    .write(("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                                    + "Sec-WebSocket-Accept: "
                                    + Base64.getEncoder().encodeToString(sha) + "\r\n\r\n")
                            .getBytes());
            s.getOutputStream().write(new byte[] {(byte) 0x81, 2, 'h', 'i', (byte) 0x88, 2, 3, (byte) 0xE8});
            sleep(500);
        });
        CompletableFuture<String> text = new CompletableFuture<>();
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + l.getLocalPort()), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket w, CharSequence data, boolean last) {
                        text.complete(data.toString() + last);
                        w.request(1);
                        return null;
                    }

                    @Override
                    public CompletionStage<?> onClose(WebSocket w, int status, String reason) {
                        closed.complete(status);
                        return null;
                    }
                })
                .join();
        print(text.get(2, TimeUnit.SECONDS) + " " + closed.get(2, TimeUnit.SECONDS));
    }

    static void slowReaderOfALargeBody() throws Exception {
        String u = serve(e -> {
            e.sendResponseHeaders(200, 0);
            for (int i = 0; i < 40; i++) {
                e.getResponseBody().write(new byte[50_000]);
            }
        });
        var r = HttpClient.newHttpClient().send(to(u).build(), BodyHandlers.ofInputStream());
        sleep(200);
        print(r.body().readAllBytes().length);
    }
}
