package dev.orrery.maelstrom;

import dev.orrery.sim.node.SelfDescribingMessage;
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
        return line;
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
