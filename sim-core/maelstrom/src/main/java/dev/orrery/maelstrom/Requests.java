package dev.orrery.maelstrom;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The requests of all clients of a run, against which the answers of servers are checked. */
final class Requests {
    /** By client, the types of its requests; that with the {@code msg_id} 1 is the first. */
    private final Map<String, List<String>> types = new TreeMap<>();

    /** Records a request, and returns its {@code msg_id}. */
    long add(String client, String type) {
        List<String> sent = types.computeIfAbsent(client, first -> new ArrayList<>());
        sent.add(type);
        return sent.size();
    }

    /** Returns the mistake in a message to a client, as a clause; null if it is a proper answer. */
    @Nullable
    String objection(String client, JsonNode body) {
        List<String> sent = types.getOrDefault(client, List.of());
        JsonNode id = body.path("in_reply_to");
        if (!id.isNumber() || id.asDouble() < 1 || id.asDouble() > sent.size()) {
            return "responded to a request that " + client
                    + " did not send; \"in_reply_to\" must be the \"msg_id\" of the request";
        }
        return objectionToAnswer(sent.get((int) id.asDouble() - 1), body);
    }

    private static @Nullable String objectionToAnswer(String request, JsonNode body) {
        String type = body.path("type").asString("");
        if (type.equals("error")) {
            return lack(body, "code", JsonNode::isIntegralNumber, "a number such as 11");
        }
        if (!type.equals(request + "_ok")) {
            return "responded to \"" + request + "\" with \"" + type + "\"; the type must be \"" + request
                    + "_ok\" or \"error\"";
        }
        return switch (request) {
            case "generate" -> lack(body, "id", id -> !id.isMissingNode() && !id.isNull(), "the identifier");
            case "read" ->
                body.has("messages") || body.has("value")
                        ? null
                        : "omitted the result from a response; it needs \"value\", or \"messages\" for" + " broadcast";
            case "txn" -> lack(body, "txn", JsonNode::isArray, "the list of steps");
            case "send" -> lack(body, "offset", JsonNode::isIntegralNumber, "an integer");
            case "poll" -> lack(body, "msgs", JsonNode::isObject, "an object with a list for each key");
            case "list_committed_offsets" ->
                lack(body, "offsets", JsonNode::isObject, "an object with a number for each key");
            default -> null;
        };
    }

    private static @Nullable String lack(JsonNode body, String field, Predicate<JsonNode> isProper, String expected) {
        return isProper.test(body.path(field))
                ? null
                : "omitted the result from a response; \"" + field + "\" must be " + expected;
    }
}
