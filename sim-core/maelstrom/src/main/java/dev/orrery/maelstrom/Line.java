package dev.orrery.maelstrom;

import dev.orrery.sim.node.SelfDescribingMessage;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A message of the protocol: one line of JSON.
 *
 * @param kind the type in its body
 * @param contents the whole line
 */
record Line(String kind, String contents) implements SelfDescribingMessage {
    private static final List<String> FIELDS = List.of("src", "dest", "body", "id");

    /**
     * Parses a line that a program has written.
     *
     * @throws ProgramException if it is not a message
     */
    static JsonNode parse(String text) {
        JsonNode line = JsonTrees.read(text);
        if (!line.isObject()) {
            throw new ProgramException(
                    "wrote a line to stdout that is not a JSON object; write each message on one line,"
                            + " and all other output to stderr");
        }
        if (!line.path("src").isString()
                || !line.path("dest").isString()
                || !line.path("body").isObject()) {
            throw new ProgramException(
                    "wrote a line that is not a message; it needs the fields \"src\" and \"dest\", and"
                            + " an object \"body\"");
        }
        for (String field : line.propertyNames()) {
            if (!FIELDS.contains(field)) {
                throw new ProgramException("wrote a message with the unknown field \"" + field
                        + "\"; Maelstrom allows only \"src\", \"dest\", \"body\" and \"id\" outside the body");
            }
        }
        return line;
    }

    /** Returns the type in a body; a question mark if it has none. */
    static String type(JsonNode body) {
        return body.path("type").isString() ? body.get("type").asString() : "?";
    }

    /** Returns the ID of the request that a body responds to; -1 if it has no such integer. */
    static long inReplyTo(JsonNode body) {
        JsonNode id = body.path("in_reply_to");
        return id.isIntegralNumber() ? id.asLong(-1) : -1;
    }

    static Line of(String from, String to, ObjectNode body) {
        ObjectNode line = JsonNodeFactory.instance.objectNode().put("src", from).put("dest", to);
        line.set("body", body);
        return new Line(body.path("type").asString(), JsonTrees.write(line));
    }

    /** Returns the beginning of a body. */
    static ObjectNode body(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    JsonNode body() {
        return JsonTrees.read(contents).get("body");
    }

    @Override
    public String toString() {
        return contents;
    }

    @Override
    public int size() {
        return contents.length();
    }
}
