package dev.orrery.sim.history.file;

import java.util.List;

/**
 * The text of a recorded history, which may consist of several files. A place in it is an offset.
 *
 * @param text the whole text
 * @param files the files in order, at least one
 * @param timeUnit the unit of times whose unit the text does not reveal: {@code ns}, {@code us}, {@code ms} or {@code s}; empty if unknown
 * @param isForLatencies whether the history is read for its latencies. Then each event needs a time, but no value or operation name
 */
public record HistoryText(String text, List<File> files, String timeUnit, boolean isForLatencies) {

    /**
     * One of several files that were recorded by different clients.
     *
     * @param name its name in messages
     * @param begin the offset of its first character
     */
    public record File(String name, int begin) {}

    /** Keeps a copy of the list. */
    public HistoryText {
        files = List.copyOf(files);
    }

    /** Creates a text to be read for consistency checks. */
    public HistoryText(String text, List<File> files) {
        this(text, files, "", false);
    }

    /** Creates the text of a single file. */
    public HistoryText(String text) {
        this(text, List.of(new File("", 0)));
    }

    /** Returns the same text, to be read for its latencies, with a {@link #timeUnit}. */
    public HistoryText forLatencies(String unit) {
        return new HistoryText(text, files, unit, true);
    }

    /** Returns the offset after the last character of a file. */
    public int end(int file) {
        return file + 1 < files.size() ? files.get(file + 1).begin() : text.length();
    }

    /** Creates the exception for an error at a place. */
    public UnreadableHistoryException error(int place, String what) {
        int file = files.size() - 1;
        while (file > 0 && files.get(file).begin() > place) {
            file--;
        }
        int line = 1;
        int lineStart = files.get(file).begin();
        for (int i = text.indexOf('\n', lineStart); i >= 0 && i < place; i = text.indexOf('\n', i + 1)) {
            line++;
            lineStart = i + 1;
        }
        return new UnreadableHistoryException(file, line, text.codePointCount(lineStart, place) + 1, what);
    }
}
