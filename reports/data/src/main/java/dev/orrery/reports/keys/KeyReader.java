package dev.orrery.reports.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.CorruptInputException;
import dev.orrery.reports.input.Delimiter;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.Sample;
import dev.orrery.reports.input.TextDecoder;
import dev.orrery.reports.input.TextStream;
import dev.orrery.reports.keys.KeySource.Entry;
import dev.orrery.reports.log.LogDetector;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stream of the keys in a file. The caller closes the file. */
public final class KeyReader {
    /** The maximum length of a key with its row, in bytes. */
    public static final int MAX_LINE_BYTES = 1 << 16;

    private static final Pattern JSON = Pattern.compile("\\s*+(?:\\[\\s*+[\"{]|\\[\\s*+$|\\{?\\s*+\"[^\"]*+\"\\s*+:)");

    private final KeySource source;
    private final List<String> steps;
    private final Anomalies anomalies = new Anomalies();
    private UnaryOperator<String> mapping = UnaryOperator.identity();
    private @Nullable String skipped;
    private Entry entry = new Entry("", 0, 0);

    private KeyReader(KeySource source, List<String> steps) {
        this.source = source;
        this.steps = steps;
    }

    private KeyReader(TextStream input, KeySource source) {
        this(source, input.steps());

        String text = new String(input.head().getBytes(ISO_8859_1), UTF_8);
        int invalid = text.indexOf('\uFFFD');
        // The head may end in the middle of a character.
        if (invalid >= 0 && invalid < text.length() - 1) {
            anomalies.add("the file is not valid UTF-8; keys are hashed as raw bytes");
        }
    }

    /**
     * Detects the format of a file, and prepares to read its keys.
     *
     * @throws InvalidLineException if the file is not text, lacks a field, or can be read in more than one way
     */
    public static KeyReader open(InputStream file, KeyFields fields) throws IOException {
        return open(decode(file), fields);
    }

    /** Prepares to read the keys of a file that is already decoded. */
    public static KeyReader open(TextStream input, KeyFields fields) throws IOException {
        if (!fields.isByPosition() && LogDetector.isTextOrJsonLog(input, LogOptions.DETECT)) {
            return new KeyReader(input, LogKeys.of(RequestReader.open(input, LogOptions.DETECT), fields));
        }
        // Unlike a log, a list has no syntax that would reveal a damaged line.
        if (input.head().indexOf(0) >= 0 && !KeyFields.LINE.equals(fields.key())) {
            throw new InvalidLineException(1, TextDecoder.HAS_NUL);
        }

        return new KeyReader(input, format(input, fields));
    }

    /**
     * Prepares to read a key from each request of a log.
     *
     * @param keyName the name of the key in messages
     * @param key the key with one character per byte. Null skips the request, and an empty key skips it with a warning
     */
    public static KeyReader of(
            RequestReader log, KeyFields fields, String keyName, Function<LoggedRequest, @Nullable String> key)
            throws InvalidLineException {
        return new KeyReader(new LogKeys(log, fields, keyName, key), log.steps());
    }

    /**
     * Prepares to read each line as a key, byte for byte, including empty lines. A carriage return ends a line only if
     * the whole file uses that convention. If the file looks like something else than a list, there is a warning.
     *
     * @param fix the advice at the end of that warning
     */
    public static KeyReader wholeLines(InputStream file, String fix) throws IOException {
        TextStream input = decode(file);
        String head = input.head();
        if (head.indexOf(0) >= 0) {
            throw new InvalidLineException(1, TextDecoder.HAS_NUL + ". To keep NUL bytes in keys, add --field line");
        }
        boolean anyEnding = head.contains("\r") && !head.replace("\r\n", "").contains("\n");
        KeyReader reader = new KeyReader(input, new PlainList(input, anyEnding, /* keepsEmptyLines= */ true));
        String other = otherThanList(input);
        if (other != null) {
            reader.anomalies.add("this looks like " + other + ", but each whole line was read as a key; " + fix);
        }
        return reader;
    }

    private static TextStream decode(InputStream file) throws IOException {
        try {
            return TextStream.open(file);
        } catch (CorruptInputException broken) {
            throw new InvalidLineException(1, String.valueOf(broken.getMessage()));
        }
    }

    /** Returns what the file looks like, such as {@code a table}, or null if it looks like a plain list. */
    private static @Nullable String otherThanList(TextStream input) throws IOException {
        Sample sample = Sample.of(input.head());
        List<String> content = sample.content();
        if (isJson(sample)) {
            return "JSON";
        } else if (LogDetector.isTextOrJsonLog(input, LogOptions.DETECT)) {
            return "an access log";
        } else if (Delimiter.detect(sample) != null) {
            return content.size() == 1 ? "a list on one line" : "a table or a log";
        }
        boolean quoted = sample.mostly(line -> line.startsWith("\"") && line.endsWith("\""));
        // The lines with spaces above a heading are titles.
        boolean hasHeading = content.stream()
                .dropWhile(line -> line.strip().contains(" "))
                .limit(1)
                .anyMatch(KeyTable::isKeyHeading);
        return quoted || (content.size() > 1 && hasHeading) ? "a table" : null;
    }

    private static boolean isJson(Sample sample) {
        return sample.content().stream()
                .limit(2)
                .anyMatch(line -> JSON.matcher(line).lookingAt());
    }

    private static KeySource format(TextStream input, KeyFields fields) throws IOException {
        Sample sample = Sample.of(input.head());
        boolean hasColumns = fields.key() != null || fields.namesNumberColumns();
        if (KeyFields.LINE.equals(fields.key())
                || sample.content().isEmpty()
                || sample.content().get(0).length() > MAX_LINE_BYTES
                || (!hasColumns && otherThanList(input) == null)) {
            return new PlainList(input, /* anyEnding= */ true, /* keepsEmptyLines= */ false);
        }
        if (isJson(sample)) {
            throw new InvalidLineException(
                    1,
                    "this looks like JSON, but not like a request log; extract one key per line, for example with jq -r .url");
        }

        Delimiter delimiter = Delimiter.detect(sample);
        if (delimiter != null && !hasColumns && sample.content().size() == 1) {
            throw InvalidLineException.needingField(1, "this looks like a list on one line; write one key per line");
        }
        return new KeyTable(input, sample, delimiter == null ? Delimiter.COMMA : delimiter, fields);
    }

    /** Makes this reader replace each key by a value with a name. If the value is empty, the line is skipped with a warning. */
    public KeyReader mapped(String name, UnaryOperator<String> value) {
        mapping = value;
        skipped = "skipped %s without a " + name;
        return this;
    }

    /** Advances to the next key, and returns whether there is one. */
    public boolean next() throws IOException {
        for (Entry next = source.next(anomalies); next != null; next = source.next(anomalies)) {
            entry = new Entry(mapping.apply(next.key()), next.requests(), next.bytes());
            if (skipped == null || !entry.key().isEmpty()) {
                return true;
            }
            anomalies.omit(skipped, line(), entry.requests());
        }
        return false;
    }

    /** Returns the current key. */
    public byte[] key() {
        return entry.key().getBytes(ISO_8859_1);
    }

    Entry entry() {
        return entry;
    }

    boolean hasBytes() {
        return source.hasBytes();
    }

    /** Returns the number of the current line, from 1. */
    public long line() {
        return source.line();
    }

    /** Returns whether the file is a list that needed no decoding, so that there is nothing to report. */
    public boolean isPlainList() {
        return steps.isEmpty() && source instanceof PlainList;
    }

    /** Returns what was detected, such as {@code access log, key: url (gzip)}. */
    public String description() {
        return source.description() + (steps.isEmpty() ? "" : " (" + String.join(", ", steps) + ")");
    }

    List<String> doubts(long kept) {
        return Stream.concat(anomalies.doubts(kept).stream(), source.doubts(kept).stream())
                .toList();
    }

    /** Returns the warnings about the lines that have been read. */
    public List<String> warnings() {
        return Stream.concat(anomalies.warnings().stream(), source.warnings().stream())
                .toList();
    }
}
