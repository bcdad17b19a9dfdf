package dev.orrery.reports.input;

import dev.orrery.sim.history.ControlCharacters;

/** Reports a file with an error at some place. The message has several lines, with an excerpt of the file. */
public final class UnreadableFileException extends Exception {
    private static final long serialVersionUID = 1;

    /** The maximum length of the excerpt; of a longer line only a part is shown. */
    private static final int MAX_EXCERPT = 120;

    /** The number of characters before the place that are shown of a long line. */
    private static final int CONTEXT = 40;

    private static final char UNPRINTABLE = '\uFFFD';

    /**
     * Creates the report of an error.
     *
     * @param file the name of the file in the message
     * @param text the whole text of the file
     * @param line the line of the error, from 1
     * @param column the column of the error, from 1
     * @param what the description of the error
     */
    public UnreadableFileException(String file, String text, int line, int column, String what) {
        super("error: " + ControlCharacters.escape(file) + ":" + line + ":" + column + ": "
                + ControlCharacters.escapeInLines(what) + excerpt(text, line, column));
    }

    /** Replaces control characters, which could change the terminal, and keeps all columns. */
    private static String printable(String text) {
        StringBuilder printable = new StringBuilder(text);
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                printable.setCharAt(i, text.charAt(i) == '\t' ? ' ' : UNPRINTABLE);
            }
        }
        return printable.toString();
    }

    private static String excerpt(String text, int line, int column) {
        String shown = text.lines().skip(line - 1L).findFirst().orElse("");
        int place = shown.offsetByCodePoints(0, Math.min(column - 1, shown.codePointCount(0, shown.length())));
        int start = Math.max(0, Math.min(place - CONTEXT, shown.length() - MAX_EXCERPT));
        int end = Math.min(shown.length(), start + MAX_EXCERPT);
        return shown.isBlank()
                ? ""
                : "\n  | " + printable(shown.substring(start, end)) + "\n  | " + " ".repeat(place - start) + "^";
    }
}
