package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.reports.input.TextDecoder;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.language.InputNotes;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.SourceText;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.samples.ArrivalSample;
import dev.orrery.scenarios.samples.KeySample;
import dev.orrery.scenarios.samples.LatencyHistogram;
import dev.orrery.scenarios.samples.MeasurementException;
import dev.orrery.scenarios.samples.PingMatrix;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The data files that one scenario refers to, and the values that were read from them. */
final class InputFiles implements FileForm.Source {
    /** The maximum size of a ping matrix or a histogram file, after decompression. */
    private static final int MAX_MEBIBYTES = 64;

    private final Path directory;
    private final IdentityHashMap<YamlNode, Replacement> replacements = new IdentityHashMap<>();

    private final List<String> omitted = new ArrayList<>();

    /** The key file of which the scenario has only a sample, or null. */
    private @Nullable String sampledKeys;

    private record Replacement(String yaml, String note) {}

    /** Creates the files of a scenario in a directory. */
    InputFiles(Path directory) {
        this.directory = directory;
    }

    PingMatrix pingMatrix(String file, @Nullable LatencyUnit unit, @Nullable String column)
            throws IOException, MeasurementException {
        return PingMatrix.parse(text(file), unit, column);
    }

    LatencyHistogram histogram(String file, @Nullable String tag) throws IOException, MeasurementException {
        return LatencyHistogram.parse(text(file), tag);
    }

    KeySample keys(String file, @Nullable String field) throws IOException, MeasurementException {
        try {
            KeySample sample = KeySample.of(KeyCounts.read(path(file), field));
            sampledKeys = sample.names().size() < sample.distinct() ? file : null;
            return sample;
        } catch (InvalidLineException invalid) {
            throw new MeasurementException(
                    invalid.line(),
                    invalid.getMessage()
                            + (invalid.needsField() ? "; set 'field' to the field that contains the keys" : ""));
        }
    }

    ArrivalSample arrivals(String file, @Nullable String format, @Nullable String field, @Nullable String pool)
            throws IOException, MeasurementException {
        try (InputStream in = Files.newInputStream(path(file))) {
            return ArrivalSample.read(RequestReader.open(in, LogOptions.DETECT.withFormat(format)), field, pool);
        } catch (InvalidLineException invalid) {
            throw new MeasurementException(invalid.line(), inScenarioTerms(String.valueOf(invalid.getMessage())));
        }
    }

    /** Records a part of a file that the run needs but cannot have, with a fix. */
    void omit(String problemAndFix) {
        omitted.add(problemAndFix);
    }

    /** Records the keys that a sample lacks, if a threshold depends on them: it limits the load balance, or the scenario has a cache. */
    void checkSample(Scenario scenario) {
        boolean hasCache = scenario.workload().driver().cacheNanos() > 0
                || !scenario.system()
                        .options()
                        .texts()
                        .getOrDefault("cache-size", "0")
                        .equals("0");
        boolean needsAllKeys = scenario.thresholds().stream()
                .map(threshold -> threshold.metric().kind())
                .anyMatch(kind -> hasCache || (kind.isBalance() && kind != MetricKind.OWNERSHIP_BALANCE));
        if (sampledKeys != null && needsAllKeys) {
            omit(sampledKeys + ": the run has only a sample of the keys, but caches and the load balance depend on all"
                    + " of them; use a file with fewer keys, or check the limit with orrery balance");
        }
    }

    /** Returns whether the {@linkplain #resolvedText resolved text} lists such a part. */
    boolean hasOmissions() {
        return !omitted.isEmpty();
    }

    /** Replaces the command-line option in a message of the log reader with the key that a scenario has for it. */
    static String inScenarioTerms(String message) {
        return message.replace(" or --log-format @nginx.conf", "").replace("--log-format", "format:");
    }

    @Override
    public String locate(String base, String path) throws MeasurementException {
        try {
            return existing(base, path).toRealPath().toString();
        } catch (IOException failed) {
            throw new MeasurementException(String.valueOf(failed.getMessage()));
        }
    }

    private Path path(String file) throws MeasurementException {
        Path path = existing("", file);
        if (Files.isDirectory(path)) {
            throw new MeasurementException("this is a directory, not a file");
        }
        return path;
    }

    private Path existing(String base, String file) throws MeasurementException {
        Path path;
        try {
            path = directory.resolve(base).resolve(file);
        } catch (InvalidPathException invalid) {
            throw new MeasurementException("this is not a valid path");
        }
        if (!Files.exists(path)) {
            throw new MeasurementException(
                    path.toAbsolutePath().normalize() + " does not exist (paths are relative to the scenario file)");
        }
        if (!Files.isReadable(path)) {
            throw new MeasurementException("permission denied");
        }
        Invocation.addInput(path);
        return path;
    }

    private String text(String file) throws IOException, MeasurementException {
        try (InputStream in = Files.newInputStream(path(file))) {
            byte[] bytes = TextFile.bytes(in, MAX_MEBIBYTES << 20);
            if (bytes.length > MAX_MEBIBYTES << 20) {
                throw new MeasurementException(
                        "the file is larger than " + MAX_MEBIBYTES + " MiB: use only part of it");
            }
            return TextDecoder.decode(bytes);
        }
    }

    @Override
    public <T> T load(FileForm<T> form, YamlNode node, Values reference, Scope scope)
            throws IOException, MeasurementException {
        FileForm.Loaded<T> loaded = form.loader().load(this, reference, scope);
        replacements.put(node, new Replacement(form.write(loaded.value()), loaded.note()));
        return loaded.value();
    }

    /** Returns the text of a scenario with the values in place of the references to files; null if it has no references. */
    @Nullable
    String resolvedText(YamlNode root, SourceText source, Overrides overrides) {
        if (replacements.isEmpty() || !(root instanceof YamlNode.Mapping scenario)) {
            return null;
        }
        List<String> notes = new ArrayList<>();
        StringBuilder body = new StringBuilder();
        for (YamlNode.Entry entry : scenario.entries()) {
            String key = entry.key().text();
            body.append(key).append(':');
            switch (entry.value()) {
                case YamlNode.Mapping inner
                when !inner.entries().isEmpty() && !key.equals("system") -> {
                    for (YamlNode.Entry part : inner.entries()) {
                        body.append("\n  ").append(flow(part, key, notes));
                    }
                }
                case YamlNode.Sequence list
                when !list.items().isEmpty() -> {
                    for (int i = 0; i < list.items().size(); i++) {
                        body.append("\n  - ").append(flow(list.items().get(i), key + "." + i, notes));
                    }
                }
                case YamlNode.Mapping _, YamlNode.Sequence _, YamlNode.Scalar _ ->
                    body.append(' ').append(flow(entry.value(), key, notes));
            }
            body.append('\n');
        }
        if (hasOmissions() && root.at("not-simulated") == null) {
            body.append("not-simulated: ")
                    .append(omitted.stream().map(Flow::quoted).toList())
                    .append('\n');
        }
        StringBuilder comments = new StringBuilder();
        source.lines().stream()
                .takeWhile(line -> line.startsWith("#"))
                .forEach(line -> comments.append(line).append('\n'));
        return InputNotes.withoutOverridden(comments.toString(), overrides) + InputNotes.comments(notes) + body;
    }

    private String flow(YamlNode.Entry entry, String path, List<String> notes) {
        String key = entry.key().text();
        return Flow.text(key) + ": " + flow(entry.value(), path + "." + key, notes);
    }

    private String flow(YamlNode node, String path, List<String> notes) {
        Replacement replacement = replacements.get(node);
        if (replacement != null) {
            notes.add(path + ": " + replacement.note());
            return replacement.yaml();
        }
        return switch (node) {
            case YamlNode.Mapping mapping -> {
                StringJoiner entries = new StringJoiner(", ", "{", "}");
                mapping.entries().forEach(entry -> entries.add(flow(entry, path, notes)));
                yield entries.toString();
            }
            case YamlNode.Sequence list -> {
                StringJoiner items = new StringJoiner(", ", "[", "]");
                for (int i = 0; i < list.items().size(); i++) {
                    items.add(flow(list.items().get(i), path + "." + i, notes));
                }
                yield items.toString();
            }
            case YamlNode.Scalar scalar -> {
                // Quotes change the meaning of an empty value, of null and of numbers,
                // so they are neither added nor removed.
                boolean isPlain = scalar.plain() && scalar.text().matches("~?|[-+]?[\\w.][\\w./+%-]*");
                yield isPlain ? scalar.text() : Flow.quoted(scalar.text());
            }
        };
    }
}
