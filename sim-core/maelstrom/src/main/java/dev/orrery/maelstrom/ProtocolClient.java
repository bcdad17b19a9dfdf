package dev.orrery.maelstrom;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.shared.Kafka;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A client of the protocol, bound to one server. */
final class ProtocolClient implements Client {
    private static final int KEY_DOES_NOT_EXIST = 20;
    private static final int PRECONDITION_FAILED = 22;
    private static final long START_POLL_NANOS = 1_000_000;

    /** The errors after which the request certainly has no effect. */
    private static final Map<Integer, String> WITHOUT_EFFECT = new TreeMap<>(Map.ofEntries(
            Map.entry(1, "node-not-found"),
            Map.entry(10, "not-supported"),
            Map.entry(11, "temporarily-unavailable"),
            Map.entry(12, "malformed-request"),
            Map.entry(14, "abort"),
            Map.entry(KEY_DOES_NOT_EXIST, "key-does-not-exist"),
            Map.entry(21, "key-already-exists"),
            Map.entry(PRECONDITION_FAILED, "precondition-failed"),
            Map.entry(30, "txn-conflict")));

    private final Host host;
    private final NodeId server;
    private final Surroundings surroundings;
    private final Timer timeout;
    private boolean isClusterReady;

    private final LogReader logs = new LogReader();
    private @Nullable Open open;

    /** The number of the latest request, whose answer the open operation waits for. */
    private long number;

    /**
     * The open operation.
     *
     * @param polled the answer to a poll that is now being confirmed; null for all other operations
     */
    private record Open(
            Invocation invocation,
            Completion completion,
            @Nullable JsonNode polled) {
        boolean isRead() {
            return invocation.f().equals("read") || invocation.f().equals(Kafka.ASSIGN);
        }

        /** Ends an operation without an answer. A read had no effect in any case. */
        void end(String why) {
            if (isRead()) {
                completion.fail(why);
            } else {
                completion.info(why);
            }
        }
    }

    ProtocolClient(Host host, NodeId server, Surroundings surroundings) {
        this.host = host;
        this.server = server;
        this.surroundings = surroundings;
        timeout = host.timer("timeout", this::giveUp);
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        isClusterReady |= surroundings.starting.isEmpty();
        if (!isClusterReady) {
            host.after("await-servers", START_POLL_NANOS, () -> invoke(invocation, timeoutNanos, completion));
            return;
        }
        open = new Open(invocation, completion, null);
        send(
                isOnLogs(invocation) && invocation.value() != null
                        ? logs.request(invocation.f(), invocation.value())
                        : request(invocation));
        timeout.set(timeoutNanos);
    }

    private void giveUp() {
        Open late = Objects.requireNonNull(open);
        open = null;
        String ignored = surroundings.requests.ignoredBy(host.self().name());
        if (late.polled() != null) {
            // Other clients may start after these messages, so the history must show them.
            succeed(late, late.polled());
        } else if (ignored == null) {
            late.end("no response before the timeout");
        } else {
            late.end("\"" + ignored
                    + "\" was ignored, because its \"in_reply_to\" is not the \"msg_id\" of the request");
        }
    }

    private static boolean isOnLogs(Invocation invocation) {
        return List.of(Kafka.SEND, Kafka.POLL, Kafka.ASSIGN).contains(invocation.f());
    }

    private void send(ObjectNode body) {
        number = surroundings.requests.add(host.self().name(), body);
        host.send(server, Line.of(host.self().name(), server.name(), body));
    }

    private static ObjectNode request(Invocation invocation) {
        ObjectNode body = Line.body(invocation.f().equals("increment") ? "add" : invocation.f());
        if (invocation.key() != null) {
            body.set("key", JsonTrees.of(invocation.key()));
        }
        if (invocation.value() instanceof CompareAndSet change) {
            body.set("from", JsonTrees.of(change.from()));
            body.set("to", JsonTrees.of(change.to()));
        } else if (invocation.value() != null) {
            body.set(argument(invocation.f()), JsonTrees.of(invocation.value()));
        }
        return body;
    }

    /** Returns the name of an operation's argument. */
    private static String argument(String f) {
        return switch (f) {
            case "broadcast" -> "message";
            case "add" -> "element";
            case "increment" -> "delta";
            case "write" -> "value";
            default -> f;
        };
    }

    @Override
    public void receive(NodeId from, Message message) {
        JsonNode body = ((Line) message).body();
        Open answered = open;
        if (answered == null || Line.inReplyTo(body) != number) {
            return;
        }
        Invocation invocation = answered.invocation();
        boolean isError = Line.type(body).equals("error");
        ObjectNode commit = invocation.f().equals(Kafka.POLL) && answered.polled() == null && !isError
                ? LogReader.commit(body)
                : null;
        if (commit != null) {
            open = new Open(invocation, answered.completion(), body);
            send(commit);
            return;
        }
        open = null;
        timeout.cancel();
        int code = body.path("code").isIntegralNumber() ? body.get("code").asInt(0) : 0;
        JsonNode polled = answered.polled();
        if (isError && (polled == null || WITHOUT_EFFECT.containsKey(code))) {
            error(
                    answered,
                    code,
                    body.path("text").asString("") + (polled == null ? "" : " (in response to commit_offsets)"));
        } else {
            succeed(answered, polled == null ? body : polled);
        }
    }

    private void succeed(Open answered, JsonNode body) {
        Invocation invocation = answered.invocation();
        answered.completion()
                .ok(
                        isOnLogs(invocation) && invocation.value() != null
                                ? logs.result(invocation.f(), invocation.value(), body)
                                : answer(invocation.f(), body));
    }

    private static void error(Open answered, int code, String text) {
        String name = WITHOUT_EFFECT.get(code);
        if (answered.isRead() && answered.invocation().key() != null && code == KEY_DOES_NOT_EXIST) {
            answered.completion().ok(null);
        } else if (answered.invocation().f().equals("cas")
                && (code == KEY_DOES_NOT_EXIST || code == PRECONDITION_FAILED)) {
            answered.completion().ok(false);
        } else if (name != null) {
            answered.completion().fail(name + (text.isEmpty() ? "" : ": " + text));
        } else {
            answered.end("error " + code + (text.isEmpty() ? "" : ": " + text));
        }
    }

    /** Returns the result of an operation; null if it only changes state. */
    private static @Nullable Object answer(String f, JsonNode body) {
        return switch (f) {
            case "cas" -> true;
            case "read" -> value(body.path(body.has("messages") ? "messages" : "value"));
            case "generate" -> value(body.path("id"));
            case "echo", "txn" -> value(body.path(f));
            default -> null;
        };
    }

    /** Returns a value as histories contain it. */
    static @Nullable Object value(JsonNode json) {
        if (json.isArray()) {
            List<@Nullable Object> values = new ArrayList<>();
            json.forEach(each -> values.add(value(each)));
            return values;
        }
        if (json.isNull() || json.isMissingNode()) {
            return null;
        }
        return json.isIntegralNumber() && json.canConvertToLong()
                ? (Object) json.asLong()
                : json.isString() ? json.asString() : JsonTrees.write(json);
    }
}
