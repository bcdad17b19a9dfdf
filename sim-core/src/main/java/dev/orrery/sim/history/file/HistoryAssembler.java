package dev.orrery.sim.history.file;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Measurement;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Provenance;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds a history from recorded events, independent of the text format. It accepts the recordings that Jepsen, Knossos, Elle, Maelstrom
 * and Porcupine accept, so many fields are optional. {@link FieldRole} has the other names that a field may have.
 *
 * <table>
 * <caption>The fields of an event</caption>
 * <tr><th>{@code type}<td>{@code invoke}, {@code ok}, {@code fail} or {@code info}
 * <tr><td>{@code process}<td>the process, with one operation at a time. A word instead of a number is a nemesis, unless it invokes
 *     operations like a client. Without a process, an operation is completed by the next completion with the same {@code f} and key
 *     and, if possible, the same value; two that fit are an error
 * <tr><td>{@code f}<td>the name of the operation; of {@code register/read} only the last word counts
 * <tr><td>{@code value}<td>the input, or the answer in a completion. If each input is a pair that begins with a number, a string or a
 *     keyword, and no answer is a longer list, the pairs are {@code [key value]}. The pair {@code [from to]} of a {@code cas} is a
 *     {@link CompareAndSet}, also after a key: {@code [key [from to]]} or {@code [key from to]}
 * <tr><td>{@code key}<td>the key, if it is not part of the value
 * <tr><td>{@code time}<td>nanoseconds, or another unit or a date that {@link EventTimes} recognizes; negative times become 0. An event
 *     without a time has that of the event before it. If no event has a time, the time is the number of events before it
 * <tr><td>{@code index}<td>the position of the event, if all events have one and none repeats; otherwise events are in the order of {@code time}, or
 *     without times in that of the text
 * <tr><td>{@code intended}, {@code client}, {@code zone}, {@code error}, {@code place}, {@code final?}, {@code answer}<td>as {@link EdnWriter}
 *     writes them
 * </table>
 *
 * <p>An {@code ok} that repeats the input has no answer, except for transactions and for operations that return a value. A process that
 * continues after an unknown outcome gets a new number, in the same session. An operation whose input is a list of {@code [:r key
 * value]}, {@code [:w key value]} and {@code [:append key value]} is a transaction, whatever its name; {@code :read} and {@code :write}
 * are accepted there too. A history of transactions without any {@code invoke}, as in Elle's documentation, has no real-time order
 * ({@link History#isTimed}). Operations on locks may have the form that Jepsen's tests of Hazelcast record ({@link HazelcastLocks}).
 */
public final class HistoryAssembler {
    /** The name of an operation that is a list of reads and writes. */
    static final String TRANSACTION = "txn";

    private static final List<String> TYPES = List.of("invoke", "ok", "fail", "info");

    /** The operations that return a value, even if their invocation already contains it, as in histories completed by Knossos. */
    private static final List<String> ANSWERED =
            List.of(TRANSACTION, "read", "get", "dequeue", "receive", "consume", "pop", "poll", "echo");

    private static final int ALONE = -1;

    /** Each number with at most this many digits fits into 64 bits. */
    private static final int MAX_DIGITS = 18;

    private final HistoryText text;
    private final RecordedProcesses processes;
    private final boolean failedComparisonsAreAnswers;

    private History history = new History();

    /** By process: its open operation. */
    private final TreeMap<Integer, Integer> openOfProcess = new TreeMap<>();

    /** The open operations without a process. */
    private final List<Integer> openAlone = new ArrayList<>();

    /** The names of operations and of clients by their recorded words, which repeat millions of times. */
    private final Map<String, String> operationNames = new LinkedHashMap<>();

    private final Map<String, String> clientNames = new LinkedHashMap<>();

    private boolean keyed;
    private boolean timed;

    /** Whether the recording has only completions, without invocations. */
    private boolean completionsOnly;

    private long now;

    private HistoryAssembler(HistoryText text, RecordedProcesses processes, boolean failedComparisonsAreAnswers) {
        this.text = text;
        this.processes = processes;
        this.failedComparisonsAreAnswers = failedComparisonsAreAnswers;
    }

    /**
     * Builds a history. A failed {@code cas} counts as failed, without an answer, since the reason is unknown; only with the error text of
     * {@link EdnWriter} does it mean that the value was a different one.
     *
     * @param text the text that contains the events
     * @param events all events; the list is cleared on the way, so that a long history is not in memory twice
     * @throws UnreadableHistoryException at the first event that breaks a rule of {@link History}
     */
    public static History assemble(HistoryText text, List<RecordedEvent> events) throws UnreadableHistoryException {
        EventFiles joined = EventFiles.join(text, events);
        return new HistoryAssembler(text, new RecordedProcesses(text, joined.events()), false).assemble(joined);
    }

    /**
     * Builds a history in which a {@code cas} that failed without an error and repeats its input means that the value was a different
     * one. With an error it failed for that reason, which says nothing about the value.
     */
    public static History assembleWithFailedComparisons(HistoryText text, List<RecordedEvent> events)
            throws UnreadableHistoryException {
        EventFiles joined = EventFiles.join(text, events);
        return new HistoryAssembler(text, new RecordedProcesses(text, joined.events()), true).assemble(joined);
    }

    private History assemble(EventFiles recorded) throws UnreadableHistoryException {
        List<RecordedEvent> events = recorded.events();
        keyed = true;
        timed = recorded.hasClock();
        for (RecordedEvent event : events) {
            if ("invoke".equals(event.word("type")) && !processes.isOfNemesis(event)) {
                keyed &= event.mayBeKeyed();
            } else if ("ok".equals(event.word("type"))) {
                keyed &= !event.hasNoKey();
            }
        }
        if (hasCompletionsOnly(events)) {
            completionsOnly = true;
            keyed = false;
            history = History.untimed();
        }
        if (!timed) {
            history.setWithoutClock();
        }
        history.setReading(recorded.reading());
        history.setOrigin(recorded.origin());
        if (!events.isEmpty()) {
            history.setProvenance(provenanceOf(events.get(0)));
            Measurement measured = MeasurementField.read(events.get(0).get(MeasurementField.NAME));
            history.setMeasurement(() -> measured);
        }
        RecordedEvent none = new RecordedEvent(0);
        for (int i = 0; i < events.size(); i++) {
            append(events.get(i));
            events.set(i, none);
            now += timed ? 0 : 1;
        }
        return history;
    }

    /** Returns whether these are transactions without invocations, as Elle accepts them. */
    private boolean hasCompletionsOnly(List<RecordedEvent> events) {
        return !events.stream().allMatch(processes::isOfNemesis)
                && events.stream()
                        .filter(event -> !processes.isOfNemesis(event))
                        .allMatch(event -> !"invoke".equals(event.word("type"))
                                && TransactionFormat.isTransaction(event.get("value")));
    }

    private void append(RecordedEvent event) throws UnreadableHistoryException {
        String type = requiredWord(event, "type");
        if (!TYPES.contains(type)) {
            throw text.error(event.placeOf("type"), ":" + type + " is not one of :invoke, :ok, :fail and :info");
        }
        if (text.isForLatencies() && timed && event.get("time") == null && !processes.isOfNemesis(event)) {
            throw text.error(event.place(), "this event has no timestamp: add it, or remove the operation");
        }
        now = !timed || event.get("time") == null ? now : Math.max(now, time(event, "time"));
        try {
            if (processes.isOfNemesis(event)) {
                appendFault(event);
            } else if (type.equals("invoke")) {
                appendInvocation(event);
            } else {
                if (completionsOnly) {
                    appendInvocation(event);
                }
                appendCompletion(event, type);
            }
        } catch (IllegalArgumentException refused) {
            throw text.error(event.place(), String.valueOf(refused.getMessage()));
        }
    }

    private void appendFault(RecordedEvent event) throws UnreadableHistoryException {
        Object what = event.get("value");
        history.fault(name(event), what instanceof String words ? words : EdnWriter.text(what), now);
    }

    private String name(RecordedEvent event) throws UnreadableHistoryException {
        return operationNames.computeIfAbsent(requiredWord(event, "f"), HistoryAssembler::name);
    }

    /** Replaces characters that {@link History} does not allow in names, such as that of {@code :kill!} in Jepsen. */
    private static String name(String f) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < f.length(); i++) {
            char c = Character.toLowerCase(f.charAt(i));
            name.append((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ? c : '-');
        }
        return name.toString();
    }

    private void appendInvocation(RecordedEvent event) throws UnreadableHistoryException {
        String f = f(event);
        boolean alone = event.get("process") == null;
        int process = alone ? processes.another() : processes.live(processes.number(event));
        String client = clientNames.computeIfAbsent(
                event.get("client") instanceof String name ? name : nameOf(event, process), ControlCharacters::escape);
        long intendedAt = event.has("intended") ? Math.min(now, time(event, "intended")) : now;
        int index = history.invoke(process, client, f, key(event), input(event, f), intendedAt, now);
        if (event.get(JepsenEvent.ZONE) instanceof String zone) {
            history.setZone(client, ControlCharacters.escape(zone));
        }
        mark(event, index);
        if (alone) {
            openAlone.add(index);
        } else {
            openOfProcess.put(processes.number(event), index);
        }
    }

    private void mark(RecordedEvent event, int index) {
        if (event.get("place") instanceof Long place && place >= 0) {
            history.tookEffect(index, place);
        }
        if (Boolean.TRUE.equals(event.get(JepsenEvent.FINAL))) {
            history.markFinal(index);
        }
    }

    private String nameOf(RecordedEvent event, int process) throws UnreadableHistoryException {
        return event.get("process") == null ? History.nameless(process) : processes.client(event);
    }

    private String f(RecordedEvent event) throws UnreadableHistoryException {
        if (TransactionFormat.isTransaction(event.payload(keyed))) {
            return TRANSACTION;
        }
        return text.isForLatencies() && event.get("f") == null ? "request" : name(event);
    }

    private @Nullable Object key(RecordedEvent event) {
        if (event.has("key")) {
            return event.get("key");
        }
        return keyed ? event.key() : null;
    }

    private @Nullable Object input(RecordedEvent event, String f) {
        Object value = event.payload(keyed);
        if (f.equals(TRANSACTION)) {
            value = TransactionFormat.shortened(value);
            return completionsOnly && value instanceof List<?> answer ? TransactionFormat.request(answer) : value;
        }
        if (HazelcastLocks.isOf(f)) {
            return HazelcastLocks.input(value);
        }
        return f.equals(EdnWriter.COMPARE_AND_SET) && value instanceof List<?> pair && pair.size() == 2
                ? new CompareAndSet(pair.get(0), pair.get(1))
                : value;
    }

    private void appendCompletion(RecordedEvent event, String type) throws UnreadableHistoryException {
        int process = event.get("process") == null ? ALONE : processes.number(event);
        int index = open(event, process);
        Operation operation = history.get(index);
        boolean named = event.word("f") != null && !operation.f().equals(TRANSACTION);
        if (named && !name(event).equals(operation.f())) {
            throw text.error(event.placeOf("f"), "the open operation of " + who(event) + " is a " + operation.f());
        }
        if (keyed && event.hasKey() && !Objects.equals(event.key(), operation.key())) {
            throw text.error(
                    event.placeOf("value"),
                    "the open operation of " + who(event) + " is on key " + EdnWriter.text(operation.key()));
        }
        mark(event, index);
        switch (type) {
            case "ok" -> history.ok(index, answer(event, operation), now);
            case "fail" -> {
                if (sawAnotherValue(event, operation)) {
                    history.ok(index, false, now);
                } else {
                    history.fail(index, error(event), now);
                }
            }
            default -> appendUnknown(event, index, process);
        }
    }

    private void appendUnknown(RecordedEvent event, int index, int process) {
        if (!error(event).equals(JepsenEvent.OPEN_AT_THE_END)) {
            history.info(index, error(event), now);
            if (process != ALONE) {
                processes.retire(process);
                history.continueSession(processes.live(process), process);
            }
        }
    }

    /** Removes and returns the open operation that this event completes. */
    private int open(RecordedEvent event, int process) throws UnreadableHistoryException {
        if (process == ALONE) {
            return openAlone(event);
        }
        Integer index = openOfProcess.remove(process);
        if (index == null) {
            throw text.error(event.place(), who(event) + " has no operation open");
        }
        return index;
    }

    private int openAlone(RecordedEvent event) throws UnreadableHistoryException {
        String f = f(event);
        Object value = input(event, f);
        List<Integer> open = openAlone.stream()
                .filter(index -> history.get(index).f().equals(f)
                        && Objects.equals(history.get(index).key(), key(event)))
                .toList();
        List<Integer> repeated = open.stream()
                .filter(index -> Objects.equals(history.get(index).input(), value))
                .toList();
        List<Integer> candidates = repeated.isEmpty() ? open : repeated;
        if (candidates.size() > 1) {
            throw text.error(
                    event.place(),
                    candidates.size() + " " + f
                            + " operations are open, and the event has no :process to identify which one it"
                            + " completes");
        }
        if (candidates.isEmpty()) {
            throw text.error(event.place(), "no " + f + " is open, and the event has no :process");
        }
        openAlone.remove(candidates.get(0));
        return candidates.get(0);
    }

    private boolean sawAnotherValue(RecordedEvent event, Operation operation) {
        return operation.input() instanceof CompareAndSet change
                && (error(event).equals(JepsenEvent.ANOTHER_VALUE)
                        || (failedComparisonsAreAnswers
                                && event.get("error") == null
                                && change.equals(input(event, operation.f()))));
    }

    private @Nullable Object answer(RecordedEvent event, Operation operation) throws UnreadableHistoryException {
        boolean isApart = event.has(JepsenEvent.ANSWER);
        Object value = isApart ? event.get(JepsenEvent.ANSWER) : event.payload(keyed);
        if (operation.input() instanceof CompareAndSet) {
            if (value == null || value instanceof Boolean || value instanceof List) {
                return !Boolean.FALSE.equals(value);
            }
            throw text.error(
                    event.placeOf(isApart ? JepsenEvent.ANSWER : "value"),
                    "a cas must return true or false, not " + EdnWriter.text(value));
        }
        if (isApart) {
            return value;
        }
        if (operation.f().equals(TRANSACTION)) {
            value = TransactionFormat.shortened(value);
        } else if (HazelcastLocks.isOf(operation.f())) {
            value = HazelcastLocks.answer(value);
        }
        return answer(operation.f(), operation.input(), value);
    }

    /** Returns the answer in a recorded value; null if the value only repeats the input. */
    static @Nullable Object answer(String f, @Nullable Object input, @Nullable Object value) {
        return Objects.equals(value, input) && !ANSWERED.contains(f) ? null : value;
    }

    private static String error(RecordedEvent event) {
        Object error = event.get("error");
        return error == null ? History.NO_REASON : EdnWriter.plainText(error);
    }

    private String requiredWord(RecordedEvent event, String name) throws UnreadableHistoryException {
        String word = event.word(name);
        if (word != null) {
            return word;
        }
        throw event.has(name)
                ? text.error(event.placeOf(name), ":" + name + " is not a keyword")
                : text.error(
                        event.place(),
                        "the event has no :" + name
                                + (name.equals("type") ? ", such as :invoke or :ok, nor a start and an end" : ""));
    }

    private long time(RecordedEvent event, String name) throws UnreadableHistoryException {
        Object time = event.get(name);
        if (time instanceof Long whole) {
            return Math.max(0, whole);
        }
        if (time instanceof BigDecimal part && part.precision() - part.scale() <= MAX_DIGITS) {
            return Math.max(0, part.longValue());
        }
        throw text.error(event.placeOf(name), ":" + name + " is not a number of nanoseconds");
    }

    private static String who(RecordedEvent event) {
        return "process " + EdnWriter.text(event.get("process"));
    }

    /** Returns the provenance in the first event of a recorded history; null if it has none. */
    private static @Nullable Provenance provenanceOf(RecordedEvent first) {
        if (!(first.get(JepsenEvent.WORKLOAD) instanceof String workload)) {
            return null;
        }
        Map<String, String> options = new LinkedHashMap<>();
        if (first.get(JepsenEvent.OPTIONS) instanceof Map<?, ?> chosen) {
            chosen.forEach((name, value) -> options.put(String.valueOf(name), String.valueOf(value)));
        }
        List<String> checks = first.get(JepsenEvent.CHECKS) instanceof List<?> names
                ? names.stream().map(String::valueOf).toList()
                : List.of();
        return new Provenance(workload, options, checks);
    }
}
