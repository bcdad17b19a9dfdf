package dev.orrery.reports.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.orrery.reports.input.Lines;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Lines with one JSON object or EDN map each. A nested field has a name such as {@code request.uri}, and an array stands for its
 * last element. The first lines of the file determine the names, except for the signs of a failure.
 */
final class JsonRows implements Rows {
    private static final JsonFactory JSON = new JsonFactory();
    private static final Pattern OBJECT = Pattern.compile("\\s*+[^{\",;\t]*+(\\{)(?:\\s*+\"|:)");

    /** The time, level, logger and message that precede the object in Caddy's console format. */
    private static final Pattern CONSOLE = Pattern.compile("(\\d[^\t]*+)\t[^\t]++\t([^\t]++)\t[^\t]*+\t(\\{)\"");

    /** A field with the fields nested in it. */
    private static final class Node {
        final Map<String, Node> children = new LinkedHashMap<>();
        final String path;
        final boolean isError;
        int index = -1;

        Node(String path) {
            this.path = path;
            isError = !LogField.ERROR.among(List.of(path)).isEmpty();
        }
    }

    private final Node root = new Node("");
    private final List<String> names = new ArrayList<>();
    private final List<String> values = new ArrayList<>();
    private boolean learning = true;

    JsonRows(List<String> sample) {
        // With this, --log-format can name the usual field even if the first lines have no error.
        parse("{\"error\":null}");
        sample.forEach(this::parse);
        learning = false;
    }

    @Override
    public Line read(String line, Lines rest) {
        return parse(line);
    }

    /** Returns where a line's object starts, after any header from syslog or a container runtime; -1 without one. */
    static int startOfObject(String line) {
        if (line.startsWith("{\"")) {
            return 0;
        }
        Matcher object = OBJECT.matcher(line);
        Matcher console = CONSOLE.matcher(line);
        return object.lookingAt() ? object.start(1) : console.lookingAt() ? console.start(3) : -1;
    }

    private Line parse(String line) {
        int start = startOfObject(line);
        if (start < 0) {
            return line.contains("\":") || PatternRows.REQUEST.matcher(line).find() ? Line.UNREADABLE : Line.MESSAGE;
        }
        Collections.fill(values, "");
        Matcher console = start > 0 && line.charAt(start - 1) == '\t' ? CONSOLE.matcher(line) : null;
        if (console != null && console.lookingAt()) {
            setField("ts", console.group(1));
            setField("logger", console.group(2));
        }
        if (line.startsWith("{:", start)) {
            return parseEdn(line.substring(start));
        }
        try (JsonParser parser = JSON.createParser(
                ObjectReadContext.empty(), line.substring(start).getBytes(ISO_8859_1))) {
            parser.nextToken();
            readValue(parser, root);
            return parser.nextToken() == null ? Line.ROW : Line.UNREADABLE;
        } catch (JacksonException invalid) {
            return Line.UNREADABLE;
        }
    }

    private void readValue(JsonParser parser, Node node) {
        if (parser.hasToken(JsonToken.START_OBJECT)) {
            readObject(parser, node);
        } else if (parser.hasToken(JsonToken.START_ARRAY)) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                readValue(parser, node);
            }
        } else {
            set(node, parser.hasToken(JsonToken.VALUE_NULL) ? null : parser.getString());
        }
    }

    private void set(Node node, @Nullable String value) {
        if (node.index < 0) {
            node.index = names.size();
            names.add(Lines.encoded(nameOf(node.path)));
            values.add("");
        }
        if (value != null) {
            values.set(node.index, value);
        }
    }

    /** Gives k6's tags the names of its CSV columns, and Caddy's headers the names in nginx. */
    private static String nameOf(String path) {
        return path.substring(1)
                .replaceFirst("(?i)data\\.tags\\.", "")
                .replaceFirst("(?i)request\\.headers\\.", "http_");
    }

    private @Nullable Node child(Node node, String name) {
        return node.children.computeIfAbsent(name, key -> {
            String path = node.path + "." + key;
            return learning || LogField.mayReportFailure(nameOf(path)) ? new Node(path) : null;
        });
    }

    private void setField(String name, @Nullable String value) {
        Node field = child(root, name);
        if (field != null) {
            set(field, value);
        }
    }

    private Line parseEdn(String text) {
        try {
            if (EdnReader.firstValue(new String(text.getBytes(ISO_8859_1), UTF_8)) instanceof Map<?, ?> fields) {
                fields.forEach(
                        (name, value) -> setField(Keyword.nameOf(name), value == null ? null : Keyword.nameOf(value)));
            }
            return Line.ROW;
        } catch (UnreadableHistoryException invalid) {
            return Line.UNREADABLE;
        }
    }

    private void readObject(JsonParser parser, Node node) {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            if (node.index >= 0 || node.isError) {
                set(node, "{...}");
            }
            Node child = child(node, name);
            parser.nextToken();
            if (child == null) {
                parser.skipChildren();
            } else {
                readValue(parser, child);
            }
        }
    }

    @Override
    public String get(int field) {
        return values.get(field).equals("-") ? "" : Lines.encoded(values.get(field));
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public String syntax() {
        return "JSON";
    }
}
