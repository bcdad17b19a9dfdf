package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.EdnWriter;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.LogReader;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The file formats of histories. */
@SuppressWarnings("ImmutableEnumChecker") // The readers and writers are functions without state.
public enum HistoryFormat {
    /** The format of Jepsen, Knossos, Elle and Maelstrom. */
    JEPSEN_EDN(
            "EDN, one map per event: Jepsen, Knossos, Elle, Maelstrom, test data of Porcupine",
            HistoryFormat::isEdn,
            EdnReader::read,
            EdnWriter::write),
    /** The lines of Jepsen's log. */
    JEPSEN_LOG(
            "text, one line per event: Jepsen's log and history.txt",
            HistoryFormat::isJepsenLog,
            LogReader::read,
            JepsenLogWriter::write),
    /** Operations on a stream of records. */
    STREAM_JSON(
            "JSON, the starts and ends of operations on a stream: s2-verification",
            StreamJson::recognizes,
            StreamJson::read,
            null),
    /** Jepsen's maps as JSON. */
    ELLE_JSON(
            "JSON, one object per event, or per operation with its start and end: elle-cli",
            HistoryFormat::isElleJson,
            ElleJson::read,
            ElleJson::write),
    /** Porcupine's operations, as Go encodes them in JSON. */
    PORCUPINE_JSON(
            "JSON, one object per operation, with the order of calls and returns: Porcupine",
            text -> isJsonObject(text) && PorcupineJson.recognizes(text),
            PorcupineJson::read,
            PorcupineJson::write),
    /** Sessions of transactions, without times. */
    DBCOP_JSON(
            "JSON, an array of sessions of transactions, without times: dbcop",
            DbcopJson::recognizes,
            DbcopJson::read,
            null),
    /** Sessions of transactions as compact text. */
    DBCOP_TEXT(
            "text, one [x:=1 y==2] per transaction, with --- between sessions, without times: dbcop",
            DbcopText::recognizes,
            DbcopText::read,
            null),
    /** Transactions with timestamps of the database. */
    DBCDC_JSON(
            "JSON, an array of transactions with the timestamps of the database: dbcdc-runner",
            TimestampsJson::recognizes,
            TimestampsJson::read,
            null),
    /** Transactions of reads and writes, without times. */
    POLYSI_TEXT(
            "text, one line r(key,value,session,txn) or w(…) per read or write, without times: PolySI, Plume, IsoVista",
            PolysiText::recognizes,
            PolysiText::read,
            PolysiText::write),
    /** Operations on data structures with start and end, for fastlin and fptlin. */
    FASTLIN_TEXT(
            "text, # queue, then one line per operation with its start and end: fastlin, PolyLin, fptlin",
            FastlinReader::recognizes,
            FastlinReader::read,
            (history, out) -> new FastlinWriter(false).write(history, out)),
    /** {@link #FASTLIN_TEXT} with the names of PolyLin. */
    POLYLIN_TEXT(
            "fastlin-text with the names of PolyLin: # pqueue, and a column of results for sets",
            text -> false,
            FastlinReader::read,
            (history, out) -> new FastlinWriter(true).write(history, out)),
    /** Calls and returns of threads. */
    LIMO_TEXT(
            "text, # @object atomic-stack, then one line [thread] call push(3) or [thread] return per event: LiMo",
            LimoText::recognizes,
            LimoText::read,
            null),
    /** A table of events or operations. */
    EVENTS_CSV(
            "CSV, a line with the names of the columns, then one line per event or per operation with its start and end",
            EventsCsv::recognizes,
            EventsCsv::read,
            null);

    /** Reads a history from text. */
    private interface Reader {
        History read(HistoryText text) throws UnreadableHistoryException;
    }

    /** Writes a history as text. */
    private interface Writer {
        void write(History history, Appendable out) throws IOException, UnwritableHistoryException;
    }

    /** The formats whose events may have times. */
    private static final Set<HistoryFormat> WITH_TIMES =
            Collections.unmodifiableSet(EnumSet.of(JEPSEN_EDN, ELLE_JSON, EVENTS_CSV));

    private static final Set<HistoryFormat> WITHOUT_TIMES =
            Collections.unmodifiableSet(EnumSet.of(DBCOP_JSON, DBCOP_TEXT, DBCDC_JSON, POLYSI_TEXT));

    private static final Pattern EDN = Pattern.compile("[\\s,]*(;|#[a-zA-Z_:]|[\\[(]\\s*[\\])]"
            + "|[\\[(]?[\\s,]*(\\d[\\d.]*[\\s,]*:?[\\s,]*)?(#[\\w.:-]+)?\\{\\s*[:}]"
            + "|[\\[(]?[\\s,]*\\[\\s*:?[\\w.-]+[\\s,]+:(invoke|ok|fail|info)[\\s,])");
    private static final Pattern JSON = Pattern.compile("\\s*\\[?\\s*\\{\\s*\"");

    /** The number of lines in which the first event of a log is searched before other formats are tried. */
    private static final int MAX_LINES_BEFORE_EVENT = 1_000;

    private final String description;
    private final Predicate<String> recognizer;
    private final Reader reader;
    private final @Nullable Writer writer;

    HistoryFormat(String description, Predicate<String> recognizer, Reader reader, @Nullable Writer writer) {
        this.description = description;
        this.recognizer = recognizer;
        this.reader = reader;
        this.writer = writer;
    }

    /** Returns the name of this format, in lower case with hyphens. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the form of the text, and the tools that use it. */
    public String description() {
        return description;
    }

    /** Returns the format of a text; empty if the text matches none. */
    public static Optional<HistoryFormat> of(String text) {
        return Arrays.stream(values())
                .filter(format -> format.recognizer.test(text))
                .findFirst()
                .or(() -> text.lines().anyMatch(LogReader::isEvent) ? Optional.of(JEPSEN_LOG) : Optional.empty());
    }

    /** Returns the format with this name, or the first one of this tool: {@code jepsen} is {@code jepsen-edn}. */
    public static Optional<HistoryFormat> named(String name) {
        return Arrays.stream(values())
                .filter(format -> format.text().equals(name) || format.text().startsWith(name + "-"))
                .findFirst();
    }

    /** Returns the names of all formats. */
    public static List<String> names() {
        return Arrays.stream(values()).map(HistoryFormat::text).toList();
    }

    /** Returns the names of the formats in which histories can be written. */
    public static List<String> writable() {
        return Arrays.stream(values())
                .filter(HistoryFormat::isWritable)
                .map(HistoryFormat::text)
                .toList();
    }

    /** Returns whether histories can be written in this format, and not only read. */
    public boolean isWritable() {
        return writer != null;
    }

    /**
     * Returns whether the tools that read this format take the key of an operation for a part of its value, and so
     * give wrong verdicts on histories of several keys.
     */
    public boolean losesKeys() {
        return this == JEPSEN_EDN || this == ELLE_JSON;
    }

    /** Returns whether the format records which operations ended before others began. */
    public boolean hasRealTime() {
        return !WITHOUT_TIMES.contains(this);
    }

    /**
     * Reads a history.
     *
     * @throws UnreadableHistoryException at the first error
     */
    public History read(String text) throws UnreadableHistoryException {
        return read(new HistoryText(text));
    }

    /**
     * Reads a history from one or several files.
     *
     * @throws UnreadableHistoryException at the first error, or if the format has no events with times, by which to join several files
     */
    public History read(HistoryText text) throws UnreadableHistoryException {
        if (text.files().size() > 1 && !WITH_TIMES.contains(this)) {
            throw text.error(0, "only files in the formats " + names(WITH_TIMES) + " can be merged, not " + text());
        }
        return reader.read(text);
    }

    private static String names(Set<HistoryFormat> formats) {
        return formats.stream().map(HistoryFormat::text).collect(Collectors.joining(", "));
    }

    /**
     * Writes a history.
     *
     * @throws UnwritableHistoryException if the format cannot express some part of the history
     * @throws IllegalStateException if the format cannot be written
     */
    public void write(History history, Appendable out) throws IOException, UnwritableHistoryException {
        if (writer == null) {
            throw new IllegalStateException(text() + " cannot be written");
        }
        writer.write(history, out);
    }

    private static boolean isEdn(String text) {
        return text.isBlank() || EDN.matcher(text).lookingAt();
    }

    private static boolean isJepsenLog(String text) {
        return text.lines().limit(MAX_LINES_BEFORE_EVENT).anyMatch(LogReader::isEvent);
    }

    private static boolean isElleJson(String text) {
        return isJsonObject(text)
                && !PorcupineJson.recognizes(text)
                && !DbcopJson.recognizes(text)
                && !TimestampsJson.recognizes(text);
    }

    private static boolean isJsonObject(String text) {
        return JSON.matcher(text).lookingAt();
    }
}
