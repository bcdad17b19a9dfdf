package dev.orrery.scenarios.source;

import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.UnknownWord;
import dev.orrery.scenarios.library.Library;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/** Opens the text of a scenario: a file, a bundled scenario, or standard input. */
public final class ScenarioSource {
    /** The argument that means standard input. */
    public static final String STANDARD_INPUT = "-";

    /** The texts that this thread has just written, by file. Another process may have replaced those files already. */
    private static final ThreadLocal<Map<String, String>> WRITTEN = ThreadLocal.withInitial(Map::of);

    private ScenarioSource() {}

    /** Runs a command for which a file has the given text, and returns its exit code. */
    public static int withText(Path file, String text, IntSupplier command) {
        WRITTEN.set(Map.of(file.toString(), text));
        try {
            return command.getAsInt();
        } finally {
            WRITTEN.remove();
        }
    }

    /** Returns the name of a source in error messages. */
    public static String name(String word) {
        return word.equals(STANDARD_INPUT) ? "standard input" : word;
    }

    /**
     * Opens the file with a name, otherwise the bundled scenario.
     *
     * @throws UsageException if neither exists; the message suggests a similar name
     * @throws IOException if the file cannot be opened
     */
    static InputStream open(String word) throws IOException {
        if (word.equals(STANDARD_INPUT)) {
            return System.in;
        }
        String written = WRITTEN.get().get(word);
        if (written != null) {
            return new ByteArrayInputStream(written.getBytes(StandardCharsets.UTF_8));
        }
        if (isFile(word)) {
            return Files.newInputStream(Path.of(word));
        }
        if (Library.has(word)) {
            return Library.open(word);
        }
        if (isFolder(word)) {
            throw new UsageException("'" + word + "' is a directory, not a scenario");
        }
        List<String> known = new ArrayList<>(Library.namesWithReal());
        known.addAll(Library.studies());
        throw new UsageException(unknown("unknown file or bundled scenario", word, known));
    }

    /** Returns the directory of the data files that a scenario refers to: the scenario's directory, or else the working directory. */
    static Path directory(String word) {
        return !word.equals(STANDARD_INPUT) && isFile(word) && Files.isRegularFile(Path.of(word))
                ? Path.of(word).resolveSibling("")
                : Path.of("");
    }

    /** Returns the message about an unknown word. It offers the scenario file that the word names without its ending, or a similar known word. */
    public static String unknown(String error, String word, Collection<String> known) {
        for (String ending : List.of(".yaml", ".yml")) {
            if (isFile(word + ending)) {
                return UnknownWord.message(error, word, Optional.of(word + ending));
            }
        }
        return UnknownWord.message(error, word, known);
    }

    /** Returns whether some arguments are more than one scenario, or a directory. */
    public static boolean areSeveral(List<String> words) {
        return words.size() > 1 || (isFolder(words.get(0)) && !Library.has(words.get(0)));
    }

    /** Returns the YAML files below a directory, except those that are hidden or that Orrery wrote. Any other argument stands for itself. */
    public static List<String> expand(String word) {
        if (!areSeveral(List.of(word))) {
            return List.of(word);
        }
        try {
            List<Path> files = ScenarioFiles.below(Path.of(word));
            if (files.isEmpty()) {
                throw new UsageException("the directory '" + word + "' has no .yaml or .yml files");
            }
            files.forEach(Invocation::addInput);
            return files.stream().map(Path::toString).toList();
        } catch (IOException failed) {
            throw new UsageException("cannot read " + word + ": " + failed.getMessage(), failed);
        }
    }

    /** Returns whether there is a file with this name. */
    static boolean isFile(String word) {
        try {
            Path path = Path.of(word);
            return Files.exists(path) && !Files.isDirectory(path);
        } catch (InvalidPathException noPath) {
            return false;
        }
    }

    /** Returns whether there is a directory with this name. */
    public static boolean isFolder(String word) {
        try {
            return Files.isDirectory(Path.of(word));
        } catch (InvalidPathException noPath) {
            return false;
        }
    }
}
