package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clones the project by a URL, as new users do, into a folder with a space in its name. The build takes half a minute, so this test is here, beside
 * the others that take long.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher under test is the POSIX one")
final class CloneTest {
    @TempDir
    private Path folder = Path.of("");

    /** The first start of the program builds it. */
    @Test
    void firstStartBuildsTheProgram() throws Exception {
        Path origin = ProjectFiles.copySources(folder.resolve("origin"));
        run(origin, "git", "init", "-q");
        run(origin, "git", "add", "-A");
        run(origin, "git", "-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-q", "-m", "sources");
        run(folder, "git", "clone", "-q", origin.toUri().toString(), "a clone");
        Path clone = folder.resolve("a clone");

        Program.Outcome version = run(clone, "scenarios/orrery", "--version");
        assertTrue(version.err().startsWith("orrery: building the program"), version::toString);
        assertTrue(version.out().matches("orrery \\S+ \\(\\S+\\)\\R"), version::toString);
    }

    /** Runs a program with the Maven of this build, and with a repository that has links to all that it has fetched. */
    private Program.Outcome run(Path in, String... command) throws IOException, InterruptedException {
        Path fetched = Path.of(System.getProperty("maven.repo.local"));
        Path repository = folder.resolve("repository");
        if (Files.notExists(repository)) {
            linkAll(fetched, "dev", repository);
            linkAll(fetched.resolve("dev"), "orrery", repository.resolve("dev"));
        }
        String tools = Path.of(System.getProperty("maven.home"), "bin") + File.pathSeparator + System.getenv("PATH");
        Map<String, String> environment = Map.of(
                "PATH",
                tools,
                "JAVA_HOME",
                System.getProperty("java.home"),
                "MAVEN_OPTS",
                "-Dmaven.repo.local=" + repository,
                // Not a folder, so that the launcher keeps no archive of classes, which takes long to make.
                "XDG_CACHE_HOME",
                ProjectFiles.jar().toString());
        Program.Outcome outcome = new Program(List.of(command), in, environment).run();
        assertEquals(0, outcome.exitCode(), outcome::toString);
        return outcome;
    }

    /** Removes the links, since JUnit warns of each one that it finds. */
    @AfterEach
    void removeLinks() throws IOException {
        for (Path linked : List.of(folder.resolve("repository"), folder.resolve("repository/dev"))) {
            try (Stream<Path> each = Files.exists(linked) ? Files.list(linked) : Stream.empty()) {
                for (Path link : each.filter(Files::isSymbolicLink).toList()) {
                    Files.delete(link);
                }
            }
        }
    }

    private static void linkAll(Path from, String except, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> folders = Files.list(from)) {
            for (Path each : folders.filter(each -> !each.endsWith(except)).toList()) {
                Files.createSymbolicLink(to.resolve(each.getFileName()), each);
            }
        }
    }
}
