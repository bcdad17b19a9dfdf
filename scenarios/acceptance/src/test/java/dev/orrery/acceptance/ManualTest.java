package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.golden.GoldenFile;
import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import dev.orrery.scenarios.project.ReadmeIT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the finished program that take long: the commands of the manual, and the archive of classes that makes later starts faster. */
@Tag("long")
@Tag("manual")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the commands are for a POSIX shell")
final class ManualTest {
    @BeforeAll
    static void requireTheProgram() {
        Assumptions.assumeTrue(
                Files.exists(ProjectFiles.jar()), "SKIPPED: no program was built; run mvn verify before");
    }

    @TestFactory
    @Tag(GoldenFile.TAG)
    Stream<DynamicTest> everyCommandDoesWhatThePageSays() throws IOException {
        return ReadmeIT.commands(ReadmeIT.manual());
    }

    @Test
    void firstStartCreatesAUsableClassDataArchive(@TempDir Path plain) throws Exception {
        // Not in the folder of this module: JDK 17 uses less of an archive if there is a space in its path.
        Path work = plain.toRealPath();
        Path copy = ProjectFiles.copySources(work.resolve("clone"));
        ProjectFiles.copyJar(copy);
        Path cache = work.resolve("cache");
        String launcher = copy.resolve("scenarios/orrery").toString();
        Map<String, String> environment =
                Map.of("JAVA_HOME", System.getProperty("java.home"), "XDG_CACHE_HOME", cache.toString());
        assertEquals(
                0,
                new Program(List.of(launcher, "--version"), work, environment)
                        .run()
                        .exitCode());
        // The archive is made in the background.
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(launcher))
                .forEach(process -> process.onExit().join());

        List<Path> made;
        try (Stream<Path> files = Files.list(cache.resolve("orrery"))) {
            made = files.toList();
        }
        assertEquals(1, made.size(), () -> "the archive and nothing else: " + made);
        // With -Xshare:on, the virtual machine does not start if it cannot use the archive.
        List<String> words = List.of(
                ProjectFiles.java().toString(),
                "-Xshare:on",
                "-XX:SharedArchiveFile=" + made.get(0),
                "-Xlog:class+load:stdout",
                "-cp",
                copy.resolve("scenarios/target/orrery.jar").toString(),
                "dev.orrery.scenarios.cli.Orrery",
                "--version");
        Program.Outcome outcome = new Program(words, work, Map.of()).run();
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("picocli.CommandLine source: shared objects file"), "picocli is in it");
    }
}
