package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;

/** Iterates over the lines of a text that are not blank, with their positions. */
final class TextLines {

    /** Receives one line after the other. */
    interface Listener {
        /**
         * Called for each line.
         *
         * @param line the line without leading and trailing blanks
         * @param place the index of its first character in the text
         */
        void line(String line, int place) throws UnreadableHistoryException;
    }

    private TextLines() {}

    static void forEach(HistoryText source, Listener listener) throws UnreadableHistoryException {
        String text = source.text();
        int start = 0;
        while (start < text.length()) {
            int next = text.indexOf('\n', start);
            int end = next < 0 ? text.length() : next;
            String line = text.substring(start, end);
            if (!line.isBlank()) {
                listener.line(
                        line.strip(),
                        start + line.length() - line.stripLeading().length());
            }
            start = end + 1;
        }
    }
}
