package dev.orrery.scenarios.project;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Locates the files of the project. Maven runs the tests of a module in the folder of the module. */
public final class ProjectFiles {

    /** The files and folders that are not in a fresh clone. */
    private static final List<String> NOT_SOURCES = List.of(".git", "target", "node_modules");

    /** The folder of runs, which commands create in the present folder. */
    private static final Path RUNS = Path.of("runs");

    private ProjectFiles() {}

    /** Returns the folder that contains the four modules. */
    public static Path root() {
        // A module may be in the folder of another one.
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(directory -> Files.exists(directory.resolve("LICENSE")))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the build folder of this module, which tests may write to. */
    public static Path target() {
        return Path.of("target").toAbsolutePath();
    }

    /** Returns the executable jar. It exists after the package phase, so only tests named {@code *IT} can use it. */
    public static Path jar() {
        return root().resolve("scenarios").resolve("target").resolve("orrery.jar");
    }

    /** Returns the {@code java} program that runs the tests. */
    public static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    /**
     * Copies the sources of the project to a new folder, like a fresh clone but with the original modification times.
     *
     * @param to the folder, which must not exist
     * @return the folder
     */
    public static Path copySources(Path to) throws IOException {
        Path from = root();
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                if (NOT_SOURCES.contains(folder.getFileName().toString())
                        || from.relativize(folder).equals(RUNS)) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                Files.createDirectories(to.resolve(from.relativize(folder).toString()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile()
                        && !NOT_SOURCES.contains(file.getFileName().toString())) {
                    Files.copy(file, to.resolve(from.relativize(file).toString()), StandardCopyOption.COPY_ATTRIBUTES);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure) throws IOException {
                Files.setLastModifiedTime(
                        to.resolve(from.relativize(folder).toString()), Files.getLastModifiedTime(folder));
                return super.postVisitDirectory(folder, failure);
            }
        });
        return to;
    }

    /** Copies the executable jar of this build to a copy of the sources. */
    public static void copyJar(Path copy) throws IOException {
        Path target = Files.createDirectories(copy.resolve("scenarios").resolve("target"));
        Files.copy(jar(), target.resolve("orrery.jar"), StandardCopyOption.COPY_ATTRIBUTES);
    }

    /** Deletes a folder with its contents, if it exists. */
    static void delete(Path folder) throws IOException {
        if (Files.notExists(folder)) {
            return;
        }
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure) throws IOException {
                Files.delete(visited);
                return super.postVisitDirectory(visited, failure);
            }
        });
    }
}
