package dev.orrery.scenarios.output;

import dev.orrery.scenarios.invocation.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The rules for which existing files in a directory an output may replace. */
final class Ownership {
    private final Path directory;
    private final OutputKind kind;
    private final List<Manifest.Line> lines;

    Ownership(Path directory, OutputKind kind, Manifest manifest) {
        this.directory = directory;
        this.kind = kind;
        this.lines = manifest.lines();
    }

    /** Returns why a file must not be replaced, and how to fix that; null if it may be replaced or does not exist. */
    @Nullable
    String conflict(String name) throws IOException {
        Path file = directory.resolve(name);
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return null;
        }
        // An export reads the files of the run directory that it is given.
        if (isInput(file) || (kind == OutputKind.EXPORT && isInput(directory) && RunFolder.FILES.contains(name))) {
            return "it is an input of this command; choose another output path";
        }
        String reason = whyForeign(name, file);
        return reason == null ? null : reason + "; move or delete it, or choose another output path";
    }

    private @Nullable String whyForeign(String name, Path file) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return Files.isDirectory(file) ? "it is a directory" : "it is not a regular file";
        }
        if (kind == OutputKind.EXPORT || Files.size(file) == 0) {
            return null;
        }
        String listed = listedKind(name);
        if (listed != null) {
            return kind.mayReplace(listed) ? null : "it is part of a different result";
        }
        return isListed(name)
                ? "it has changed since Orrery wrote it"
                : "the directory's " + Manifest.NAME + " has no record that Orrery wrote it";
    }

    /** Returns the files of the earlier result of this kind that may be deleted, except those with the given names. */
    Set<String> earlierResult(Collection<String> except) throws IOException {
        Set<String> names = new TreeSet<>();
        lines.stream().filter(line -> line.kind().equals(kind.name())).forEach(line -> names.add(line.name()));
        Set<String> deletable = new TreeSet<>();
        for (String name : names) {
            // Shrinking can take minutes, so its result outlives the run.
            if (!except.contains(name) && !name.startsWith("shrunk") && conflict(name) == null) {
                deletable.add(name);
            }
        }
        return deletable;
    }

    /** Returns whether the manifest has a line for a file, whatever its checksum. */
    boolean isListed(String name) {
        return lines.stream().anyMatch(line -> line.name().equals(name));
    }

    /** Returns the kind with which the manifest lists a file's current content; null if it does not. */
    private @Nullable String listedKind(String name) throws IOException {
        String checksum = isListed(name) ? Manifest.checksum(directory.resolve(name)) : "";
        return lines.stream()
                .filter(line -> line.name().equals(name) && line.checksum().equals(checksum))
                .map(Manifest.Line::kind)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the current command reads a file, under any name. */
    static boolean isInput(Path file) throws IOException {
        for (Path input : Invocation.inputs()) {
            if (Files.exists(input) && Files.exists(file) && Files.isSameFile(input, file)) {
                return true;
            }
        }
        return false;
    }
}
