package dev.orrery.scenarios.source;

import dev.orrery.scenarios.output.Draft;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The search for the scenarios of a suite: all YAML files below a directory, except hidden files and Orrery's own output. */
final class ScenarioFiles extends SimpleFileVisitor<Path> {
    private final Path root;
    private final List<Path> found = new ArrayList<>();

    private ScenarioFiles(Path root) {
        this.root = root;
    }

    /** Returns the files in alphabetical order. */
    static List<Path> below(Path root) throws IOException {
        ScenarioFiles search = new ScenarioFiles(root);
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, search);
        return search.found.stream().sorted().toList();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return isHidden(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        if (file.toString().matches("(?is).*\\.ya?ml") && !isHidden(file) && !isOutput(file)) {
            found.add(file);
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failed) throws IOException {
        // A link to an enclosing directory leads to no further file.
        return failed instanceof FileSystemLoopException || isHidden(file)
                ? FileVisitResult.CONTINUE
                : super.visitFileFailed(file, failed);
    }

    private boolean isHidden(Path path) {
        return !path.equals(root) && String.valueOf(path.getFileName()).startsWith(".");
    }

    /** Returns whether Orrery wrote a file. The files of the named directory itself are asked for, as its saved cases are. */
    private boolean isOutput(Path file) throws IOException {
        for (Path directory = file.getParent();
                directory != null && !directory.equals(root);
                directory = directory.getParent()) {
            if (Draft.hasWritten(directory, file)) {
                return true;
            }
        }
        return false;
    }
}
