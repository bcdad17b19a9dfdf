package dev.orrery.maelstrom;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The schemas of responses, as Maelstrom defines them. A list may be {@code null}, which is how Go writes an empty slice. */
final class Responses {
    private static final List<String> COMMON_FIELDS = List.of("type", "in_reply_to", "msg_id");

    /**
     * The field with the result of a request.
     *
     * @param expected a description of its value, for an error message
     */
    record Result(String field, String expected, Predicate<JsonNode> isValid) {
        static final Result MESSAGES = new Result("messages", "a list", Responses::isList);
        static final Result ELEMENTS = new Result("value", "a list", Responses::isList);
        static final Result COUNT = new Result("value", "an integer", JsonNode::isIntegralNumber);

        static Result any(String field) {
            return new Result(field, "present", value -> true);
        }
    }

    private Responses() {}

    /**
     * Returns what is wrong with a response, as a clause; null if it is valid.
     *
     * @param read the result of a read without a key, which depends on the workload
     */
    static @Nullable String problem(JsonNode request, JsonNode response, Result read) {
        String asked = request.path("type").asString("");
        String type = Line.type(response);
        if (type.equals("error") && !List.of("init", "topology").contains(asked)) {
            return null;
        }
        if (!type.equals(asked + "_ok")) {
            return "responded to \"" + asked + "\" with \"" + type + "\"; the type must be \"" + asked + "_ok\"";
        }
        if (asked.equals("init")) {
            return null;
        }
        String malformed = "sent a malformed \"" + type + "\"; ";
        Result result = result(asked, request, read);
        if (result != null && !(response.has(result.field()) && result.isValid().test(response.get(result.field())))) {
            return malformed + "\"" + result.field() + "\" must be " + result.expected();
        }
        if (response.has("msg_id") && !response.get("msg_id").isIntegralNumber()) {
            return malformed + "\"msg_id\" must be an integer, or be omitted";
        }
        return response.propertyNames().stream()
                .filter(field -> !COMMON_FIELDS.contains(field) && (result == null || !field.equals(result.field())))
                .findFirst()
                .map(field -> malformed + "remove the field \"" + field
                        + "\", which Maelstrom does not allow in this response")
                .orElse(null);
    }

    private static @Nullable Result result(String asked, JsonNode request, Result read) {
        return switch (asked) {
            case "echo" -> Result.any("echo");
            case "generate" -> Result.any("id");
            case "read" -> request.has("key") ? Result.any("value") : read;
            case "send" -> new Result("offset", "an integer", JsonNode::isIntegralNumber);
            case "poll" ->
                new Result(
                        "msgs",
                        "an object with a list for each key, and each message must be a pair [offset, message]",
                        logs -> logs.isObject() && logs.valueStream().allMatch(Responses::isLog));
            case "list_committed_offsets" ->
                new Result(
                        "offsets",
                        "an object with an integer for each key",
                        offsets -> offsets.isObject() && offsets.valueStream().allMatch(JsonNode::isIntegralNumber));
            case "txn" ->
                new Result(
                        "txn",
                        "the request's steps " + JsonTrees.write(request.path("txn"))
                                + ", with the results of its reads",
                        steps -> completes(request.path("txn"), steps));
            default -> null;
        };
    }

    private static boolean isList(JsonNode value) {
        return value.isArray() || value.isNull();
    }

    private static boolean isLog(JsonNode log) {
        return isList(log)
                && log.valueStream()
                        .allMatch(pair -> pair.size() == 2 && pair.path(0).isIntegralNumber());
    }

    private static boolean completes(JsonNode asked, JsonNode steps) {
        if (!steps.isArray() || steps.size() != asked.size()) {
            return false;
        }
        for (int i = 0; i < steps.size(); i++) {
            JsonNode step = steps.get(i);
            int fixedParts = asked.get(i).path(0).asString("").equals("r") ? 2 : 3;
            for (int part = 0; part < fixedParts; part++) {
                if (step.size() != 3
                        || !JsonTrees.write(step.path(part))
                                .equals(JsonTrees.write(asked.get(i).path(part)))) {
                    return false;
                }
            }
        }
        return true;
    }
}
