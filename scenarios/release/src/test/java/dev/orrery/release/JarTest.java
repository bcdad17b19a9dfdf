package dev.orrery.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.Program;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code java -jar}. */
@Tag("long")
@Tag("release")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the commands are for a POSIX shell")
final class JarTest {
    @TempDir
    private Path folder = Path.of("");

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
}
