package dev.orrery.programs;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** The HTTP client of a test, which runs on the test's own node. */
final class HttpCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private HttpCalls() {}

    /** Sends a request on a new connection, so that a connection from before a fault cannot fail it. */
    static HttpResponse<String> send(HttpRequest request) throws IOException {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            return client.send(
                    HttpRequest.newBuilder(request, (name, value) -> true)
                            .timeout(request.timeout().orElse(TIMEOUT))
                            .build(),
                    BodyHandlers.ofString());
        } catch (ConnectException unexplained) {
            throw new ConnectException("cannot connect to " + request.uri().getAuthority());
        } catch (InterruptedException interrupted) {
            throw new InterruptedIOException(interrupted.toString());
        } finally {
            client.shutdownNow();
        }
    }
}
