package dev.orrery.scenarios.source;

import dev.orrery.reports.input.NotTextException;
import dev.orrery.reports.input.TextDecoder;
import dev.orrery.reports.input.TextStream;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.log.LogDetector;
import dev.orrery.scenarios.history.HistoryFile;
import dev.orrery.scenarios.history.format.HistoryFormat;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The files of a history: one file, a file per client, a run directory, a store, or standard input. */
public final class HistorySource {

    /** The number of bytes from which the format is detected. Jepsen's log may have many other lines before its first event. */
    private static final int SAMPLE_BYTES = 1 << 22;

    /** A text is in memory twice while it is decoded, so it may take at most this fraction of the heap. */
    private static final int HEAP_DIVISOR = 3;

    private static final String NO_LATENCIES = "no column has a known name for a latency; ";
    private static final String IF_LOG = ". If this is a request log, ";

    private final List<String> words;
    private final @Nullable String format;
    private HistorySize size = HistorySize.UNKNOWN;
    private @Nullable InputStream piped;
    private boolean mayBeLog;
    private String advice = "";
    private boolean lacksLatencies;
    private UnaryOperator<HistoryText> purpose = UnaryOperator.identity();
    private long fileBytes;

    /**
     * Creates a source that has not been read.
     *
     * @param format the name of the format; null to detect it
     */
    public HistorySource(List<String> words, @Nullable String format) {
        this.words = List.copyOf(words);
        this.format = format;
    }

    /** Returns whether a directory is a test or a store of Jepsen or Maelstrom, rather than a run or a directory of runs. */
    public static boolean isStore(Path directory) {
        Path test = latest(directory);
        return Files.exists(test.resolve(RunFolder.HISTORY)) && Files.notExists(test.resolve(RunFolder.RESULT));
    }

    /** Returns the size of the history, as far as it is known before it was read. */
    public HistorySize size() {
        return size;
    }

    /** Returns the first argument as it was typed. */
    public String word() {
        return words.get(0);
    }

    /** Returns the number of files. */
    public int count() {
        return words.size();
    }

    /** Returns the name of the history in the output. */
    public String name() {
        return words.stream().map(ScenarioSource::name).collect(Collectors.joining(", "));
    }

    /**
     * Reads the history.
     *
     * @throws UsageException if it does not exist, or the format is unknown
     * @throws FolderException if the file cannot be read
     * @throws UnreadableFileException if the text is not a history
     */
    public HistoryFile read() throws FolderException, UnreadableFileException {
        Optional<HistoryFormat> named = namedFormat();
        HistoryText text = text();
        try {
            return HistoryFile.read(purpose.apply(text), named).orElseThrow(() -> unrecognized(text));
        } catch (UnreadableHistoryException wrong) {
            throw explained(wrong, text);
        }
    }

    /**
     * Reads the history as {@link #read()} does, but {@linkplain HistoryText#forLatencies for its latencies}.
     *
     * @param first the content of the first file if it is already open
     */
    public HistoryFile readLatencies(String timeUnit, @Nullable InputStream first)
            throws FolderException, UnreadableFileException {
        piped = first;
        mayBeLog = true;
        purpose = text -> text.forLatencies(timeUnit);
        return read();
    }

    private Optional<HistoryFormat> namedFormat() {
        return Optional.ofNullable(format).map(this::format);
    }

    private UnreadableFileException unrecognized(HistoryText text) {
        String formats = String.join(", ", HistoryFormat.names());
        String problem;
        if (lacksLatencies) {
            problem = NO_LATENCIES + advice;
        } else if (mayBeLog) {
            problem = "unrecognized format" + IF_LOG + advice + ". The formats of histories are " + formats;
        } else {
            problem = "unrecognized format; the supported formats are " + formats
                    + (name().contains(".csv")
                            ? ". A CSV file must start with its header, so remove any lines above it"
                            : "");
        }
        return new UnreadableFileException(name(), text.text(), 1, 1, problem);
    }

    private UnreadableFileException explained(UnreadableHistoryException wrong, HistoryText text) {
        HistoryText.File file = text.files().get(wrong.file());
        String content = text.text().substring(file.begin());
        String problem;
        if (!mayBeLog || text.text().contains("invoke")) {
            problem = wrong.what();
        } else if (lacksLatencies
                // A table whose first row is an operation is a history with a mistake.
                && wrong.line() <= 2
                && HistoryFormat.of(content).equals(Optional.of(HistoryFormat.EVENTS_CSV))) {
            return new UnreadableFileException(file.name(), content, 1, 1, NO_LATENCIES + advice);
        } else {
            problem = "found no requests with a time and a duration" + IF_LOG + advice + ". If it is a history, "
                    + wrong.what();
        }
        return new UnreadableFileException(file.name(), content, wrong.line(), wrong.column(), problem);
    }

    /** Returns whether the argument is a file with a history, not a run or a scenario. */
    public boolean isHistory() throws FolderException {
        try {
            return Files.isRegularFile(Path.of(word()))
                    && HistoryFile.read(text(), Optional.empty())
                            .filter(file -> file.history().size() > 0)
                            .isPresent();
        } catch (UnreadableHistoryException | UnreadableFileException | InvalidPathException other) {
            return false;
        }
    }

    private HistoryFormat format(String name) {
        return HistoryFormat.named(name)
                .orElseThrow(
                        () -> new UsageException(UnknownWord.message("unknown format", name, HistoryFormat.names())));
    }

    /** Reads all files; each begins on a line of its own. */
    private HistoryText text() throws FolderException, UnreadableFileException {
        StringBuilder all = new StringBuilder();
        List<HistoryText.File> files = new ArrayList<>();
        for (String word : words) {
            files.add(new HistoryText.File(ScenarioSource.name(word), all.length()));
            String text = text(word);
            if (words.size() == 1) {
                return new HistoryText(text, files);
            }
            all.append(text).append('\n');
        }
        return new HistoryText(all.toString(), files);
    }

    /** Reads a file; only its start if that has no known format. */
    private String text(String word) throws FolderException, UnreadableFileException {
        Path path = Path.of(word);
        String name = ScenarioSource.name(word);
        try (InputStream in = open(word, path)) {
            TextStream stream = TextStream.open(in);
            advice = mayBeLog ? LogDetector.advice(stream) : "";
            lacksLatencies = mayBeLog && format == null && LogDetector.lacksLatencies(stream);
            byte[] sample = stream.content().readNBytes(SAMPLE_BYTES);
            if (HistoryFile.isJepsenStore(sample)) {
                throw new UnreadableFileException(
                        name,
                        "",
                        1,
                        1,
                        "this is a binary Jepsen test store; check the " + RunFolder.HISTORY
                                + " in the same directory");
            }
            if (sample.length < SAMPLE_BYTES) {
                return TextDecoder.decode(sample);
            }
            String start = TextDecoder.decodeLeniently(sample);
            // Among several files, the start of one would be read as if it were the whole file.
            if (format != null || words.size() > 1 || HistoryFormat.of(start).isPresent()) {
                return TextDecoder.decode(whole(sample, start, stream));
            }
            String notText = stream.whyNotText();
            if (notText != null) {
                throw new UnreadableFileException(name, "", 1, 1, notText);
            }
            return start;
        } catch (NotTextException invalid) {
            throw new UnreadableFileException(name, "", invalid.line(), invalid.column(), invalid.problem());
        } catch (IOException failed) {
            throw FolderException.of("read", path, failed);
        }
    }

    /** Reads the rest of a file after its sample, unless it does not fit in memory. */
    private byte[] whole(byte[] sample, String start, TextStream stream) throws IOException, UnreadableFileException {
        size = HistorySize.of(stream.head(), fileBytes);
        long heap = Runtime.getRuntime().maxMemory();
        int limit = (int) Math.min(Integer.MAX_VALUE - SAMPLE_BYTES, heap / HEAP_DIVISOR);
        if (!size.exceeds(heap)) {
            InputStream all = new SequenceInputStream(new ByteArrayInputStream(sample), stream.content());
            byte[] bytes = all.readNBytes(limit);
            size = HistorySize.of(stream.head(), bytes.length);
            if (bytes.length < limit && !size.exceeds(heap)) {
                return bytes;
            }
        }
        if (words.size() == 1) {
            checkFirstLines(start.substring(0, start.lastIndexOf('\n') + 1));
        }
        throw new UsageException(size.tooLargeFor(heap));
    }

    /** Rejects a file that more memory would not make readable. */
    private void checkFirstLines(String lines) throws UnreadableFileException {
        HistoryText text = new HistoryText(lines, List.of(new HistoryText.File(name(), 0)));
        try {
            HistoryFile.read(purpose.apply(text), namedFormat());
        } catch (UnreadableHistoryException wrong) {
            // The cut itself causes errors: near the end, and at the bracket around all events.
            boolean isAtBracket = lines.lines()
                    .skip(wrong.line() - 1L)
                    .limit(1)
                    .flatMapToInt(
                            line -> line.codePoints().skip(wrong.column() - 1L).limit(1))
                    .anyMatch(character -> character == '[' || character == '(');
            if (!isAtBracket && wrong.line() < lines.lines().count() / 2) {
                throw explained(wrong, text);
            }
        }
    }

    /** Returns the folder of the latest test in a store of Maelstrom or Jepsen; any other folder itself. */
    private static Path latest(Path folder) {
        Path latest = folder.resolve("latest");
        return Files.notExists(folder.resolve(RunFolder.HISTORY)) && Files.isDirectory(latest) ? latest : folder;
    }

    private InputStream open(String word, Path path) throws IOException {
        if (piped != null && word.equals(word())) {
            return piped;
        }
        if (word.equals(ScenarioSource.STANDARD_INPUT)) {
            return System.in;
        }
        Path file = Files.isDirectory(path) ? latest(path).resolve(RunFolder.HISTORY) : path;
        if (!Files.exists(file)) {
            throw new UsageException(
                    file.equals(path)
                            ? "the file " + path + " does not exist"
                            : path + " is not a run directory: it has no " + RunFolder.HISTORY);
        }

        fileBytes = Files.size(file);
        return Files.newInputStream(file);
    }
}
