package dev.orrery.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.LinksTest;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("release")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the commands are for a POSIX shell")
final class ArchiveTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void installationOfTheTutorialWorks() throws Exception {
        Files.copy(Release.file(Release.NAME + ".tar.gz"), folder.resolve(Release.NAME + ".tar.gz"));
        String page = Files.readString(ProjectFiles.root().resolve("docs/getting-started.md"));
        String firstBlock = page.split("```(sh)?\n", -1)[1];

        String out = Release.succeeds(
                folder,
                Map.of("XDG_CACHE_HOME", Release.file("SHA256SUMS").toString()),
                firstBlock + "java -jar \"$NAME/lib/orrery.jar\" --version");

        assertEquals(
                2,
                out.lines()
                        .filter(line -> line.startsWith(Release.NAME.replace('-', ' ')))
                        .count(),
                out);
    }

    @Test
    void allLinksInTheManualOfTheArchiveWork() throws Exception {
        Release.succeeds(folder, Map.of(), "tar -xzf \"$RELEASE/$NAME.tar.gz\"");

        Path manual = folder.resolve(Release.NAME).resolve("share/doc/orrery");
        assertTrue(Files.isExecutable(manual.resolve("examples/maelstrom/echo.py")));
        assertEquals(List.of(), LinksTest.brokenLinks(manual));
    }

    /** As root, whom no permission stops, the script becomes another user. */
    @Test
    void archiveRunsReadOnlyInAFolderWithAccentsWithoutHomeOrLocale() throws Exception {
        String out = Release.succeeds(folder, Map.of(), """
                chmod 755 . && mkdir "mes outils à côté" && mkdir -m 777 work
                tar -xzf "$RELEASE/$NAME.tar.gz" -C mes*
                ln -s "$PWD"/mes*/"$NAME/bin/orrery" orrery
                trap 'cd .. && chmod -R u+w . && rm -r mes* orrery' EXIT
                chmod -R a-w mes* && cd work
                user=
                [ "$(id -u)" != 0 ] || user='setpriv --reuid=65534 --regid=65534 --clear-groups'
                for words in 'run raft-leader-isolated --seed 42' 'play --out site'; do
                    $user env -i PATH="$JAVA_HOME/bin:/usr/bin:/bin" ../orrery $words 2>&1
                done
                """);
        assertTrue(out.startsWith("raft-leader-isolated") && out.contains("\nPASSED"), out);
        try (Stream<Path> site = Files.list(folder.resolve("work/site"))) {
            long largest = site.mapToLong(file -> file.toFile().length()).max().orElse(0);
            assertTrue(largest > 500_000, "a page has the compiled simulator");
        }
    }

    @Test
    void classCacheWorksInAnyHeapAndWithAnyCollector() throws Exception {
        String out = Release.succeeds(
                folder, Map.of("XDG_CACHE_HOME", folder.resolve("a cache").toString()), """
                tar -xzf "$RELEASE/$NAME.tar.gz"
                for options in -XX:MaxRAM=1g -Xmx64m -Xmx40g -XX:+UseZGC; do
                    JAVA_TOOL_OPTIONS=$options "$NAME/bin/orrery" sweep raft-leader-isolated --seeds 1 --quiet
                done
                test -s "$XDG_CACHE_HOME"/orrery/*.aot
                """);
        assertEquals(4, out.lines().filter(line -> line.startsWith("PASSED")).count(), out);
    }

    @Test
    void zipAndTarHaveTheSameFilesInOneFolder() throws Exception {
        String names = Release.succeeds(folder, Map.of(), """
                mkdir tar zip
                tar -xzf "$RELEASE/$NAME.tar.gz" -C tar
                (cd zip && "$JAVA_HOME/bin/jar" -xf "$RELEASE/$NAME.zip")
                diff -r tar zip && cmp "$RELEASE/$NAME.jar" "tar/$NAME/lib/orrery.jar" && ls tar
                """);
        assertEquals(Release.NAME + "\n", names);
        Path unpacked = folder.resolve("zip").resolve(Release.NAME);
        for (String name : List.of(
                "bin/orrery.cmd",
                "LICENSE",
                "licenses/NOTICE",
                "licenses/OFL.txt",
                "licenses/LGPL-2.1.txt",
                "licenses/THIRD-PARTY.txt",
                "share/man/man1/orrery.1")) {
            assertTrue(Files.size(unpacked.resolve(name)) > 100, name);
        }
        assertEquals(
                -1,
                Files.mismatch(
                        ProjectFiles.root().resolve("scenarios/release/NOTES.md"), unpacked.resolve("CHANGELOG.md")));
    }

    @Test
    void archivesNameNoTimeOfTheBuild() throws IOException {
        for (String ending : List.of(".jar", ".zip")) {
            try (ZipFile zip = new ZipFile(Release.file(Release.NAME + ending).toFile())) {
                Set<String> days = zip.stream()
                        .map(ZipEntry::getTimeLocal)
                        .map(LocalDateTime::toLocalDate)
                        .map(Object::toString)
                        .collect(Collectors.toSet());
                assertEquals(Set.of("2026-01-01"), days, ending);
            }
        }
    }

    @Test
    void checksumsAndPackagesNameTheFilesOfThisRelease() throws Exception {
        List<String> sums = Files.readAllLines(Release.file("SHA256SUMS"));
        assertEquals(3, sums.size());
        for (String line : sums) {
            String name = line.substring(line.indexOf("  ") + 2);
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(Release.file(name)));
            assertEquals(HexFormat.of().formatHex(hash) + "  " + name, line);
            if (name.endsWith(".tar.gz")) {
                String formula = Files.readString(Release.file("orrery.rb"));
                assertTrue(
                        formula.contains(
                                "/" + name + "\"\n  sha256 \"" + HexFormat.of().formatHex(hash)),
                        formula);
                assertTrue(Files.readString(Release.file("Dockerfile")).contains("ADD " + name + " "));
            } else if (name.endsWith(".jar")) {
                assertTrue(Files.readString(Release.file("jbang-catalog.json")).contains("\"" + name + "\""));
            }
        }
    }
}
