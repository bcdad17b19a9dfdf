package dev.orrery.sim.history.file;

import dev.orrery.sim.history.History;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes the clients and the nemeses of a recorded history, and numbers the clients.
 *
 * <p>A process with a number is a client, also if the number is a string or {@code 0.0}, as in some JSON files. A word is a nemesis, for
 * which Jepsen records only {@code info} events. A word that invokes or completes operations is the name of a client, except {@code
 * nemesis}. For operations on locks, {@link HazelcastLocks} finds the client, which may have several processes.
 */
final class RecordedProcesses {
    private static final String NEMESIS = "nemesis";
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}");

    /** Each number with at most this many digits fits into 64 bits. */
    private static final int MAX_DIGITS = 18;

    private final HistoryText text;

    /** The numbers assigned to clients with names instead of numbers. */
    private final Map<String, Integer> named = new LinkedHashMap<>();

    /** By retired process: the number under which it continues. */
    private final TreeMap<Integer, Integer> renamed = new TreeMap<>();

    /** By process: the name of its client, if it is not derived from the process. */
    private final TreeMap<Integer, String> clients = new TreeMap<>();

    private int highest;

    RecordedProcesses(HistoryText text, List<RecordedEvent> events) throws UnreadableHistoryException {
        this.text = text;
        for (RecordedEvent event : events) {
            Object name = name(event);
            if (!(name instanceof String word)) {
                highest = Math.max(highest, name == null ? 0 : number(event));
            } else if (!word.equals(NEMESIS) && !"info".equals(event.word("type"))) {
                named.put(word, 0);
            }
        }
        named.replaceAll((word, none) -> ++highest);
        for (RecordedEvent event : events) {
            boolean ofLock =
                    HazelcastLocks.isOf(event.word("f")) && event.get("process") != null && !isOfNemesis(event);
            Object client = ofLock ? HazelcastLocks.client(event) : null;
            if (client != null) {
                clients.put(number(event), EdnWriter.plainText(client));
            }
        }
    }

    /** Returns whether an event belongs to a nemesis. */
    boolean isOfNemesis(RecordedEvent event) {
        return name(event) instanceof String word && !named.containsKey(word);
    }

    /** Returns the process number of an event. */
    int number(RecordedEvent event) throws UnreadableHistoryException {
        Object name = name(event);
        Integer given = name instanceof String word ? named.get(word) : null;
        if (given != null) {
            return given;
        }
        if (name instanceof Long process && process >= 0 && process <= Integer.MAX_VALUE) {
            return process.intValue();
        }
        throw text.error(event.placeOf("process"), "a process must be a number from 0 to " + Integer.MAX_VALUE);
    }

    /** Returns the name of the client to which an event belongs. */
    String client(RecordedEvent event) throws UnreadableHistoryException {
        String client = clients.get(number(event));
        if (client != null) {
            return client;
        }
        return name(event) instanceof String word ? word : History.nameless(number(event));
    }

    /** Returns the present number of a process: its own, or the one under which it continues. */
    int live(int process) {
        return renamed.getOrDefault(process, process);
    }

    /** Retires a process, which continues under a new number. */
    void retire(int process) {
        renamed.put(process, another());
    }

    /** Returns an unused process number. */
    int another() {
        return ++highest;
    }

    /** Returns the process of an event as a number or a word, or any other value that it has; null if there is none. */
    private static @Nullable Object name(RecordedEvent event) {
        Object process = event.get("process");
        if (process instanceof String digits && NUMBER.matcher(digits).matches()) {
            return Long.valueOf(digits);
        }
        if (process instanceof BigDecimal number && number.stripTrailingZeros().scale() <= 0) {
            return number.precision() - number.scale() <= MAX_DIGITS ? (Object) number.longValue() : number;
        }
        String word = event.word("process");
        return word == null ? process : word;
    }
}
