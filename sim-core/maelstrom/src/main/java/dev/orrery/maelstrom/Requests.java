package dev.orrery.maelstrom;

import dev.orrery.maelstrom.Responses.Result;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The latest requests of all clients of a run. Servers check their responses against them, so that an error can show the program's log. */
final class Requests {
    private final Map<String, ObjectNode> latest = new TreeMap<>();
    private final Map<String, String> ignored = new TreeMap<>();

    /** Null until an operation has shown which workload this is. */
    private @Nullable Result read;

    Requests(boolean isBroadcast) {
        read = isBroadcast ? Result.MESSAGES : null;
    }

    /** Gives a request its {@code msg_id}, records it, and returns that ID. */
    long add(String client, ObjectNode request) {
        long id = latestId(client) + 1;
        latest.put(client, request.put("msg_id", id));
        ignored.remove(client);
        if (request.has("message")) {
            read = Result.MESSAGES;
        } else if (request.has("element")) {
            read = Result.ELEMENTS;
        } else if (request.has("delta")) {
            read = Result.COUNT;
        }
        return id;
    }

    private long latestId(String client) {
        return latest.containsKey(client) ? latest.get(client).path("msg_id").asLong() : 0;
    }

    /** Returns whether a message refers to any request of a client. If it does not, the client ignores it, and reports that after its timeout. */
    boolean isResponse(String client, JsonNode body) {
        long id = Line.inReplyTo(body);
        if (id >= 1 && id <= latestId(client)) {
            return true;
        }
        ignored.put(client, Line.type(body));
        return false;
    }

    /** Returns the type of a message that a client has ignored since its latest request; null if there was none. */
    @Nullable
    String ignoredBy(String client) {
        return ignored.get(client);
    }

    /** Returns what is wrong with a response, as a clause; null if it is valid or comes too late. */
    @Nullable
    String problem(String client, JsonNode body) {
        ObjectNode request = latest.get(client);
        if (request == null || Line.inReplyTo(body) != latestId(client)) {
            return null;
        }
        Result guess =
                body.has("messages") ? Result.MESSAGES : body.path("value").isNumber() ? Result.COUNT : Result.ELEMENTS;
        return Responses.problem(request, body, read == null ? guess : read);
    }
}
