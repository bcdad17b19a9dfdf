package dev.orrery.scenarios.language;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/**
 * The likely cause of a syntax error. The parser reports the token it did not expect, often a line after the mistake; this
 * class looks for common mistakes: a missing space, missing quotes, a wrong indentation.
 *
 * @param line from 1
 * @param column from 1, in code points
 * @param message the mistake and its cure
 */
record SyntaxCause(int line, int column, String message) {
    /** A key at the beginning of a line, also behind the dash of a list, and the character after its colon. */
    private static final Pattern KEY = Pattern.compile("( *(?:- +)*)([\\w.-]+):(.?)(.*)");

    private static final Pattern DASH = Pattern.compile(" *-[\\p{L}\\d]");
    private static final String FENCE = "```";

    /** Returns the cause of an error, if it is a common mistake. */
    static Optional<SyntaxCause> of(SourceText source, MarkedYamlEngineException error, Mark mark) {
        int line = mark.getLine() + 1;
        int column = mark.getColumn() + 1;
        String problem = error.getProblem();
        Mark context = error.getContextMark().orElse(mark);
        if (problem.startsWith("found character")) {
            return Optional.of(wrongStart(source, line, column));
        }
        if (problem.startsWith("could not find expected ':'")) {
            return Optional.of(withoutColon(source, context.getLine() + 1, context.getColumn() + 1));
        }
        if (problem.startsWith("found unexpected end of stream")) {
            return Optional.of(
                    new SyntaxCause(context.getLine() + 1, context.getColumn() + 1, "this quote is never closed"));
        }
        if (problem.startsWith("found unknown escape character")) {
            String message = "a backslash in double quotes starts an escape sequence: write two of them, or use"
                    + " single quotes";
            return Optional.of(new SyntaxCause(line, column, message));
        }
        if (problem.startsWith("mapping values are not allowed here") || problem.startsWith("expected <block end>")) {
            return Optional.ofNullable(unexpected(source, line, column, context.getColumn() + 1));
        }
        return Optional.empty();
    }

    private static SyntaxCause wrongStart(SourceText source, int line, int column) {
        if (source.line(line).strip().startsWith(FENCE)) {
            return new SyntaxCause(line, column, "a Markdown code fence is not YAML: remove the lines with " + FENCE);
        }
        int start = source.line(line).codePointAt(source.line(line).offsetByCodePoints(0, column - 1));
        return new SyntaxCause(
                line, column, "a string that starts with " + Character.toString(start) + " needs quotes");
    }

    /** Describes a line that should be a key and its value, but has no colon followed by a space. */
    private static SyntaxCause withoutColon(SourceText source, int line, int column) {
        SyntaxCause joined = joined(source, line);
        return joined != null ? joined : new SyntaxCause(line, column, "this line has no ': ' after its key");
    }

    /** Finds a key whose colon is directly followed by its value, or by a character that only looks like a space. */
    private static @Nullable SyntaxCause joined(SourceText source, int line) {
        Matcher key = KEY.matcher(source.line(line));
        if (!key.matches() || (key.group(3).isBlank() && !CharacterCheck.isNoBreakSpace(first(key.group(3))))) {
            return null;
        }
        int column = source.line(line).codePointCount(0, key.start(3)) + 1;
        int after = first(key.group(3));
        return CharacterCheck.isNoBreakSpace(after)
                ? new SyntaxCause(
                        line,
                        column,
                        String.format(
                                Locale.ROOT,
                                "this is a no-break space (U+%04X): replace it with a normal space",
                                after))
                : new SyntaxCause(line, column, "a space is missing after '" + key.group(2) + ":'");
    }

    private static int first(String text) {
        return text.isEmpty() ? ' ' : text.codePointAt(0);
    }

    private static @Nullable SyntaxCause unexpected(SourceText source, int line, int column, int openColumn) {
        String text = source.line(line);
        Matcher key = KEY.matcher(text);
        if (key.matches() && text.codePointCount(0, key.end(2)) + 1 < column) {
            String value = key.group(4).strip();
            return value.startsWith("'") || value.startsWith("\"")
                    ? new SyntaxCause(
                            line, column, "the quoted string ends before this: to include a quote, double it: ''")
                    : new SyntaxCause(
                            line,
                            text.codePointCount(0, key.start(4)) + 1,
                            "a string that contains ': ' needs quotes, such as \"" + value.replace("\"", "'") + "\"");
        }
        int previous = previous(source, line);
        SyntaxCause joined = joined(source, previous);
        if (joined != null) {
            return joined;
        }
        if (DASH.matcher(source.line(previous)).lookingAt()) {
            int dash = source.line(previous).indexOf('-') + 1;
            return new SyntaxCause(previous, dash, "a space is missing after '-'");
        }
        return key.matches() ? indentation(source, line, key, openColumn) : null;
    }

    private static SyntaxCause indentation(SourceText source, int line, Matcher key, int openColumn) {
        int column = key.end(1) + 1;
        if (column == openColumn
                && source.line(previousAt(source, line, column)).strip().startsWith("-")) {
            return new SyntaxCause(line, column, "the lines above are a list: start this one with '- ' too");
        }
        List<Integer> lines = new ArrayList<>();
        int leftmost = Integer.MAX_VALUE;
        for (int above = previous(source, line); above > 0 && leftmost > 1; above = previous(source, above)) {
            Matcher open = KEY.matcher(source.line(above));
            if (open.matches() && open.end(1) + 1 < leftmost) {
                leftmost = open.end(1) + 1;
                lines.add(above);
            }
        }
        return lines.stream()
                .min(Comparator.comparingInt(above -> Math.abs(keyColumn(source, above) - column)))
                .map(above -> new SyntaxCause(
                        line,
                        column,
                        "this indentation does not match any line above: indent '" + key.group(2) + "' by "
                                + (keyColumn(source, above) - 1) + " spaces, like the key on line " + above))
                .orElse(new SyntaxCause(line, column, "this indentation does not match any line above"));
    }

    private static int keyColumn(SourceText source, int line) {
        Matcher key = KEY.matcher(source.line(line));
        return key.matches() ? key.end(1) + 1 : 1;
    }

    /** Returns the previous line that is not blank or a comment; 0 if there is none. */
    private static int previous(SourceText source, int line) {
        int previous = line - 1;
        while (previous > 0
                && (source.line(previous).isBlank()
                        || source.line(previous).strip().startsWith("#"))) {
            previous--;
        }
        return previous;
    }

    /** Returns the previous line that begins in this column; 0 if there is none. */
    private static int previousAt(SourceText source, int line, int column) {
        int previous = previous(source, line);
        while (previous > 0
                && source.line(previous).indexOf(source.line(previous).strip()) + 1 != column) {
            previous = previous(source, previous);
        }
        return previous;
    }
}
