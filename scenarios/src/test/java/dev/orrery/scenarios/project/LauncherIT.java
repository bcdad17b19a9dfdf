package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Runs the launcher on fresh copies of the sources, in a folder with a space in its name, from another working folder.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher under test is the POSIX one")
@Tag("slow")
final class LauncherIT {

    private static final String BUILDING = "orrery: building the program";

    private Path work = Path.of("");
    private Path copy = Path.of("");
    /**
     * The cache folder of the launcher. By default it is a file, so that the launcher creates no archive, which takes
     * long.
     */
    private Path cache = Path.of("");

    @BeforeEach
    void copySources(TestInfo test) throws IOException {
        work = ProjectFiles.target()
                .resolve("launcher-it")
                .resolve(test.getDisplayName().replaceAll("\\W", ""));
        ProjectFiles.delete(work);
        copy = ProjectFiles.copySources(work.resolve("a fresh clone"));
        cache = copy.resolve("LICENSE");
    }

    /** A script replaces Maven and copies the jar of this build, because this test is about who builds. */
    @Test
    void concurrentFirstCallsBuildOnceDespiteTheLockOfAKilledBuild() throws Exception {
        Process killed = new ProcessBuilder("true").start();
        killed.waitFor();
        Path target = Files.createDirectories(copy.resolve("scenarios/target"));
        Files.writeString(target.resolve(".building"), killed.pid() + "\n");
        Path tools = maven("sleep 1; cp \"" + ProjectFiles.jar() + "\" scenarios/target/orrery.jar");

        Path launcher = copy.resolve("scenarios/orrery");
        Program.Started one = version(launcher, tools).start();
        Program.Started two = version(launcher, tools).start();
        List<Program.Outcome> outcomes = List.of(one.end(), two.end());
        for (Program.Outcome outcome : outcomes) {
            assertEquals(0, outcome.exitCode(), outcome::toString);
            assertTrue(outcome.out().matches("orrery \\S+( \\(\\S+\\))?\\R"), outcome::toString);
        }
        assertEquals(
                1, outcomes.stream().filter(o -> o.err().contains(BUILDING)).count(), () -> outcomes + " built once");
    }

    @Test
    void lockWithoutAnOwnerDoesNotBlockTheBuild() throws Exception {
        Files.createFile(
                Files.createDirectories(copy.resolve("scenarios/target")).resolve(".building"));
        Path tools = maven("cp \"" + ProjectFiles.jar() + "\" scenarios/target/orrery.jar");

        Program.Outcome outcome =
                version(copy.resolve("scenarios/orrery"), tools).run();

        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @Test
    void launcherBuildsItsCloneWhenStartedThroughALink() throws Exception {
        Path tools = maven("cp \"" + ProjectFiles.jar() + "\" scenarios/target/orrery.jar");
        Path link = copy.resolve("a link");
        try {
            Files.createSymbolicLink(link, copy.resolve("scenarios/orrery"));
        } catch (FileSystemException denied) {
            abort("this test needs symbolic links: " + denied);
        }

        Program.Outcome outcome = version(link, tools).run();

        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    /** A script replaces Maven and only creates a jar, because this test is about the conditions for a build. */
    @Test
    void changedSourceCausesOneBuild() throws Exception {
        ProjectFiles.copyJar(copy);
        Program version = version(copy.resolve("scenarios/orrery"), maven("touch scenarios/target/orrery.jar"));
        assertEquals("", version.run().err(), "the jar is newer than its sources");
        Path source = copy.resolve("sim-core/src/main/java/dev/orrery/sim/package-info.java");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now()));
        assertTrue(version.run().err().contains(BUILDING));
        assertEquals("", version.run().err(), "the jar is newer than its sources again");
    }

    @Test
    void missingMavenIsReportedWithInstallationAdvice() throws Exception {
        Path tools = Files.createDirectories(copy.resolve("tools"));
        for (String tool : List.of("sh", "cat", "cksum", "find", "mkdir", "readlink", "rm")) {
            script(tools.resolve(tool), "exec '" + Program.require(tool) + "' \"$@\"");
        }
        Program program = new Program(
                List.of(copy.resolve("scenarios/orrery").toString(), "--version"),
                work,
                Map.of("PATH", tools.toString(), "JAVA_HOME", System.getProperty("java.home")));
        Program.Outcome outcome = program.run();
        assertEquals(70, outcome.exitCode(), outcome::toString);
        assertEquals("", outcome.out());
        assertTrue(outcome.err().contains("https://maven.apache.org/install.html"), outcome::toString);
    }

    @Test
    void launcherWorksWithoutAWritableCache() throws Exception {
        ProjectFiles.copyJar(copy);
        assertSucceeds(validate().run());
    }

    @Test
    void concurrentFirstCommandsCreateOneUsableArchive() throws Exception {
        ProjectFiles.copyJar(copy);
        cache = work.resolve("cache");
        Program.Started one = validate().start();
        Program.Started two = validate().start();
        assertSucceeds(one.end());
        assertSucceeds(two.end());

        String content = Files.readString(onlyArchive(), StandardCharsets.ISO_8859_1);
        assertTrue(content.contains("dev/orrery/algorithms/raft/Leader"), "the sample run has taken place");
        // With this option, Java does not start if it cannot use the archive.
        Map<String, String> strict = Map.of("JAVA_TOOL_OPTIONS", "-Xshare:on");
        Program.Outcome outcome = orrery(strict, "validate", "raft-steady").run();
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @Test
    void corruptArchiveIsIgnored() throws Exception {
        ProjectFiles.copyJar(copy);
        cache = work.resolve("cache");
        assertSucceeds(validate().run());
        Path archive = onlyArchive();
        byte[] corrupt = Files.readAllBytes(archive);
        Arrays.fill(corrupt, corrupt.length / 4, corrupt.length / 2, (byte) 0);
        Files.delete(archive);
        Files.write(archive, corrupt);

        Program.Outcome outcome = validate().run();

        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    private Program validate() {
        return orrery(Map.of(), "validate", "raft-steady");
    }

    private Program orrery(Map<String, String> variables, String command, String scenario) {
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "XDG_CACHE_HOME", cache.toString()));
        return new Program(List.of(copy.resolve("scenarios/orrery").toString(), command, scenario), work, all);
    }

    private Path onlyArchive() throws IOException {
        try (Stream<Path> files = Files.list(cache.resolve("orrery"))) {
            List<Path> all = files.toList();
            assertEquals(1, all.size(), all::toString);
            return all.get(0);
        }
    }

    private static void assertSucceeds(Program.Outcome outcome) {
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertEquals("", outcome.err());
    }

    /** Creates a program {@code mvn} that runs a command, and returns its folder. */
    private Path maven(String command) throws IOException {
        Path tools = Files.createDirectories(copy.resolve("tools"));
        script(tools.resolve("mvn"), command);
        return tools;
    }

    private static void script(Path file, String command) throws IOException {
        assertTrue(
                Files.writeString(file, "#!/bin/sh\n" + command + "\n").toFile().setExecutable(true));
    }

    private Program version(Path launcher, Path maven) {
        String path = maven + File.pathSeparator + System.getenv("PATH");
        return new Program(
                List.of(launcher.toString(), "--version"),
                work,
                Map.of(
                        "PATH",
                        path,
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "MAVEN_OPTS",
                        "-Dmaven.repo.local=" + System.getProperty("maven.repo.local"),
                        "XDG_CACHE_HOME",
                        cache.toString()));
    }
}
