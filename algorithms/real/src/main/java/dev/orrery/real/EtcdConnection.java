package dev.orrery.real;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client of etcd's JSON gateway. It stays with one member until a request fails. */
final class EtcdConnection {
    private static final int PORT = 2379;
    private static final int HEXADECIMAL = 16;

    final Sockets<String> sockets;
    private final List<NodeId> members;
    private int current;

    EtcdConnection(Host host, Deployment deployment) {
        sockets = new Sockets<>(host, deployment.nodes, EtcdConnection::body);
        members = deployment.endpoints(deployment.members);
        current = host.self().index() % members.size();
    }

    /** Returns a key or a value as a JSON string. */
    static String bytes(@Nullable Object value) {
        return '"' + Base64.getEncoder().encodeToString(String.valueOf(value).getBytes(StandardCharsets.UTF_8)) + '"';
    }

    static String text(JsonNode bytes) {
        return new String(Base64.getDecoder().decode(bytes.asString("")), StandardCharsets.UTF_8);
    }

    /**
     * Calls a method such as {@code kv/put}, and calls back once in a later event. After an error response, the result is unknown.
     *
     * @param deadline a time on the client's monotonic clock
     */
    void call(String method, String json, long deadline, Consumer<Result<JsonNode>> done) {
        int used = current;
        String request = "POST /v3/" + method + " HTTP/1.1\r\nHost: " + members.get(used) + "\r\nContent-Length: "
                + json.length() + "\r\n\r\n" + json;
        sockets.request(Sockets.Endpoint.of(members.get(used), PORT), request, 1, deadline, result -> {
            Result<JsonNode> meant = result.then(bodies -> meaning(bodies.get(0)));
            if (meant.value() == null) {
                current = (used + 1) % members.size();
            }
            done.accept(meant);
        });
    }

    private static Result<JsonNode> meaning(String body) {
        try {
            JsonNode response = JsonMapper.shared().readTree(body);
            // A streaming method wraps each of its responses.
            JsonNode result = response.has("result") ? response.path("result") : response;
            return result.has("header")
                    ? Result.of(result)
                    : Result.unknown(response.findPath("message").asString(body.strip()));
        } catch (JacksonException notJson) {
            return Result.unknown(body.strip());
        }
    }

    /** Reads an HTTP response, and returns its body. */
    private static String body(Input input) throws Input.IncompleteException {
        if (!input.line().startsWith("HTTP/1.")) {
            throw new IllegalArgumentException("not HTTP");
        }
        Map<String, String> headers = headers(input);
        if (!headers.containsKey("transfer-encoding")) {
            return input.take(Integer.parseInt(headers.getOrDefault("content-length", "0")));
        }
        StringBuilder body = new StringBuilder();
        for (int size; (size = Integer.parseInt(input.line(), HEXADECIMAL)) > 0; input.line()) {
            body.append(input.take(size));
        }
        headers(input);
        return body.toString();
    }

    private static Map<String, String> headers(Input input) throws Input.IncompleteException {
        Map<String, String> headers = new TreeMap<>();
        for (String line = input.line(); !line.isEmpty(); line = input.line()) {
            String[] parts = line.split(":", 2);
            headers.put(parts[0].toLowerCase(Locale.ROOT), parts[parts.length - 1].strip());
        }
        return headers;
    }
}
