package dev.orrery.scenarios.history.format;

import dev.orrery.reports.document.JsonReader;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads the objects of a JSON text, in one array or one after the other, with the position of each field. The messages
 * name what the parser expected.
 */
final class JsonEvents {
    private static final JsonFactory FACTORY = new JsonFactory();

    /** The maximum number of digits of an integer; longer ones, such as 1e999, stay decimals. */
    private static final int MAX_DIGITS = 1_000;

    private static final String AN_OBJECT = "expected an object in braces";

    /** Receives the objects and their fields in the order of the text. */
    interface Listener {
        /** Called at the beginning of an object. */
        void begin(int place);

        /** Called for each field; integers are {@code Long} if they fit. */
        void field(String name, @Nullable Object value, int place) throws UnreadableHistoryException;

        /** Called at the end of an object. */
        void end() throws UnreadableHistoryException;
    }

    /** A listener that needs an object's fields only at its end. */
    abstract static class WholeObjects implements Listener {
        final Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        int place;

        @Override
        public void begin(int place) {
            this.place = place;
            fields.clear();
        }

        @Override
        public void field(String name, @Nullable Object value, int place) {
            fields.put(name, value);
        }
    }

    private final HistoryText text;
    private final JsonParser parser;

    /** Whether the parser is reading the content of a string, which it does lazily. */
    private boolean inString;

    private JsonEvents(HistoryText text, JsonParser parser) {
        this.text = text;
        this.parser = parser;
    }

    /** Reads all objects; throws at the first place that is not JSON or not an object, and what the listener throws. */
    static void read(HistoryText text, Listener listener) throws UnreadableHistoryException {
        parse(text, events -> events.read(listener));
    }

    /** Reads the whole text as one value; arrays and objects become lists and maps. */
    static @Nullable Object document(HistoryText text) throws UnreadableHistoryException {
        List<@Nullable Object> document = new ArrayList<>();
        parse(text, events -> {
            if (events.parser.nextToken() != null) {
                document.add(events.value());
            }
            if (events.parser.nextToken() != null) {
                throw text.error(events.place(), "unexpected text after the end of the document");
            }
        });
        return document.isEmpty() ? null : document.get(0);
    }

    /** A way to read the text. */
    private interface Parsing {
        void run(JsonEvents events) throws UnreadableHistoryException;
    }

    private static void parse(HistoryText text, Parsing parsing) throws UnreadableHistoryException {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text.text())) {
            JsonEvents events = new JsonEvents(text, parser);
            try {
                parsing.run(events);
            } catch (JacksonException broken) {
                throw events.error(broken);
            }
        }
    }

    private UnreadableHistoryException error(JacksonException broken) {
        TokenStreamLocation location = broken.getLocation();
        String json = text.text().stripTrailing();
        int place = location == null ? 0 : (int) Math.min(json.length(), Math.max(0, location.getCharOffset()));
        return text.error(
                place, broken instanceof StreamReadException ? expected(json, place) : broken.getOriginalMessage());
    }

    /**
     * Returns what is missing where the parser stopped, derived from the open object or array and the preceding
     * character.
     */
    private String expected(String json, int place) {
        if (parser.streamReadContext().inRoot()) {
            return AN_OBJECT;
        }
        boolean inObject = parser.streamReadContext().inObject();
        char close = inObject ? '}' : ']';
        if (place == json.length()) {
            return "unexpected end of input: expected '" + close + "'";
        }
        if (inString) {
            return "this character is not allowed in a string";
        }
        char before = lastBefore(json, place);
        if (inObject && (before == '{' || before == ',')) {
            return "expected a field name in double quotes";
        }
        if (before == ':' || before == '[' || before == ',') {
            return "expected a value";
        }
        if (before == '"' && parser.currentToken() == JsonToken.PROPERTY_NAME) {
            return "expected ':'";
        }
        char here = json.charAt(place);
        return here == ',' || here == close ? "the text before this is not a value" : "expected ',' or '" + close + "'";
    }

    private static char lastBefore(String json, int place) {
        int last = place - 1;
        while (last > 0 && Character.isWhitespace(json.charAt(last))) {
            last--;
        }
        return json.charAt(last);
    }

    private void read(Listener listener) throws UnreadableHistoryException {
        boolean inArray = false;
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            if (token == JsonToken.START_ARRAY && !inArray) {
                inArray = true;
            } else if (token == JsonToken.START_OBJECT) {
                listener.begin(place());
                fields(listener);
                listener.end();
            } else if (token == JsonToken.END_ARRAY) {
                inArray = false;
            } else {
                throw text.error(place(), AN_OBJECT);
            }
        }
    }

    private void fields(Listener listener) throws UnreadableHistoryException {
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            int place = place();
            listener.field(name, value(), place);
        }
    }

    private @Nullable Object value() {
        return JsonReader.value(parser, scalar -> switch (scalar.currentToken()) {
            case VALUE_NUMBER_INT -> integer();
            case VALUE_NUMBER_FLOAT -> number(scalar.getDecimalValue());
            default -> string();
        });
    }

    private String string() {
        inString = true;
        String string = parser.getString();
        inString = false;
        return string;
    }

    /** Normalizes a number: in JSON, 1, 1.0 and 1e0 are the same. */
    static Object number(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        if (shortest.scale() > 0 || shortest.precision() - shortest.scale() > MAX_DIGITS) {
            return shortest;
        }
        BigInteger whole = shortest.toBigIntegerExact();
        return whole.bitLength() < Long.SIZE ? (Object) whole.longValueExact() : whole;
    }

    private Object integer() {
        return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                ? parser.getBigIntegerValue()
                : (Object) parser.getLongValue();
    }

    private int place() {
        return (int) Math.max(0, parser.currentTokenLocation().getCharOffset());
    }
}
