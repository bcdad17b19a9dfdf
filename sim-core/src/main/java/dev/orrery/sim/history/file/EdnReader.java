package dev.orrery.sim.history.file;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history in EDN: Jepsen's {@code history.edn}, as {@link EdnWriter}, Jepsen, Knossos, Elle and Maelstrom write it, and the
 * recordings of Porcupine, which have a {@code :key}.
 *
 * <p>Each event is a map. The events follow each other, or are the elements of one vector or list. {@link HistoryAssembler} documents
 * the keys of an event; other keys are ignored. A number before a map, possibly followed by a colon, is its {@code :time}. An event may also be a vector {@code
 * [process type f value]}, as Knossos prints operations without their record.
 *
 * <p>A history written by {@link EdnWriter} is restored completely, except that an {@code Integer} becomes a {@code Long}, and a value
 * without an EDN form becomes its text.
 *
 * <p>This project has its own parser because error messages must name the line and column of a value, and the existing EDN parsers for
 * Java cannot: edn-java (us.bpsm, 0.7.1 of May 2020, unchanged since 2022) reports no places, and Clojure's own reader reports lines
 * but not the places of values, and would add Clojure as a dependency.
 */
public final class EdnReader {
    /** The first characters of a vector of events, after its bracket. A single event in vector form begins otherwise. */
    private static final String VECTOR_BEGINS = "{[(#]\0";

    private static final List<String> FIELDS_OF_VECTOR = List.of("process", "type", "f", "value", "index");

    private final EdnParser parser;
    private RecordedEvent latest = new RecordedEvent(0);

    private EdnReader(EdnParser parser) {
        this.parser = parser;
    }

    /**
     * Reads a whole history.
     *
     * @throws UnreadableHistoryException at the first place that is not EDN, or that breaks a rule of {@link History}
     */
    public static History read(String text) throws UnreadableHistoryException {
        return read(new HistoryText(text));
    }

    /**
     * Reads a history from one or several files.
     *
     * @throws UnreadableHistoryException at the first place that is not EDN, or that breaks a rule of {@link History}
     */
    public static History read(HistoryText text) throws UnreadableHistoryException {
        List<RecordedEvent> events = new ArrayList<>();
        for (int file = 0; file < text.files().size(); file++) {
            int begin = text.files().get(file).begin();
            List<RecordedEvent> ofFile = new EdnReader(new EdnParser(text, begin, text.end(file))).events();
            if (text.files().size() == 1) {
                return HistoryAssembler.assemble(text, ofFile);
            }
            events.addAll(ofFile);
        }
        return HistoryAssembler.assemble(text, events);
    }

    /** Reads the first value of a text, such as the map in one line. */
    public static @Nullable Object firstValue(String text) throws UnreadableHistoryException {
        return new EdnParser(new HistoryText(text), 0, text.length()).value();
    }

    private List<RecordedEvent> events() throws UnreadableHistoryException {
        List<RecordedEvent> events = new ArrayList<>();
        int start = parser.place();
        char open = parser.next();
        boolean inVector = parser.goPast('[');
        boolean inList = !inVector && parser.goPast('(');
        if (inVector && VECTOR_BEGINS.indexOf(parser.next()) < 0) {
            events.add(vector(start));
            inVector = false;
        }
        while (!parser.atEnd()) {
            if ((inVector && parser.goPast(']')) || (inList && parser.goPast(')'))) {
                if (!parser.atEnd()) {
                    throw parser.error(
                            parser.place(),
                            "unexpected text after the " + (inVector ? "vector" : "list") + " of events");
                }
                return events;
            }
            int place = parser.place();
            events.add(parser.goPast('[') ? vector(place) : event());
        }
        if (inVector || inList) {
            throw parser.error(start, "'" + open + "' is never closed");
        }
        return events;
    }

    /** Reads an event in vector form, after its opening bracket. */
    private RecordedEvent vector(int start) throws UnreadableHistoryException {
        RecordedEvent event = new RecordedEvent(start, latest);
        for (String field : FIELDS_OF_VECTOR) {
            if (parser.next() != ']') {
                int place = parser.place();
                event.add(field, parser.value(), place);
            }
        }
        if (!parser.goPast(']') || !event.has("f")) {
            throw parser.error(start, "an event must be a map in braces, or a vector [process type f value]");
        }
        latest = event;
        return event;
    }

    private RecordedEvent event() throws UnreadableHistoryException {
        int timePlace = parser.place();
        Object time = Character.isDigit(parser.next()) ? parser.value() : null;
        if (time != null) {
            parser.goPast(':');
        }
        parser.goPastTag();
        int start = parser.place();
        parser.goPastNamespace();
        if (!parser.goPast('{')) {
            throw parser.error(timePlace, "an event must be a map in braces");
        }
        RecordedEvent event = new RecordedEvent(start, latest);
        while (!parser.goPast('}')) {
            if (parser.atEnd()) {
                throw parser.error(start, "'{' is never closed");
            }
            int keyPlace = parser.place();
            if (!(parser.value() instanceof Keyword key)) {
                throw parser.error(keyPlace, "the keys of an event must be keywords, such as :type");
            }
            int place = parser.place();
            if (parser.goPast('}')) {
                throw parser.error(keyPlace, "the key has no value");
            }
            if (!event.add(key.name(), parser.value(), place)) {
                throw parser.error(keyPlace, "the event has " + key + " twice");
            }
        }
        latest = event;
        RecordedEvent plain = event.has("type") ? event : event.withoutNamespace();
        if (time != null) {
            plain.add("time", time, timePlace);
        }
        return plain;
    }
}
