package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.file.HistoryAssembler;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.RecordedEvent;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads calls and returns of threads, in their order, in the format of LiMo.
 *
 * <pre>
 * # @object atomic-stack
 * [1] call push(3)
 * [1] return
 * [2] call pop
 * [2] return 3
 * </pre>
 *
 * <p>Values are integers or names, with or without brackets. The argument of a removal, such as {@code pop(3)}, is the
 * value that it returns; {@code empty}, or no value, means that the structure was empty. Both structures also have
 * {@code add} and {@code remove}. Other lines that begin with {@code #} are comments.
 */
final class LimoText {
    private static final Pattern OBJECT = Pattern.compile("#\\s*@object\\s+([a-z-]+).*");
    private static final Pattern CALL = Pattern.compile("\\[(\\d+)\\]\\s*call\\s+(\\w+)\\s*(.*)");
    private static final Pattern RETURN = Pattern.compile("\\[(\\d+)\\]\\s*return\\b\\s*(.*)");
    private static final Pattern VALUE = Pattern.compile("\\(*\\s*([\\w?]*(?:<\\d+,\\s*\\d+>)?|-\\d+)\\s*\\)*");
    private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");

    /** Our operations of a stack, by method in LiMo. */
    private static final Map<String, String> OF_STACK =
            Map.of("push", "push", "pop", "pop", "add", "push", "remove", "pop");

    private static final Map<String, String> OF_QUEUE =
            Map.of("enq", "enqueue", "deq", "dequeue", "add", "enqueue", "remove", "dequeue");

    /**
     * Our operations if the text names no object: then {@code add} and {@code remove} are those of a queue, as in LiMo.
     */
    private static final Map<String, String> OF_UNNAMED_OBJECT = Map.of(
            "push", "push", "pop", "pop", "enq", "enqueue", "deq", "dequeue", "add", "enqueue", "remove", "dequeue");

    private final HistoryText source;
    private final List<RecordedEvent> events = new ArrayList<>();
    private final Map<String, String> openOfThread = new LinkedHashMap<>();
    private final Map<String, @Nullable Object> valueOfThread = new LinkedHashMap<>();

    private Map<String, String> operations = OF_UNNAMED_OBJECT;

    private LimoText(HistoryText source) {
        this.source = source;
    }

    static boolean recognizes(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> OBJECT.matcher(line).matches() || !(line.isEmpty() || line.startsWith("#")))
                .findFirst()
                .filter(line ->
                        OBJECT.matcher(line).matches() || CALL.matcher(line).matches())
                .isPresent();
    }

    static History read(HistoryText source) throws UnreadableHistoryException {
        LimoText reader = new LimoText(source);
        TextLines.forEach(reader.source, reader::line);
        return HistoryAssembler.assemble(reader.source, reader.events);
    }

    private void line(String line, int place) throws UnreadableHistoryException {
        Matcher object = OBJECT.matcher(line);
        Matcher call = CALL.matcher(line);
        Matcher end = RETURN.matcher(line);
        if (object.matches()) {
            operations = operations(object.group(1), place);
        } else if (call.matches()) {
            call(call.group(1), call.group(2), value(call.group(3), place), place);
        } else if (end.matches()) {
            returned(end.group(1), value(end.group(2), place), place);
        } else if (!line.startsWith("#")) {
            throw source.error(place, "expected [thread] call method(value) or [thread] return value");
        }
    }

    private Map<String, String> operations(String object, int place) throws UnreadableHistoryException {
        return switch (object.substring(object.lastIndexOf('-') + 1)) {
            case "stack" -> OF_STACK;
            case "queue" -> OF_QUEUE;
            default -> throw source.error(place, "the object must be atomic-stack or atomic-queue, not " + object);
        };
    }

    private void call(String thread, String method, @Nullable Object value, int place)
            throws UnreadableHistoryException {
        String f = operations.get(method.toLowerCase(Locale.ROOT));
        if (f == null) {
            throw source.error(
                    place,
                    "'" + method + "' is not one of the methods "
                            + operations.keySet().stream().sorted().collect(Collectors.joining(", ")));
        }
        boolean inserts = DataStructure.inserts(f);
        if (inserts && value == null) {
            throw source.error(place, method + " needs a value, such as " + method + "(1)");
        }
        openOfThread.put(thread, f);
        valueOfThread.put(thread, value);
        add(place, thread, "invoke", f, inserts ? value : null);
    }

    private void returned(String thread, @Nullable Object value, int place) throws UnreadableHistoryException {
        String f = openOfThread.remove(thread);
        if (f == null) {
            throw source.error(place, "thread " + thread + " returns, but has no open call");
        }
        add(place, thread, "ok", f, value == null ? valueOfThread.get(thread) : value);
    }

    /** Reads a number or a name; null if it is missing or {@code empty}. */
    private @Nullable Object value(String written, int place) throws UnreadableHistoryException {
        Matcher value = VALUE.matcher(written.strip());
        if (!value.matches()) {
            throw source.error(
                    place, "'" + written.strip() + "' is not a value; write a number or a name, such as 1 or a");
        }
        String word = value.group(1);
        if (word.isEmpty() || word.equalsIgnoreCase("empty")) {
            return null;
        }
        return WHOLE.matcher(word).matches() ? (Object) Long.valueOf(word) : word;
    }

    private void add(int place, String thread, String type, String f, @Nullable Object value) {
        RecordedEvent event = new RecordedEvent(place);
        event.add("process", Long.valueOf(thread), place);
        event.add("type", new Keyword(type), place);
        event.add("f", new Keyword(f), place);
        event.add("value", value, place);
        events.add(event);
    }
}
