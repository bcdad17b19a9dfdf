package dev.orrery.maelstrom;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The folders that programs need on the machine's disk. */
final class Folders {
    private Folders() {}

    /** Deletes a folder with its content, as far as that is possible. */
    static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException left) {
            // Another process may be deleting it; otherwise it is left behind.
        }
    }

    /** Deletes the folders in a parent, except the most recently changed ones and the named one. */
    static void keepLatest(Path parent, int count, String name) throws IOException {
        List<Path> others;
        try (Stream<Path> all = Files.list(parent)) {
            others = all.filter(folder -> !folder.endsWith(name))
                    .map(Path::toFile)
                    .sorted(Comparator.comparingLong(File::lastModified).reversed())
                    .map(File::toPath)
                    .toList();
        }
        others.stream().skip(count).forEach(Folders::delete);
    }
}
