package dev.orrery.scenarios.language;

import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.dataformat.yaml.YAMLFactory;

/**
 * Builds the tree from the tokens of one file. If a token has an anchor, tag or alias, its place is where that begins, so
 * the character at that place reveals them.
 */
final class YamlTree {

    /** The maximum depth of nested mappings and sequences. */
    static final int MAX_DEPTH = 64;

    /** The beginning of every document but the first, at the start of a line. */
    private static final String DOCUMENT_START = "---";

    private static final String NOT_ALLOWED = " is not allowed";

    private static final YAMLFactory FACTORY = new YAMLFactory();

    private final SourceText source;
    private final int[] text;
    private final Problems problems;
    private final JsonParser parser;
    private int depth;
    private boolean atKey;

    private YamlTree(SourceText source, String text, Problems problems, JsonParser parser) {
        this.source = source;
        this.text = text.codePoints().toArray();
        this.problems = problems;
        this.parser = parser;
    }

    /** Returns the tree; null if the file is empty or cannot be parsed, which is then reported. */
    static @Nullable YamlNode read(SourceText source, String text, Problems problems) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            return new YamlTree(source, text, problems, parser).document();
        }
    }

    private @Nullable YamlNode document() {
        try {
            JsonToken first = parser.nextToken();
            if (first == null || isNothing(first)) {
                problems.add(ProblemCode.EMPTY, 1, 1, 1, "the file is empty");
                return null;
            }
            YamlNode root = node(first);
            refuseAnotherDocument();
            return root;
        } catch (TooDeep stop) {
            return null;
        } catch (JacksonException | YamlEngineException error) {
            broken(error);
            return null;
        }
    }

    /** Returns whether a document consists only of the line {@code ---}. */
    private boolean isNothing(JsonToken token) {
        return token == JsonToken.VALUE_NULL && parser.getString().isEmpty();
    }

    private void refuseAnotherDocument() {
        JsonToken next = parser.nextToken();
        if (next == null) {
            // The document has ended; the next event may be the end of the file.
            next = parser.nextToken();
        }
        if (next == null) {
            return;
        }
        int line = parser.currentTokenLocation().getLineNr();
        while (!source.line(line).startsWith(DOCUMENT_START)) {
            line--;
        }
        String message = "a second document starts here: a file can contain only one scenario";
        problems.add(ProblemCode.SEVERAL_DOCUMENTS, line, 1, DOCUMENT_START.length(), message);
    }

    private YamlNode node(JsonToken token) {
        return switch (token) {
            case START_OBJECT -> mapping();
            case START_ARRAY -> sequence();
            default -> scalar();
        };
    }

    private Mapping mapping() {
        TokenStreamLocation start = open();
        Map<String, Entry> entries = new LinkedHashMap<>();
        while (nextKey() != JsonToken.END_OBJECT) {
            Scalar key = scalar();
            if (key.text().equals("<<") && key.plain()) {
                report(ProblemCode.MERGE_KEY, key, "a merge key is not allowed: write the keys explicitly");
            }
            Entry entry = new Entry(key, node(parser.nextToken()));
            Entry earlier = entries.putIfAbsent(key.text(), entry);
            if (earlier != null) {
                String first = earlier.key().line() + ":" + earlier.key().column();
                String message = "the key " + Problem.quoted(key.text()) + " is given twice, first at " + first;
                report(ProblemCode.DUPLICATE_KEY, key, message);
            }
        }
        depth--;
        return new Mapping(List.copyOf(entries.values()), start.getLineNr(), start.getColumnNr(), lengthFrom(start));
    }

    private JsonToken nextKey() {
        atKey = true;
        JsonToken token = parser.nextToken();
        atKey = false;
        return token;
    }

    private Sequence sequence() {
        TokenStreamLocation start = open();
        List<YamlNode> items = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            items.add(node(token));
        }
        depth--;
        return new Sequence(items, start.getLineNr(), start.getColumnNr(), lengthFrom(start));
    }

    private TokenStreamLocation open() {
        TokenStreamLocation start = parser.currentTokenLocation();
        refuseDecoration(start);
        if (++depth > MAX_DEPTH) {
            String message = "nested more than " + MAX_DEPTH + " levels deep";
            problems.add(ProblemCode.TOO_DEEP, start.getLineNr(), start.getColumnNr(), 1, message);
            throw new TooDeep();
        }
        return start;
    }

    private Scalar scalar() {
        TokenStreamLocation start = parser.currentTokenLocation();
        refuseDecoration(start);
        int length = lengthFrom(start);
        boolean plain = length == 0 || "'\"|>".indexOf(text[index(start)]) < 0;
        return new Scalar(
                parser.getString(),
                plain,
                start.getLineNr(),
                start.getColumnNr(),
                Math.max(1, length),
                plain && length > 0 && isCut(index(parser.currentLocation())));
    }

    /** Returns whether a comment without a space after its sign follows in the same line. */
    private boolean isCut(int end) {
        int sign = end;
        while (sign < text.length && text[sign] == ' ') {
            sign++;
        }
        return sign + 1 < text.length && text[sign] == '#' && " #\r\n".indexOf(text[sign + 1]) < 0;
    }

    /** Returns the number of code points that a node which has just ended covers in its first line. */
    private int lengthFrom(TokenStreamLocation start) {
        TokenStreamLocation end = parser.currentLocation();
        if (end.getLineNr() == start.getLineNr()) {
            return end.getColumnNr() - start.getColumnNr();
        }
        int from = index(start);
        int to = endOf(from, "\r\n");
        while (to > from && text[to - 1] == ' ') {
            to--;
        }
        return to - from;
    }

    private void refuseDecoration(TokenStreamLocation at) {
        refuseDecoration(at.getLineNr(), at.getColumnNr(), index(at));
    }

    /**
     * Reports the anchor, tag or alias at the beginning of a node; there may be both an anchor and a tag, in either order.
     * A mapping begins at its first key, so both may report the same one.
     */
    private void refuseDecoration(int line, int column, int index) {
        for (int from = index; isDecoration(from); ) {
            int to = endOf(from, " ,[]{}\r\n");
            String name = Problem.quoted(new String(text, from, to - from));
            int start = column + from - index;
            switch (text[from]) {
                case '&' ->
                    problems.add(ProblemCode.ANCHOR, line, start, to - from, "the anchor " + name + NOT_ALLOWED);
                case '!' -> problems.add(ProblemCode.TAG, line, start, to - from, "the tag " + name + NOT_ALLOWED);
                default -> problems.add(ProblemCode.ALIAS, line, start, to - from, "the alias " + name + NOT_ALLOWED);
            }
            from = to;
            while (from < text.length && text[from] == ' ') {
                from++;
            }
        }
    }

    private boolean isDecoration(int index) {
        return index < text.length && "&!*".indexOf(text[index]) >= 0;
    }

    /** Returns the index of the first of some characters, from a start index on; the end of the text if there is none. */
    private int endOf(int from, String ends) {
        int to = from;
        while (to < text.length && ends.indexOf(text[to]) < 0) {
            to++;
        }
        return to;
    }

    /** Converts the parser's index, which counts code points. */
    private static int index(TokenStreamLocation place) {
        return (int) place.getCharOffset();
    }

    private void report(ProblemCode code, YamlNode node, String message) {
        problems.add(code, node.line(), node.column(), node.length(), message);
    }

    /** Reports a syntax error, whose cause is often YAML that the language does not allow anyway. */
    private void broken(RuntimeException error) {
        if (error.getCause() instanceof MarkedYamlEngineException marked
                && marked.getProblemMark().isPresent()) {
            broken(marked, marked.getProblemMark().get());
            return;
        }
        TokenStreamLocation at = parser.currentTokenLocation();
        if (isDecoration(index(at))) {
            refuseDecoration(at);
        } else if (atKey) {
            problems.add(ProblemCode.KEY_NOT_TEXT, at.getLineNr(), at.getColumnNr(), 1, "a key must be a string");
        } else {
            syntax(at.getLineNr(), at.getColumnNr(), String.valueOf(error.getMessage()));
        }
    }

    private void broken(MarkedYamlEngineException error, Mark mark) {
        int line = mark.getLine() + 1;
        int column = mark.getColumn() + 1;
        String message = error.getProblem().replaceFirst("\\.? *\\(Do not use .* for indentation\\)$", "");
        if (message.startsWith("found undefined tag handle")) {
            refuseDecoration(line, column, mark.getIndex());
            return;
        }
        Optional<SyntaxCause> cause = SyntaxCause.of(source, error, mark);
        if (cause.isPresent()) {
            syntax(cause.get().line(), cause.get().column(), cause.get().message());
            return;
        }
        String opened = error.getContextMark()
                .filter(context -> context.getIndex() != mark.getIndex())
                .map(context -> ", " + error.getContext() + " that starts at " + place(context))
                .orElse("");
        syntax(line, column, message + opened);
    }

    /** Turns a message of the parser into one line without control characters, as it may quote the file. */
    private void syntax(int line, int column, String message) {
        StringBuilder oneLine = new StringBuilder();
        message.lines().findFirst().orElse("").codePoints().forEach(point -> oneLine.append(Problem.shown(point)));
        problems.add(ProblemCode.SYNTAX, line, column, 1, oneLine.toString());
    }

    private static String place(Mark mark) {
        return (mark.getLine() + 1) + ":" + (mark.getColumn() + 1);
    }

    /** Signals the end of parsing after a problem that has been reported. */
    private static final class TooDeep extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
