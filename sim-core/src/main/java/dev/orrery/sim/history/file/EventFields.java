package dev.orrery.sim.history.file;

import dev.orrery.sim.history.Keyword;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives the fields of the events in one file the names that {@link HistoryAssembler} reads. {@link FieldRole} has the names that recorders
 * use; one counts if its values fit. A record of a whole operation, with a start and an end, becomes two events.
 */
final class EventFields {
    /** By word of a recorder: the type in Jepsen. */
    private static final Map<String, Keyword> TYPES = types();

    /** The fields that {@link HistoryAssembler} reads under no other name. */
    private static final List<String> OTHERS = List.of(
            "index",
            "intended",
            "client",
            "zone",
            "error",
            "place",
            "final?",
            "answer",
            "workload",
            MeasurementField.NAME,
            "options",
            "checks",
            "debug");

    private static final Keyword INVOKE = new Keyword("invoke");
    private static final Keyword OK = new Keyword("ok");
    private static final Keyword INFO = new Keyword("info");

    private final HistoryText text;
    private final List<RecordedEvent> events;
    private final Set<String> names = new LinkedHashSet<>();

    /** The names of the fields with each meaning. An event has the first one that it contains. */
    private final Map<FieldRole, List<String>> chosen = new EnumMap<>(FieldRole.class);

    private boolean hasOtherTypes;
    private RecordedEvent latest = new RecordedEvent(0);

    private EventFields(HistoryText text, List<RecordedEvent> events) {
        this.text = text;
        this.events = events;
        RecordedEvent last = latest;
        for (RecordedEvent event : events) {
            if (!event.sharesNames(last)) {
                names.addAll(event.names());
            }
            last = event;
        }
    }

    /**
     * The events of one file.
     *
     * @param events the events, with the names of {@link HistoryAssembler}
     * @param names the names of the fields in the text, by meaning
     * @param ignored the names of all other fields
     */
    record Named(List<RecordedEvent> events, Map<FieldRole, List<String>> names, List<String> ignored) {
        /** Returns the names of the fields with this meaning, separated by {@code or}; empty if there are none. */
        String of(FieldRole role) {
            return String.join(" or ", names.getOrDefault(role, List.of()));
        }
    }

    /** Renames the fields of all events in one file. */
    static Named rename(HistoryText text, List<RecordedEvent> events) throws UnreadableHistoryException {
        EventFields fields = new EventFields(text, events);
        fields.choose();
        fields.requireOneName(FieldRole.PROCESS);
        fields.requireOneName(FieldRole.TIME);
        List<RecordedEvent> renamed = fields.isPlain() ? events : fields.renamed();
        if (fields.chosen.containsKey(FieldRole.ID) && !OperationLanes.separate(renamed)) {
            fields.chosen.remove(FieldRole.ID);
        }
        List<String> ignored = fields.names.stream()
                .filter(name -> !fields.isTaken(name) && !OTHERS.contains(name))
                .toList();
        Named named = new Named(renamed, fields.chosen, ignored);
        MissingFields.check(text, events, named);
        return named;
    }

    private void choose() throws UnreadableHistoryException {
        if (!chooseType()) {
            boolean isWhole = choose(FieldRole.START, EventTimes::isTime) && choose(FieldRole.END, EventTimes::isTime);

            if (!isWhole) {
                rejectInvalidInterval();
                chosen.remove(FieldRole.START);
            }
            if (!isWhole && !chosen.containsKey(FieldRole.TYPE) && names.contains(FieldRole.TYPE.field())) {
                chosen.put(FieldRole.TYPE, List.of(FieldRole.TYPE.field()));
            }
        }
        choose(FieldRole.PROCESS, EventFields::isScalar);
        choose(FieldRole.OPERATION, value -> value instanceof Keyword || value instanceof String);
        if (!chosen.containsKey(FieldRole.START)) {
            choose(FieldRole.TIME, EventTimes::isTime);
        }
        choose(FieldRole.KEY, value -> true);
        choose(FieldRole.INPUT, value -> true);
        choose(FieldRole.OUTPUT, value -> true);
        if (hasOtherTypes || chosen.containsKey(FieldRole.START)) {
            choose(FieldRole.SUCCESS, Boolean.class::isInstance);
        }
        choose(FieldRole.ID, EventFields::isScalar);
    }

    /** Reports the first invalid time if the records have a start and an end, but one of the two is never a time. */
    private void rejectInvalidInterval() throws UnreadableHistoryException {
        List<String> starts = chosen.getOrDefault(FieldRole.START, FieldRole.START.among(names));
        List<String> ends = FieldRole.END.among(names);
        // Transactions and invocations need no times.
        if (starts.isEmpty()
                || ends.isEmpty()
                || events.stream().anyMatch(event -> "invoke".equals(event.word("type")) || hasTransaction(event))) {
            return;
        }
        for (RecordedEvent event : events) {
            for (String name : List.of(starts.get(0), ends.get(0))) {
                Object value = event.get(name);
                if (value != null && !EventTimes.isTime(value)) {
                    throw text.error(event.placeOf(name), EventTimes.notATime(value));
                }
            }
        }
    }

    private static boolean hasTransaction(RecordedEvent event) {
        return event.names().stream().anyMatch(name -> TransactionFormat.isTransaction(event.get(name)));
    }

    /** Chooses the field with this meaning, or all of them for a value; returns whether there is one. */
    private boolean choose(FieldRole role, Predicate<Object> fits) {
        List<String> fields = new ArrayList<>();
        for (String name : role.among(names)) {
            // Answers may all be null, if nothing was found.
            boolean isUsual = name.equals(role.field()) || role == FieldRole.OUTPUT;
            if (!isTaken(name) && (isUsual || hasMeaning(name, fits))) {
                fields.add(name);
            }
        }
        if (fields.isEmpty()) {
            return false;
        }
        boolean mayDiffer = role == FieldRole.INPUT || role == FieldRole.OUTPUT;
        chosen.put(role, mayDiffer ? fields : fields.subList(0, 1));
        return true;
    }

    /** Returns whether some value of a field fits. A value that does not is reported later. */
    private boolean hasMeaning(String name, Predicate<Object> fits) {
        return events.stream().map(event -> event.get(name)).anyMatch(value -> value != null && fits.test(value));
    }

    private boolean isTaken(String name) {
        return chosen.values().stream().anyMatch(fields -> fields.contains(name));
    }

    /** Chooses the first field whose values are all types, and returns whether it has invocations. */
    private boolean chooseType() {
        for (String name : FieldRole.TYPE.among(names)) {
            Map<Object, Keyword> types = typesIn(name);
            if (!types.isEmpty()) {
                chosen.put(FieldRole.TYPE, List.of(name));
                hasOtherTypes = types.entrySet().stream()
                        .anyMatch(type -> !type.getValue().name().equals(RecordedEvent.wordOf(type.getKey())));
                return types.containsValue(INVOKE);
            }
        }
        return false;
    }

    /** Returns the type for each value of a field; empty if some value is not a type. */
    private Map<Object, Keyword> typesIn(String name) {
        Map<Object, Keyword> types = new LinkedHashMap<>();
        for (RecordedEvent event : events) {
            Object value = event.get(name);
            if (value != null && types.computeIfAbsent(value, EventFields::type) == null) {
                return new LinkedHashMap<>();
            }
        }
        return types;
    }

    private String field(FieldRole role) {
        return chosen.getOrDefault(role, List.of(role.field())).get(0);
    }

    /** Returns whether all fields have their usual names already. */
    private boolean isPlain() {
        return !hasOtherTypes
                && !chosen.containsKey(FieldRole.START)
                && chosen.entrySet().stream()
                        .allMatch(field ->
                                field.getValue().equals(List.of(field.getKey().field())));
    }

    private List<RecordedEvent> renamed() {
        List<RecordedEvent> renamed = new ArrayList<>(events.size());
        for (RecordedEvent event : events) {
            if (chosen.containsKey(FieldRole.START)) {
                addWhole(event, renamed);
            } else {
                Object type = get(event, FieldRole.TYPE);
                Keyword known = type == null ? null : type(type);
                renamed.add(event(event, known == null ? type : outcome(event, known), FieldRole.TIME));
            }
        }
        return renamed;
    }

    /** Requires that no event has another field with this meaning than the others. */
    private void requireOneName(FieldRole role) throws UnreadableHistoryException {
        List<String> others =
                role.among(names).stream().filter(name -> !isTaken(name)).toList();
        if (others.isEmpty() || !chosen.containsKey(role)) {
            return;
        }
        for (RecordedEvent event : events) {
            for (String other : event.has(field(role)) ? List.<String>of() : others) {
                if (event.has(other)) {
                    throw text.error(
                            event.placeOf(other),
                            "this event has '" + other + "', but others have '" + field(role)
                                    + "'; use the same name in all events");
                }
            }
        }
    }

    /** Adds the two events of a whole operation; only the first one if it never ended. */
    private void addWhole(RecordedEvent record, List<RecordedEvent> to) {
        to.add(event(record, INVOKE, FieldRole.START));
        Object end = get(record, FieldRole.END);
        if (end != null && !(end instanceof Long number && number < 0)) {
            Object type = get(record, FieldRole.TYPE);
            Keyword known = type == null ? OK : type(type);
            to.add(event(record, outcome(record, known == null ? OK : known), FieldRole.END));
        }
    }

    /** Returns the type of a completion. One with an error, or without success, may have taken effect or not. */
    private Keyword outcome(RecordedEvent event, Keyword type) {
        boolean isJepsen = !hasOtherTypes && !chosen.containsKey(FieldRole.START);
        boolean failed = event.get("error") != null || Boolean.FALSE.equals(get(event, FieldRole.SUCCESS));
        return type.equals(OK) && failed && !isJepsen ? INFO : type;
    }

    private RecordedEvent event(RecordedEvent from, @Nullable Object type, FieldRole time) {
        RecordedEvent event = new RecordedEvent(from.place(), latest);
        if (type != null) {
            event.add("type", type, from.placeOf(field(FieldRole.TYPE)));
        }
        for (FieldRole role : List.of(FieldRole.PROCESS, FieldRole.OPERATION, FieldRole.KEY, FieldRole.ID)) {
            copy(from, role, role.field(), event);
        }
        copy(from, time, FieldRole.TIME.field(), event);
        if (!INVOKE.equals(type) || !hasOnlyAnswer(from)) {
            copy(from, FieldRole.INPUT, FieldRole.INPUT.field(), event);
        }
        Object output = INVOKE.equals(type) ? null : get(from, FieldRole.OUTPUT);
        if (output != null) {
            Object input = event.get(FieldRole.INPUT.field());
            boolean isTransaction = input instanceof List<?> parts && !parts.isEmpty() && parts.get(0) instanceof List;
            if (input == null || TransactionFormat.isTransaction(output)) {
                event.set(FieldRole.INPUT.field(), output);
            } else if (!isTransaction) {
                event.set(JepsenEvent.ANSWER, output);
            }
        } else if (!INVOKE.equals(type)) {
            copy(from, FieldRole.OUTPUT, FieldRole.INPUT.field(), event);
        }
        for (String name : OTHERS) {
            if (from.has(name) && !isTaken(name)) {
                event.add(name, from.get(name), from.placeOf(name));
            }
        }
        latest = event;
        return event;
    }

    /** Returns whether the value of a whole operation is its answer, as for a read. A pair may contain the key of the invocation. */
    private boolean hasOnlyAnswer(RecordedEvent record) {
        Object f = get(record, FieldRole.OPERATION);
        String name = Keyword.nameOf(f);
        return chosen.containsKey(FieldRole.START)
                && !chosen.containsKey(FieldRole.OUTPUT)
                && MissingFields.WITH_ANSWER.contains(name.toLowerCase(Locale.ROOT))
                && !(get(record, FieldRole.INPUT) instanceof List<?> pair && pair.size() == 2);
    }

    private void copy(RecordedEvent from, FieldRole role, String name, RecordedEvent to) {
        for (String field : chosen.getOrDefault(role, List.of())) {
            if (from.has(field)) {
                to.add(name, from.get(field), from.placeOf(field));
                return;
            }
        }
    }

    private @Nullable Object get(RecordedEvent event, FieldRole role) {
        for (String field : chosen.getOrDefault(role, List.of())) {
            if (event.get(field) != null) {
                return event.get(field);
            }
        }
        return null;
    }

    private static boolean isScalar(Object value) {
        return value instanceof String || value instanceof Keyword || value instanceof Number;
    }

    /** Returns the type in Jepsen that a recorder's word stands for; null if it is unknown. */
    static @Nullable Keyword type(Object value) {
        String word = value instanceof Keyword keyword ? keyword.name() : value instanceof String text ? text : "";
        Keyword type = TYPES.get(word);
        return type != null
                ? type
                : TYPES.get(word.substring(word.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT));
    }

    private static Map<String, Keyword> types() {
        Map<String, Keyword> types = new LinkedHashMap<>();
        for (String words : List.of(
                "invoke invocation call start begin request",
                "ok return complete completed finish end response success succeeded",
                "fail failed failure",
                "info unknown timeout open")) {
            List<String> all = List.of(words.split(" ", -1));
            all.forEach(word -> types.put(word, new Keyword(all.get(0))));
        }
        return Collections.unmodifiableMap(types);
    }
}
