package dev.orrery.maelstrom;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.shared.Kafka;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A client of the protocol, bound to one server. */
final class ProtocolClient implements Client {
    private static final int KEY_DOES_NOT_EXIST = 20;
    private static final int PRECONDITION_FAILED = 22;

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
    private final Requests requests;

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
            return invocation.f().equals("read");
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

    ProtocolClient(Host host, List<NodeId> servers, Requests requests) {
        this.host = host;
        this.requests = requests;
        server = servers.get((Integer.parseInt(host.self().name().substring(1)) - 1) % servers.size());
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        open = new Open(invocation, completion, null);
        send(
                isOnLogs(invocation) && invocation.value() != null
                        ? logs.request(invocation.f(), invocation.value())
                        : request(invocation));
        host.after("timeout", timeoutNanos, () -> {
            Open late = open;
            if (late != null && late.completion() == completion) {
                open = null;
                late.end("no answer before the timeout");
            }
        });
    }

    private static boolean isOnLogs(Invocation invocation) {
        return List.of(Kafka.SEND, Kafka.POLL, Kafka.ASSIGN).contains(invocation.f());
    }

    private void send(ObjectNode body) {
        number = requests.add(host.self().name(), body.get("type").asString());
        host.send(server, Line.of(host.self().name(), server.name(), body.put("msg_id", number)));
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
        if (answered == null || body.path("in_reply_to").asLong(-1) != number) {
            return;
        }
        Invocation invocation = answered.invocation();
        ObjectNode commit =
                invocation.f().equals(Kafka.POLL) && answered.polled() == null ? LogReader.commit(body) : null;
        if (commit != null) {
            open = new Open(invocation, answered.completion(), body);
            send(commit);
            return;
        }
        open = null;
        boolean isError = body.path("type").asString("").equals("error");
        if (isError && answered.polled() == null) {
            error(answered, body.path("code").asInt(0), body.path("text").asString(""));
        } else if (isOnLogs(invocation) && invocation.value() != null) {
            JsonNode result = answered.polled() == null ? body : answered.polled();
            answered.completion().ok(logs.result(invocation.f(), invocation.value(), result));
        } else {
            answered.completion().ok(answer(invocation.f(), body));
        }
    }

    private static void error(Open answered, int code, String text) {
        String name = WITHOUT_EFFECT.get(code);
        if (answered.isRead() && code == KEY_DOES_NOT_EXIST) {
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
        return json.canConvertToExactIntegral() && json.canConvertToLong()
                ? (Object) json.asLong()
                : json.isString() ? json.asString() : JsonTrees.write(json);
    }
}
