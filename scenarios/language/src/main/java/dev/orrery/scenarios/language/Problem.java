package dev.orrery.scenarios.language;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * An error or a warning at a place in a file.
 *
 * @param code the kind of problem
 * @param file the name of the {@link SourceText}
 * @param line from 1
 * @param column from 1, in code points
 * @param length the number of code points to mark, at least 1
 * @param message one line, without a full stop
 * @param suggestion the text that was probably meant, if one is similar
 */
public record Problem(
        ProblemCode code,
        String file,
        int line,
        int column,
        int length,
        String message,
        @Nullable String suggestion) {

    /** The order by file, and in a file from top to bottom. */
    public static final Comparator<Problem> BY_PLACE = Comparator.comparing(Problem::file)
            .thenComparingInt(Problem::line)
            .thenComparingInt(Problem::column)
            .thenComparing(Problem::code);

    private static final int MAX_QUOTED_LENGTH = 60;

    public Problem {
        if (line < 1 || column < 1 || length < 1) {
            throw new IllegalArgumentException(line + ":" + column + " for " + length + " is not a place in a file");
        }
    }

    /** Returns this problem with another message. */
    public Problem withMessage(String other) {
        return new Problem(code, file, line, column, length, other, suggestion);
    }

    /** Quotes a piece of a file for a message: in one line, shortened, and without terminal control characters. */
    public static String quoted(String text) {
        StringBuilder shown = new StringBuilder("'");
        int[] points = text.codePoints().limit(MAX_QUOTED_LENGTH + 1L).toArray();
        for (int i = 0; i < Math.min(points.length, MAX_QUOTED_LENGTH); i++) {
            shown.append(shown(points[i]));
        }
        return shown.append(points.length > MAX_QUOTED_LENGTH ? "…'" : "'").toString();
    }

    /** Returns a character of a file as reports show it, one column wide. */
    static String shown(int codePoint) {
        if (codePoint == '\t') {
            return " ";
        }
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                "\uFFFD";
            default -> Character.toString(codePoint);
        };
    }
}
