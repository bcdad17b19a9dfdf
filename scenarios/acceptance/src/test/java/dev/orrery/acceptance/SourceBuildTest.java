package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.ProjectFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Builds a tag of a bare repository with the commands of the manual, in another folder and time zone and with another umask. */
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the commands are for a POSIX shell")
final class SourceBuildTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void tagGivesTheLibraryAndTheSameProgram() throws Exception {
        ProjectFiles.copySources(folder.resolve("sources"));
        String page = Files.readString(ProjectFiles.root().resolve("docs/install.md"));
        String documented = page.substring(
                page.indexOf("git clone --depth"), page.indexOf("```", page.indexOf("git clone --depth")));
        Map<String, String> variables = Map.of(
                "PATH",
                Path.of(System.getProperty("maven.home"), "bin") + File.pathSeparator + System.getenv("PATH"),
                "FETCHED",
                System.getProperty("maven.repo.local"),
                "MAVEN_OPTS",
                "-Dmaven.repo.local=" + folder.resolve("repository"),
                "URL",
                folder.resolve("bare.git").toUri().toString(),
                "VERSION",
                Release.VERSION,
                "TZ",
                "Pacific/Chatham");
        String out = Release.succeeds(folder, variables, """
                # A repository of its own, with links to all that this build has fetched.
                mkdir -p repository/dev
                trap 'find repository -maxdepth 2 -type l -delete' EXIT
                for group in "$FETCHED"/* "$FETCHED"/dev/*; do
                    name=${group#"$FETCHED"/}
                    [[ $name = dev || $name = dev/orrery ]] || ln -s "$group" "repository/$name"
                done
                git init -q --bare bare.git
                (cd sources && git init -q && git add -A && git -c user.name=test -c user.email=test@localhost commit -qm sources &&
                    git push -q "$URL" "HEAD:refs/tags/v$VERSION")
                umask 077
                """ + documented + """
                mvn -B -ntp -f sources/examples/junit-store test
                mvn -B -q --offline -f sources/examples/junit-store test
                cp "repository/dev/orrery/scenarios/$VERSION/scenarios-$VERSION-all.jar" all.jar
                "$JAVA" -jar all.jar validate raft-steady
                """);
        assertTrue(out.contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"), out);
        assertTrue(out.endsWith("raft-steady: valid\n"), out);
        assertPublished(folder.resolve("repository/dev/orrery"));
        List<String> here = entries(ProjectFiles.jar());
        List<String> there = entries(folder.resolve("all.jar"));
        assertEquals(here.size(), there.size());
        for (int i = 0; i < here.size(); i++) {
            assertEquals(here.get(i), there.get(i), "the same sources give the same entries in the same order");
        }
    }

    /** Looks at the installed poms: they need no parent, and bring other projects neither chart libraries nor a logger. */
    private static void assertPublished(Path artifacts) throws IOException {
        for (String artifact : List.of("sim-core", "algorithms", "reports", "scenarios", "orrery-junit")) {
            try (Stream<Path> files = Files.walk(artifacts.resolve(artifact))) {
                List<Path> installed = files.filter(Files::isRegularFile).toList();
                assertTrue(installed.stream().anyMatch(file -> file.toString().endsWith("-sources.jar")));
                Path file = installed.stream()
                        .filter(each -> each.toString().endsWith(".pom"))
                        .findFirst()
                        .orElseThrow();
                String pom = Files.readString(file);
                assertFalse(pom.contains("<parent>"), pom);
                List<String> needed = Arrays.stream(pom.split("<dependency>", -1))
                        .filter(each -> each.matches("(?s).*<artifactId>(jfreechart|microraft|slf4j-nop)<.*"))
                        .filter(each -> !each.contains("<optional>true</optional>"))
                        .toList();
                assertEquals(List.of(), needed);
            }
        }
    }

    /** Returns the entries of a jar with their checksums and times, but for the one that names the commit. */
    private static List<String> entries(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .filter(entry -> !entry.getName().endsWith("/version.properties"))
                    .map(entry -> entry.getName() + " " + entry.getCrc() + " " + entry.getTimeLocal())
                    .toList();
        }
    }
}
