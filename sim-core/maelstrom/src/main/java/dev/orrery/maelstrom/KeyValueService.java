package dev.orrery.maelstrom;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A service that stores values for the servers: {@code lin-kv}, {@code seq-kv} or {@code lww-kv}. */
final class KeyValueService implements Process {
    private static final int KEY_DOES_NOT_EXIST = 20;
    private static final int PRECONDITION_FAILED = 22;
    private static final int NOT_SUPPORTED = 10;

    /** A value with the number of the request that wrote it. */
    private record Stored(JsonNode value, long writtenBy) {}

    /** The states that a service keeps, and the one that a request sees. */
    interface States {
        /** Handles a request on one of the states. */
        ObjectNode handle(NodeId from, Request request);
    }

    /** A request that reads or changes a state. */
    @FunctionalInterface
    interface Request {
        /** Returns the answer. */
        ObjectNode on(Map<JsonNode, Stored> state);
    }

    private final Host host;
    private final States states;
    private long requests;

    private KeyValueService(Host host, States states) {
        this.host = host;
        this.states = states;
    }

    /** A service in which each request sees all earlier ones. */
    static Process linearizable(Host host) {
        Map<JsonNode, Stored> state = new LinkedHashMap<>();
        return new KeyValueService(host, (from, request) -> request.on(state));
    }

    /** A service that may answer with an old state, but to each server never with an older one than before. */
    static Process sequential(Host host) {
        return new KeyValueService(host, new Sequential(host));
    }

    /** A service of two copies, in which the latest write wins when they are merged. */
    static Process lastWriteWins(Host host) {
        List<Map<JsonNode, Stored>> copies = List.of(new LinkedHashMap<>(), new LinkedHashMap<>());
        return new KeyValueService(host, (from, request) -> {
            Map<JsonNode, Stored> source = host.random().pick(copies);
            Map<JsonNode, Stored> target = host.random().pick(copies);
            source.forEach((key, value) ->
                    target.merge(key, value, (one, other) -> one.writtenBy() >= other.writtenBy() ? one : other));
            return request.on(host.random().pick(copies));
        });
    }

    private static final class Sequential implements States {
        private static final int KEPT = 32;

        private final Host host;
        private final List<Map<JsonNode, Stored>> states = new ArrayList<>(List.of(new LinkedHashMap<>()));
        /** The number of states that are no longer kept. */
        private int dropped;

        /** By server, the number of the latest state that it has seen. */
        private final Map<NodeId, Integer> seen = new TreeMap<>();

        Sequential(Host host) {
            this.host = host;
        }

        @Override
        public ObjectNode handle(NodeId from, Request request) {
            int oldest = Math.max(dropped, seen.getOrDefault(from, 0));
            int latest = dropped + states.size() - 1;
            int some = oldest + host.random().below(latest - oldest + 1);
            Map<JsonNode, Stored> old = states.get(some - dropped);
            Map<JsonNode, Stored> changed = new LinkedHashMap<>(old);
            ObjectNode answer = request.on(changed);
            if (changed.equals(old)) {
                seen.put(from, some);
                return answer;
            }
            changed = new LinkedHashMap<>(states.get(states.size() - 1));
            answer = request.on(changed);
            states.add(changed);
            if (states.size() > KEPT) {
                states.remove(0);
                dropped++;
            }
            seen.put(from, latest + 1);
            return answer;
        }
    }

    @Override
    public void start() {}

    @Override
    public void receive(NodeId from, Message message) {
        JsonNode body = ((Line) message).body();
        long number = ++requests;
        ObjectNode answer = states.handle(from, state -> answer(state, body, number));
        host.send(from, Line.of(host.self().name(), from.name(), answer.set("in_reply_to", body.path("msg_id"))));
    }

    private static ObjectNode answer(Map<JsonNode, Stored> state, JsonNode body, long number) {
        JsonNode key = body.path("key");
        Stored held = state.get(key);
        return switch (body.path("type").asString("")) {
            case "read" ->
                held == null
                        ? error(KEY_DOES_NOT_EXIST, "key does not exist")
                        : Line.body("read_ok").set("value", held.value());
            case "write" -> write(state, key, body.path("value"), number, "write_ok");
            case "cas" -> {
                if (held == null && !body.path("create_if_not_exists").asBoolean(false)) {
                    yield error(KEY_DOES_NOT_EXIST, "key does not exist");
                }
                yield held == null || held.value().equals(body.path("from"))
                        ? write(state, key, body.path("to"), number, "cas_ok")
                        : error(
                                PRECONDITION_FAILED,
                                "expected " + JsonTrees.write(body.path("from")) + ", but had "
                                        + JsonTrees.write(held.value()));
            }
            default -> error(NOT_SUPPORTED, "unknown type " + body.path("type"));
        };
    }

    private static ObjectNode write(
            Map<JsonNode, Stored> state, JsonNode key, JsonNode value, long number, String answer) {
        Stored held = state.get(key);
        if (held == null || !held.value().equals(value)) {
            state.put(key, new Stored(value, number));
        }
        return Line.body(answer);
    }

    private static ObjectNode error(int code, String text) {
        return Line.body("error").put("code", code).put("text", text);
    }
}
