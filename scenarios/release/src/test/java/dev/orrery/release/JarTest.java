package dev.orrery.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.Program;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code java -jar}, which starts a second virtual machine. */
@Tag("long")
@Tag("release")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the commands are for a POSIX shell")
final class JarTest {
    private static final String ENDLESS =
            "exec \"$JAVA\" -jar \"$RELEASE/$NAME.jar\" sweep raft-steady --seeds 1000000 --jobs 1";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void laterStartsHaveTheOptionsAndAnArchiveOfClasses() throws Exception {
        Path cache = folder.resolve("cache/orrery");
        Map<String, String> variables =
                Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString());
        startAndAwaitArchive(variables, cache);
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(cache)));
        List<Path> archives;
        try (Stream<Path> files = Files.list(cache)) {
            archives = files.toList();
        }
        assertEquals(1, archives.size(), archives::toString);

        Program.Started sweep = Release.script(folder, variables, ENDLESS).start();
        List<String> options = List.of(second(sweep).info().arguments().orElseThrow());
        sweep.process().destroy();
        Program.Outcome outcome = sweep.end();
        assertTrue(
                options.containsAll(List.of("-XX:+UseParallelGC", "-XX:SharedArchiveFile=" + archives.get(0))),
                options::toString);
        assertEquals(143, outcome.exitCode(), outcome::toString);
    }

    @Test
    void corruptArchiveIsIgnoredAndReplaced() throws Exception {
        Path cache = folder.resolve("cache/orrery");
        Map<String, String> variables =
                Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString());
        startAndAwaitArchive(variables, cache);
        Path archive;
        try (Stream<Path> files = Files.list(cache)) {
            archive = files.findFirst().orElseThrow();
        }
        byte[] corrupt = Files.readAllBytes(archive);
        Arrays.fill(corrupt, 4 << 20, 5 << 20, (byte) 0);
        Files.delete(archive);
        Files.write(archive, corrupt);

        startAndAwaitArchive(variables, cache);

        assertFalse(Arrays.equals(corrupt, Files.readAllBytes(archive)));
    }

    private void startAndAwaitArchive(Map<String, String> variables, Path cache) throws Exception {
        Release.succeeds(folder, variables, "\"$JAVA\" -jar \"$RELEASE/$NAME.jar\" validate raft-steady");
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(cache.toString()))
                .forEach(process -> process.onExit().join());
    }

    @Test
    void secondMachineEndsIfTheFirstIsKilled() throws Exception {
        Program.Started sweep = Release.script(folder, Map.of(), ENDLESS).start();
        ProcessHandle second = second(sweep);
        try {
            sweep.process().destroyForcibly();
            // A process that has ended has no arguments, even if no parent collects it.
            for (int tries = 0; tries < 1_200 && second.info().arguments().isPresent(); tries++) {
                Thread.sleep(100);
            }
            assertFalse(second.info().arguments().isPresent());
        } finally {
            second.destroyForcibly();
        }
    }

    @Test
    void inputOpenFilesAndExitCodesReachTheCommand() throws Exception {
        String out = Release.succeeds(folder, Map.of(), """
                echo 'nmae: piped' | "$JAVA" -jar "$RELEASE/$NAME.jar" validate - || echo "exit $?"
                "$JAVA" -jar "$RELEASE/$NAME.jar" validate <(echo 'nmae: substituted') || echo "exit $?"
                """);
        assertTrue(out.matches("(?s).*nmae: piped.*exit 2\n.*nmae: substituted.*exit 2\n"), out);
    }

    @Test
    void missingOptionalLibraryIsNamed() throws Exception {
        Path jar = Files.copy(Release.file(Release.NAME + ".jar"), folder.resolve("small.jar"));
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.startsWith("/org/jfree") || file.endsWith("maelstrom/package-info.class")) {
                    Files.delete(file);
                }
            }
        }
        Program.Outcome maelstrom = Release.script(folder, Map.of(), """
                "$JAVA" -XX:TieredStopAtLevel=1 -jar small.jar maelstrom -w echo --bin node.wasm
                """).run();
        assertEquals(2, maelstrom.exitCode(), maelstrom::toString);
        assertTrue(maelstrom.err().contains("needs the library dev.orrery:maelstrom"), maelstrom::toString);
        Program.Outcome outcome = Release.script(folder, Map.of(), """
                        "$JAVA" -XX:TieredStopAtLevel=1 -jar small.jar run bugs/raft-vote-without-log-check-shrunk >run.txt
                        "$JAVA" -XX:TieredStopAtLevel=1 -jar small.jar report runs/latest
                        """).run();
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(
                outcome.err().matches("error: chart files need the library org.jfree:jfreechart, .*:all\n"),
                outcome::toString);
    }

    /** Waits for the second virtual machine. */
    private static ProcessHandle second(Program.Started first) throws InterruptedException {
        while (true) {
            assertTrue(first.process().isAlive(), "the command runs");
            for (ProcessHandle child : first.process().children().toList()) {
                if (child.info().commandLine().orElse("").contains("-Dorrery.parent=")) {
                    return child;
                }
            }
            assertFalse(
                    first.out().toFile().length() > 0
                            && first.process().children().findAny().isEmpty(),
                    "it runs in the first");
            Thread.sleep(50);
        }
    }
}
