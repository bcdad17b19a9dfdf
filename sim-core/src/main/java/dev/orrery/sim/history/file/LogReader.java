package dev.orrery.sim.history.file;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads Jepsen's log or its {@code history.txt}: one event per line, with process, type, operation, value and an optional error,
 * separated by tabs or spaces.
 *
 * <pre>
 * INFO  jepsen.util - 3	:invoke	:write	4
 * INFO  jepsen.util - 3	:info	:write	:timed-out
 * </pre>
 *
 * <p>The thread may stand before the name of the logger, as in {@code jepsen worker 3 - jepsen.util 3 :invoke :write 4}. The process may
 * follow a line number, or any text that ends with {@code " - "} or {@code ": "}. Lines that do not look like events
 * are skipped. A value is EDN, or a text without quotes. An error is any text. A {@code cas} that failed without an error and repeats
 * its input means that the value was a different one, as in Porcupine's reader of these logs.
 */
public final class LogReader {
    /** The start of a line with the {@linkplain History#placeOf place} of the preceding event's operation. Other tools skip it. */
    public static final String PLACE = "INFO  orrery - place ";

    private static final String LINE_NUMBER = "(?:(?:\\S+:)?\\d+:\\s*|\\s*\\d+[.)|]?\\s+)?";

    /** The name of the logger, which newer versions write after the hyphen. */
    private static final String LOGGER = "(?:jepsen\\.util\\s+)?";

    private static final Pattern EVENT = Pattern.compile("(?:.*?(?: - |: ))?" + LOGGER + LINE_NUMBER
            + "\\s*(\\d+|:[\\w.-]+)\\s+:(invoke|ok|fail|info)\\s+:([^\\s,]+)(?:\\s+(.*))?");

    /** The beginning of an event. A line that matches only this pattern was cut off or is wrong. */
    private static final Pattern BEGUN = Pattern.compile(
            "(?:.*jepsen\\.util\\s+- )?" + LINE_NUMBER + "\\s*(\\d+)\\s+:.*|.*\\t:(?:invoke|ok|fail|info)\\t:.*");

    private static final List<String> WITHOUT_ERROR = List.of("invoke", "ok");

    /** The characters with which an EDN value begins, and a text without quotes does not. */
    private static final String BEGINS_EDN = "[({\"#:\\";

    private static final Pattern CONSTANT = Pattern.compile("nil|true|false|[-+]?\\d+(\\.\\d+)?([eE][-+]?\\d+)?[NM]?");

    private final HistoryText source;
    private final String text;

    private LogReader(HistoryText source) {
        this.source = source;
        this.text = source.text();
    }

    /**
     * Returns whether a line is an event.
     *
     * @param line the line without its line break
     */
    public static boolean isEvent(String line) {
        // The pattern is slow to reject a line.
        return (line.contains(" :") || line.contains("\t:"))
                && EVENT.matcher(line).matches();
    }

    /**
     * Reads a history from one or several files.
     *
     * @throws UnreadableHistoryException at the first value that is not EDN, or the first event that breaks a rule of {@link History}
     */
    public static History read(HistoryText text) throws UnreadableHistoryException {
        return HistoryAssembler.assembleWithFailedComparisons(text, new LogReader(text).events());
    }

    private List<RecordedEvent> events() throws UnreadableHistoryException {
        List<RecordedEvent> events = new ArrayList<>();
        int start = 0;
        while (start < text.length()) {
            int next = text.indexOf('\n', start);
            int lineEnd = next < 0 ? text.length() : next;
            int end = endWithoutBlanks(start, lineEnd);
            Matcher line = EVENT.matcher(text).region(start, end);
            if (line.matches()) {
                events.add(event(line));
            } else if (text.startsWith(PLACE, start) && !events.isEmpty()) {
                events.get(events.size() - 1)
                        .add("place", edn(start + PLACE.length(), end).value(), start);
            } else if (BEGUN.matcher(text).region(start, end).matches()) {
                throw source.error(
                        start,
                        "an event must consist of tab-separated fields: process, type (:invoke, :ok,"
                                + " :fail or :info), :operation and value; the process is a number, or a keyword"
                                + " such as :nemesis");
            }
            start = lineEnd + 1;
        }
        return events;
    }

    private int endWithoutBlanks(int start, int end) {
        int last = end;
        while (last > start && Character.isWhitespace(text.charAt(last - 1))) {
            last--;
        }
        return last;
    }

    private RecordedEvent event(Matcher line) throws UnreadableHistoryException {
        RecordedEvent event = new RecordedEvent(line.start(1));
        event.add("process", edn(line.start(1), line.end(1)).value(), line.start(1));
        event.add("type", new Keyword(line.group(2)), line.start(2));
        event.add("f", new Keyword(line.group(3)), line.start(3));
        if (line.group(4) != null) {
            addValueAndError(event, line.start(4), line.end(4), text.charAt(line.end(3)) == '\t');
        }
        return event;
    }

    /** Adds the value that follows the operation, and for a failed or unknown operation the error after it, if any. */
    private void addValueAndError(RecordedEvent event, int start, int end, boolean inColumns)
            throws UnreadableHistoryException {
        boolean mayHaveError = !WITHOUT_ERROR.contains(event.word("type"));
        int tab = inColumns ? text.indexOf('\t', start) : -1;
        int columnEnd = tab < 0 || tab > end ? end : tab;
        boolean quoted = BEGINS_EDN.indexOf(text.charAt(start)) >= 0;
        int valueEnd;
        if (quoted) {
            EdnParser parser = edn(start, columnEnd);
            event.add("value", parser.value(), start);
            valueEnd = parser.place();
        } else {
            boolean whole = inColumns || event.get("process") instanceof Keyword;
            valueEnd = whole ? columnEnd : endOfPlainValue(start, end, mayHaveError);
            event.add("value", plainValue(start, valueEnd), start);
        }
        int next = valueEnd;
        while (next < end && Character.isWhitespace(text.charAt(next))) {
            next++;
        }
        boolean certain = quoted || !(event.get("value") instanceof String);
        if (next < end && !mayHaveError && !(certain && inColumns && valueEnd == columnEnd)) {
            throw source.error(
                    next,
                    "expected one value after :" + event.word("f")
                            + "; put quotes around a string that contains spaces");
        }
        if (next < end) {
            event.add("error", error(next, end), next);
        }
    }

    /** Finds the end of a value in a line without columns: one word if it is a number or an error may follow, else all words. */
    private int endOfPlainValue(int start, int end, boolean mayHaveError) {
        int word = start;
        while (word < end && !Character.isWhitespace(text.charAt(word))) {
            word++;
        }
        boolean certain =
                mayHaveError || CONSTANT.matcher(text).region(start, word).matches();
        return certain ? word : end;
    }

    private @Nullable Object plainValue(int start, int end) throws UnreadableHistoryException {
        return CONSTANT.matcher(text).region(start, end).matches()
                ? edn(start, end).value()
                : text.substring(start, end).strip();
    }

    /** Returns the text of an error, without quotes around all of it. */
    private Object error(int start, int end) {
        try {
            EdnParser parser = edn(start, end);
            if (text.charAt(start) == '"' && parser.value() instanceof String unquoted && parser.atEnd()) {
                return unquoted;
            }
        } catch (UnreadableHistoryException notQuoted) {
            return text.substring(start, end);
        }
        return text.substring(start, end);
    }

    private EdnParser edn(int start, int end) {
        return new EdnParser(source, start, end);
    }
}
