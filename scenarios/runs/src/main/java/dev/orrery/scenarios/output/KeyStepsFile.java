package dev.orrery.scenarios.output;

import dev.orrery.reports.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file with the key steps of a failed run, which its viewer lists. It has the same lines as {@code orrery explain}. */
public final class KeyStepsFile {
    /** The name in a run directory. */
    public static final String NAME = "key-steps.txt";

    /** The start of the first line, once Orrery has looked for suspect steps. */
    public static final String HEADING = "Suspect steps";

    /** The start of a line with a suspect step. */
    public static final String SUSPECT = "* ";

    private KeyStepsFile() {}

    /** Returns the lines of a run directory's file; none if it does not exist. */
    public static List<String> read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        return Files.isRegularFile(file) ? TextFile.read(file).lines().toList() : List.of();
    }

    /** Returns whether the lines of a file mark any step as a suspect. */
    public static boolean hasSuspects(List<String> lines) {
        return lines.stream().anyMatch(line -> line.startsWith(SUSPECT));
    }
}
