package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads sessions of transactions in the compact text of dbcop. A line of hyphens separates two sessions, and an exclamation mark follows a
 * transaction that was not committed.
 *
 * <pre>
 * [x:=1 y:=1] [x==1]!
 * ---
 * // A read of a key without a value
 * [x==1 y==?]
 * </pre>
 */
final class DbcopText {
    private static final String EVENT = "\\w+(?::=\\d{1,18}|==\\d{1,18}|==\\?)";
    private static final Pattern TRANSACTION =
            Pattern.compile("\\[(" + EVENT + "(?:[ \\t]+" + EVENT + ")*)](!?)[ \\t]*");
    private static final Pattern SEPARATOR = Pattern.compile("-+");
    private static final String COMMENT = "//";

    private DbcopText() {}

    static boolean recognizes(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith(COMMENT))
                .findFirst()
                .filter(line -> TRANSACTION.matcher(line).lookingAt())
                .isPresent();
    }

    static History read(HistoryText text) throws UnreadableHistoryException {
        SessionHistory history = new SessionHistory();
        int[] session = {0};
        TextLines.forEach(text, (line, place) -> {
            if (SEPARATOR.matcher(line).matches()) {
                session[0]++;
            } else if (!line.startsWith(COMMENT)) {
                Matcher transaction = TRANSACTION.matcher(line);
                int end = 0;
                while (transaction.region(end, line.length()).lookingAt()) {
                    history.add(session[0], transaction.group(2).isEmpty(), parts(transaction.group(1)));
                    end = transaction.end();
                }
                if (end < line.length()) {
                    throw text.error(place + end, "expected a transaction such as [x:=1 y==2 z==?]");
                }
            }
        });
        return history.history();
    }

    private static List<ReadOrWrite> parts(String events) {
        List<ReadOrWrite> parts = new ArrayList<>();
        for (String event : events.split("[ \\t]+", -1)) {
            int operator = Math.max(event.indexOf(":="), event.indexOf("=="));
            String version = event.substring(operator + 2);
            parts.add(new ReadOrWrite(
                    event.charAt(operator) == ':',
                    event.substring(0, operator),
                    version.equals("?") ? null : Long.valueOf(version)));
        }
        return parts;
    }
}
