package dev.orrery.maelstrom;

import java.io.StringWriter;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The conversion of trees of JSON from and to text, as Jackson's mapper does it. A mapper loads 400 classes, which takes a fifth of a short run;
 * {@link JsonNode#toString} creates one too.
 */
final class JsonTrees {
    private static final JsonFactory TEXTS = new JsonFactory();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTrees() {}

    /** Returns the value in a text; a missing node unless the text is one value of JSON. */
    static JsonNode read(String text) {
        try (JsonParser in = TEXTS.createParser(ObjectReadContext.empty(), text)) {
            JsonNode value = in.nextToken() == null ? NODES.missingNode() : read(in);
            return in.nextToken() == null ? value : NODES.missingNode();
        } catch (JacksonException notJson) {
            return NODES.missingNode();
        }
    }

    private static JsonNode read(JsonParser in) {
        return switch (in.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                for (String name = in.nextName(); name != null; name = in.nextName()) {
                    in.nextToken();
                    object.set(name, read(in));
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    array.add(read(in));
                }
                yield array;
            }
            case VALUE_NUMBER_INT ->
                switch (in.getNumberType()) {
                    case INT -> NODES.numberNode(in.getIntValue());
                    case LONG -> NODES.numberNode(in.getLongValue());
                    default -> NODES.numberNode(in.getBigIntegerValue());
                };
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(in.getDoubleValue());
            case VALUE_STRING -> NODES.stringNode(in.getString());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(in.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    /** Returns a tree as one line. */
    static String write(JsonNode tree) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = TEXTS.createGenerator(ObjectWriteContext.empty(), text)) {
            write(tree, out);
        }
        return text.toString();
    }

    private static void write(JsonNode tree, JsonGenerator out) {
        switch (tree.getNodeType()) {
            case OBJECT -> {
                out.writeStartObject();
                tree.properties().forEach(member -> write(member.getValue(), out.writeName(member.getKey())));
                out.writeEndObject();
            }
            case ARRAY -> {
                out.writeStartArray();
                tree.forEach(element -> write(element, out));
                out.writeEndArray();
            }
            case NUMBER -> {
                if (tree.isDouble()) {
                    out.writeNumber(tree.doubleValue());
                } else {
                    out.writeNumber(tree.asString());
                }
            }
            case STRING -> out.writeString(tree.asString());
            case BOOLEAN -> out.writeBoolean(tree.booleanValue());
            default -> out.writeNull();
        }
    }

    /** Returns a value of a workload as a tree. */
    static JsonNode of(@Nullable Object value) {
        return switch (value) {
            case null -> NODES.nullNode();
            case Long _, Integer _ -> NODES.numberNode(((Number) value).longValue());
            case String text -> NODES.stringNode(text);
            case Collection<?> elements ->
                NODES.arrayNode().addAll(elements.stream().map(JsonTrees::of).toList());
            case Map<?, ?> members -> {
                ObjectNode object = NODES.objectNode();
                members.forEach((name, member) -> object.set(String.valueOf(name), of(member)));
                yield object;
            }
            default -> JsonMapper.shared().valueToTree(value);
        };
    }
}
