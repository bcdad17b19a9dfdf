package dev.orrery.scenarios.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.SampleCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the executable jar. */
final class JarIT {

    @Test
    void jarRunsWithoutOtherFiles() throws Exception {
        Program.Outcome outcome = version(ProjectFiles.java());
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().startsWith("orrery "), outcome::toString);
        assertEquals("", outcome.err());
    }

    @Test
    void sampleCommandsOfTheLauncherWork(@TempDir Path folder) throws Exception {
        List<String> words = List.of(
                ProjectFiles.java().toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                ProjectFiles.jar().toString(),
                SampleCommands.class.getName());
        Program.Outcome outcome = new Program(words, folder, Map.of()).run();
        assertEquals(
                List.of(),
                outcome.err().lines().filter(line -> line.startsWith("error")).toList());
        assertTrue(Files.exists(folder.resolve("runs/balance/report.html")), outcome::toString);
    }

    @Test
    void jarContainsMergedServicesAndLicences() throws IOException {
        try (JarFile jar = new JarFile(ProjectFiles.jar().toFile())) {
            List<String> names = jar.stream().map(ZipEntry::getName).toList();
            assertTrue(names.contains("META-INF/licenses/LGPL-2.1.txt"), "the licence of JFreeChart");
            assertTrue(names.contains("META-INF/licenses/FastCSV.txt"), "the licence of FastCSV");
            assertTrue(names.contains("META-INF/NOTICE.txt"), "the notices of Apache Commons");
            assertTrue(names.contains("META-INF/LICENSE") && names.contains("META-INF/NOTICE"), "the others' licences");
            assertEquals(List.of(), names.stream().filter(JarIT::isOfAPart).toList());
            assertEquals("true", jar.getManifest().getMainAttributes().getValue("Multi-Release"));
            // Both jackson-core and the YAML module declare one, and the jar must contain both.
            assertEquals(2, lines(jar, "META-INF/services/orrery.shaded.jackson.core.TokenStreamFactory"));
        }
    }

    @Test
    void jarCannotReplaceAClassOrAResourceOfAUser() throws IOException {
        // The API has the types of the last four.
        String own = "(META-INF|dev/orrery|orrery/shaded|org/(jfree|HdrHistogram|jspecify|apiguardian))/.*";

        assertEquals(
                List.of(),
                files().stream()
                        .map(name -> name.replaceFirst("^META-INF/versions/\\d+/", ""))
                        .filter(name -> !name.matches(own))
                        .limit(5)
                        .toList());
    }

    @Test
    void jarRegistersNoServiceWithALibraryOfAUser() throws IOException {
        assertEquals(
                List.of(),
                files().stream()
                        .filter(name -> name.matches("META-INF/services/(?!dev\\.orrery\\.|orrery\\.shaded\\.).*"))
                        .toList());
    }

    @Test
    void listOfLibrariesNamesEveryPackageOfTheJar() throws IOException {
        String list = Files.readString(Path.of("src/main/resources/META-INF/licenses/THIRD-PARTY.txt"));
        try (JarFile jar = new JarFile(ProjectFiles.jar().toFile())) {
            List<String> named = Stream.concat(
                            Stream.of("dev.orrery", "META-INF"),
                            list.lines()
                                    .filter(line -> line.startsWith("  "))
                                    .map(line -> line.strip().split(" {2,}", -1)[1]))
                    .toList();
            assertEquals(
                    List.of(),
                    jar.stream()
                            .map(entry -> entry.getName().replace('/', '.'))
                            .filter(name -> name.endsWith(".class"))
                            .filter(name -> named.stream().noneMatch(known -> name.startsWith(known + ".")))
                            .limit(5)
                            .toList());
        }
    }

    @Test
    @Tag("slow")
    void plainRunLoadsNoAwtClass(@TempDir Path folder) throws Exception {
        String loaded = classesLoadedByRun(folder);

        assertTrue(loaded.contains("dev.orrery.reports.figure.LinesFigure"), "the report has its charts");
        assertEquals(
                List.of(),
                loaded.lines()
                        .filter(line -> line.matches(".* (java\\.awt|sun\\.awt|javax\\.swing|org\\.jfree)\\..*"))
                        .toList());
    }

    @Test
    @Tag("slow")
    void runWithChartsLoadsJFreeChart(@TempDir Path folder) throws Exception {
        assertTrue(classesLoadedByRun(folder, "--charts").contains(" org.jfree.chart.JFreeChart "));
    }

    private static String classesLoadedByRun(Path folder, String... options) throws Exception {
        Stream<String> run = Stream.of(
                ProjectFiles.java().toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xlog:class+load:stdout",
                "-cp",
                ProjectFiles.jar().toString(),
                "dev.orrery.scenarios.cli.Orrery",
                "run",
                "raft-leader-isolated",
                "--seed",
                "7",
                "--set",
                "workload.rate=20/s");
        Program.Outcome outcome =
                new Program(Stream.concat(run, Stream.of(options)).toList(), folder, Map.of()).run();
        assertEquals(0, outcome.exitCode(), outcome::err);
        return outcome.out();
    }

    private static List<String> files() throws IOException {
        try (JarFile jar = new JarFile(ProjectFiles.jar().toFile())) {
            return jar.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .toList();
        }
    }

    private static boolean isOfAPart(String name) {
        return name.endsWith("module-info.class") || name.matches("META-INF/[^/]*\\.(SF|RSA|DSA)");
    }

    private static long lines(JarFile jar, String name) throws IOException {
        try (var stream = jar.getInputStream(jar.getEntry(name))) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .count();
        }
    }

    private static Program.Outcome version(Path java) throws IOException, InterruptedException {
        return new Program(
                        List.of(java.toString(), "-jar", ProjectFiles.jar().toString(), "--version"),
                        ProjectFiles.target(),
                        Map.of())
                .run();
    }
}
