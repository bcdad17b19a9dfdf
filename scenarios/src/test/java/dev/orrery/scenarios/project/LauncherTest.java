package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the options that the launcher passes to Java. A script replaces Java, and prints its arguments and its locale.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher under test is the POSIX one")
final class LauncherTest {
    private static final String STAND_IN = """
            #!/bin/sh
            for word in "$@"; do
                [ "$word" != -XshowSettings:properties ] || exec echo "    java.home = ${0%/bin/*}"
                case $word in
                    -XX:AOTCacheOutput=*) echo >>"$0.archived" && ${ARCHIVE-echo classes} >"${word#*=}" || exit ;;
                esac
                printf '%s\\n' "$word"
            done
            echo "LC_ALL=${LC_ALL-}"
            """;

    @TempDir
    private Path folder = Path.of("");

    private Path launcher = Path.of("");
    private Path java = Path.of("");

    @BeforeEach
    void install() throws IOException {
        // Readable by all users, like an installed program.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        launcher = Files.createDirectories(folder.resolve("it's here/scenarios/target"))
                .resolveSibling("orrery");
        Files.copy(ProjectFiles.root().resolve("scenarios/orrery"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        Files.createFile(launcher.resolveSibling("target").resolve("orrery.jar"));
        Files.copy(Path.of("java-options.txt"), launcher.resolveSibling("java-options.txt"));
        java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        executable(java, STAND_IN);
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    }

    @ParameterizedTest
    @CsvSource({
        "run sweep, -XX:+UseSerialGC -XX:Tier4InvocationThreshold=100000",
        "sweep x, -XX:+UseParallelGC -XX:-UseAdaptiveSizePolicy -XX:InitialRAMPercentage=3.5",
        "list, -XX:+UseSerialGC -XX:TieredStopAtLevel=1",
        "maelstrom -w x, -XX:+UseSerialGC -XX:TieredStopAtLevel=1",
        "maelstrom -w x --seeds 9, -XX:+UseParallelGC -XX:-UseAdaptiveSizePolicy"
    })
    void commandGetsItsOptionsFromTheTable(String command, String options) throws Exception {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add(0, launcher.toString());
        String passed = start(words, Map.of("XDG_CACHE_HOME", newCache())).out().replace('\n', ' ');
        assertTrue(passed.contains(options) && passed.contains("-XX:-OmitStackTraceInFastThrow"), passed);
    }

    @Test
    void archiveIsCreatedOnce() throws Exception {
        Map<String, String> cache = Map.of("XDG_CACHE_HOME", newCache());
        assertEquals(
                archive(launch(cache)).orElseThrow(), archive(launch(cache)).orElseThrow());
        assertEquals(1, attemptsToArchive());
    }

    @Test
    void usersOwnChoiceOfAnArchiveReplacesTheLaunchers() throws Exception {
        assertEquals(Optional.empty(), archive(launch(Map.of("JAVA_TOOL_OPTIONS", "-Xshare:off"))));
    }

    @Test
    void archiveOfANewJarReplacesTheOldArchive() throws Exception {
        Map<String, String> cache = Map.of("XDG_CACHE_HOME", newCache());
        Path old = archive(launch(cache)).orElseThrow();
        Files.setLastModifiedTime(launcher.resolveSibling("target/orrery.jar"), FileTime.fromMillis(1_000_000));
        assertTrue(Files.exists(archive(launch(cache)).orElseThrow()));
        assertFalse(Files.exists(old));
    }

    @Test
    void failedArchiveIsNotUsedAndIsRetriedAfterADay() throws Exception {
        String cache = newCache();
        assertEquals(Optional.empty(), archive(launch(Map.of("XDG_CACHE_HOME", cache, "ARCHIVE", "false"))));
        assertEquals(Optional.empty(), archive(launch(Map.of("XDG_CACHE_HOME", cache))));
        try (Stream<Path> files = Files.list(Path.of(cache, "orrery"))) {
            Files.setLastModifiedTime(
                    files.findFirst().orElseThrow(), FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        }
        assertTrue(archive(launch(Map.of("XDG_CACHE_HOME", cache))).isPresent());
        assertEquals(2, attemptsToArchive());
    }

    @Test
    void longBuildShowsProgress() throws Exception {
        Path root = launcher.resolveSibling("..").normalize();
        Path tools = Files.createDirectories(folder.resolve("tools"));
        // The build ends during the second pause of the progress display, which skips its first pause.
        executable(
                tools.resolve("sleep"),
                "#!/bin/sh\n[ -f \"$0.once\" ] || exec touch \"$0.once\"\ntouch \"$0.twice\"\nexec /bin/sleep 5\n");
        executable(
                tools.resolve("mvn"),
                "#!/bin/sh\nfor _ in $(seq 300); do [ -f \"${0%mvn}sleep.twice\" ] || /bin/sleep 0.1; done\n");
        executable(folder.resolve("jdk/bin/javac"), STAND_IN);
        Path pom = Files.copy(ProjectFiles.root().resolve("pom.xml"), root.resolve("pom.xml"));
        Files.setLastModifiedTime(pom, FileTime.from(Instant.now().plusSeconds(3_600)));

        String err = start(
                        List.of(launcher.toString()),
                        Map.of(
                                "PATH",
                                tools + File.pathSeparator + System.getenv("PATH"),
                                "XDG_CACHE_HOME",
                                newCache()))
                .err();
        assertEquals(
                List.of("orrery: still building after 20 s ...", "orrery: built"),
                err.lines().skip(1).toList());
    }

    @Test
    void changeInAnyModuleCausesABuild() throws Exception {
        Path root = launcher.resolveSibling("..").normalize();
        Path tools = Files.createDirectories(folder.resolve("tools"));
        executable(tools.resolve("mvn"), "#!/bin/sh\n");
        executable(folder.resolve("jdk/bin/javac"), STAND_IN);
        Map<String, String> environment =
                Map.of("PATH", tools + File.pathSeparator + System.getenv("PATH"), "XDG_CACHE_HOME", newCache());
        String pom = Files.readString(Files.copy(ProjectFiles.root().resolve("pom.xml"), root.resolve("pom.xml")));
        List<String> modules = Pattern.compile("<module>(.*)</module>")
                .matcher(pom)
                .results()
                .map(module -> module.group(1))
                .toList();
        assertTrue(modules.contains("sim-core/maelstrom"), modules::toString);
        Path jar = launcher.resolveSibling("target").resolve("orrery.jar");
        Instant built = Instant.now().plusSeconds(3_600);
        for (String module : modules) {
            Path source = Files.createFile(
                    Files.createDirectories(root.resolve(module + "/src/main")).resolve("A.java"));
            Files.setLastModifiedTime(jar, FileTime.from(built));
            assertEquals("", start(List.of(launcher.toString()), environment).err(), module);
            Files.setLastModifiedTime(source, FileTime.from(built.plusSeconds(2)));
            assertTrue(start(List.of(launcher.toString()), environment).err().contains("building"), module);
            Files.delete(source);
        }
    }

    @Test
    void capturedOutputEndsWithTheProgramInEveryShell() throws Exception {
        for (String shell : List.of("sh", "dash", "bash", "busybox sh", "ksh", "mksh", "zsh")) {
            List<String> words = new ArrayList<>(List.of(shell.split(" ", -1)));
            if (Program.find(words.get(0)).isEmpty()) {
                continue;
            }
            words.addAll(List.of("-c", "all=$(\"$1\" run x); echo \"${#all}\"", "test", launcher.toString()));
            Program.Outcome outcome = start(words, Map.of("XDG_CACHE_HOME", newCache()));
            assertEquals(0, outcome.exitCode(), shell);
            assertTrue(outcome.out().matches("\\d{3,}\n"), () -> shell + ": " + outcome);
        }
    }

    @Test
    void garbageCollectorFromTheEnvironmentOverridesTheDefault() throws Exception {
        assertTrue(launch(Map.of()).contains("-XX:+UseSerialGC"));
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            List<String> words = launch(Map.of(variable, "-Xmx1g -XX:+UseG1GC"));
            assertTrue(words.stream().noneMatch(word -> word.matches("-XX:\\+Use.*GC")), () -> variable + words);
        }
    }

    @Test
    void javaStartsInAUtf8Locale() throws Exception {
        for (String name : List.of("", "C", "POSIX")) {
            List<String> words = launch(Map.of("LC_ALL", name, "LANG", ""));
            assertTrue(words.get(words.size() - 1).matches("LC_ALL=(C|en_US)\\.UTF-8"), words::toString);
        }
    }

    @Test
    void buildRunsInAUtf8Locale() throws Exception {
        Path tools = Files.createDirectories(folder.resolve("tools"));
        executable(tools.resolve("mvn"), "#!/bin/sh\necho \"$LC_ALL\" >locale\ntouch scenarios/target/orrery.jar\n");
        executable(folder.resolve("jdk/bin/javac"), STAND_IN);
        Path root = launcher.resolveSibling("..").normalize();
        Files.createFile(root.resolve("pom.xml"));
        Files.delete(launcher.resolveSibling("target").resolve("orrery.jar"));
        String path = tools + File.pathSeparator + System.getenv("PATH");
        start(List.of(launcher.toString(), "run"), Map.of("LC_ALL", "C", "PATH", path, "XDG_CACHE_HOME", newCache()));
        assertTrue(Files.readString(root.resolve("locale")).matches("(C|en_US)\\.UTF-8\n"));
    }

    @Test
    void javaIsFoundThroughAWrapperScript() throws Exception {
        Path shims = Files.createDirectories(folder.resolve("shims"));
        executable(shims.resolve("java"), "#!/bin/sh\nexec '" + java + "' \"$@\"\n");
        String path = shims + File.pathSeparator + System.getenv("PATH");
        assertTrue(launch(Map.of("JAVA_HOME", "", "PATH", path)).contains("run"), "the stand-in ran");
    }

    @Test
    void directoryOfAJavaStubIsNotAJavaHome() throws Exception {
        Path stubs = Files.createDirectories(folder.resolve("usr/bin"));
        executable(stubs.resolve("java"), """
                #!/bin/sh
                echo 'openjdk version "25.0.1"'
                echo '    java.home = %s'
                """.formatted(folder.resolve("jdk")));
        String path = stubs + File.pathSeparator + System.getenv("PATH");
        assertTrue(launch(Map.of("JAVA_HOME", "", "PATH", path)).contains("run"));
    }

    @Test
    void changeInAnExampleCausesNoBuild() throws Exception {
        Path root = launcher.resolveSibling("..").normalize();
        Files.createFile(root.resolve("pom.xml"));
        Instant built = Instant.now().plusSeconds(3_600);
        Files.setLastModifiedTime(launcher.resolveSibling("target/orrery.jar"), FileTime.from(built));
        Path example = Files.createDirectories(root.resolve("examples/own-system/src/main"));
        Files.setLastModifiedTime(example, FileTime.from(built.plusSeconds(2)));
        assertTrue(launch(Map.of()).contains("run"));
    }

    @Test
    void cacheFolderFollowsTheXdgStandard() throws Exception {
        String home = Files.createDirectory(folder.resolve("home")).toString();
        assertEquals(
                Optional.of(Path.of(home, ".cache/orrery")),
                archive(launch(Map.of("XDG_CACHE_HOME", "relative", "HOME", home)))
                        .map(Path::getParent),
                "a relative path is ignored");
        assertEquals(
                Optional.empty(),
                archive(launch(Map.of("XDG_CACHE_HOME", "", "HOME", home + "/missing"))),
                "a home that does not exist is not made");
    }

    @Test
    void launcherWorksForAnotherUserWithAReadOnlyHome() throws Exception {
        Path home = Files.createDirectory(folder.resolve("home"));
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("r-xr-xr-x"));
        List<String> words = new ArrayList<>();
        if (Program.find("setpriv").isPresent() && "root".equals(System.getProperty("user.name"))) {
            words.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        words.addAll(List.of(launcher.toString(), "run"));
        Program.Outcome outcome = start(words, Map.of("XDG_CACHE_HOME", "", "HOME", home.toString()));
        assertEquals("", outcome.err());
        assertTrue(outcome.out().contains("\nrun\n"), outcome::toString);
    }

    private static Optional<Path> archive(List<String> words) {
        return words.stream()
                .filter(word -> word.startsWith("-XX:AOTCache="))
                .map(word -> Path.of(word.substring(word.indexOf('=') + 1)))
                .findFirst();
    }

    private int attemptsToArchive() throws IOException {
        return Files.readAllLines(java.resolveSibling("java.archived")).size();
    }

    /** Starts the launcher, and returns the arguments that it passed to Java. */
    private List<String> launch(Map<String, String> environment) throws Exception {
        Map<String, String> all = new HashMap<>(Map.of("XDG_CACHE_HOME", newCache()));
        all.putAll(environment);
        Program.Outcome outcome = start(List.of(launcher.toString(), "run"), all);
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertEquals("", outcome.err());
        return outcome.out().lines().toList();
    }

    private Program.Outcome start(List<String> words, Map<String, String> environment) throws Exception {
        Map<String, String> all =
                new HashMap<>(Map.of("JAVA_HOME", folder.resolve("jdk").toString()));
        all.putAll(environment);
        return new Program(words, folder, all).run();
    }

    private String newCache() throws IOException {
        return Files.createTempDirectory(folder, "cache").toString();
    }

    private static void executable(Path file, String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
