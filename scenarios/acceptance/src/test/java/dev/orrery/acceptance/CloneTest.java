package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.golden.GoldenFile;
import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import dev.orrery.scenarios.project.ReadmeIT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Does what a new user does: clones the project, starts the program, installs the libraries, and runs a copy of each example. */
@Tag("long")
@Tag("release")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the commands are for a POSIX shell")
final class CloneTest {
    private static final String INSTALL = "mvn -q -Dquick \"-Dmaven.test.skip\" install";

    private static Clone clone;
    private static Program.Outcome firstStart;

    @BeforeAll
    static void cloneAndInstall(@TempDir Path home) throws Exception {
        clone = Clone.create(home);
        firstStart = clone.succeeds(clone.sources(), "scenarios/orrery --version");
        clone.succeeds(clone.sources(), INSTALL + " -Dmaven.javadoc.skip=false");
    }

    @AfterAll
    static void removeLinks() throws Exception {
        clone.unlink();
    }

    @Test
    void firstStartBuildsTheProgram() {
        assertTrue(firstStart.err().startsWith("orrery: building the program"), firstStart::toString);
        assertTrue(firstStart.out().matches("orrery \\S+ \\(\\S+\\)\\R"), firstStart::toString);
    }

    @Test
    void manualShowsTheTestedInstallCommand() throws IOException {
        assertTrue(Files.readAllLines(ProjectFiles.root().resolve("docs/own-system.md"))
                .contains(INSTALL));
    }

    @Test
    void installedProgramEqualsTheProgramOfThisBuild() throws Exception {
        String out = clone.succeeds(clone.home(), """
                cp repository/dev/orrery/scenarios/*/scenarios-*-all.jar all.jar
                java -jar all.jar validate raft-steady
                """).out();

        assertEquals("raft-steady: valid\n", out);
        assertEquals(entries(ProjectFiles.jar()), entries(clone.home().resolve("all.jar")));
    }

    @Test
    void javadocShowsExactlyTheOfferedTypes() throws Exception {
        Pattern offered = Pattern.compile("(?m)^@API\\(status = [\\w.]*(STABLE|EXPERIMENTAL)");
        Set<String> marked = new TreeSet<>();
        for (String file : clone.succeeds(clone.sources(), "git ls-files '*/src/main/java/*.java' ':!examples'")
                .out()
                .lines()
                .toList()) {
            if (offered.matcher(Files.readString(clone.sources().resolve(file))).find()) {
                marked.add(file.replaceAll(".*/src/main/java/|\\.java$", ""));
            }
        }
        String pages = clone.succeeds(
                        clone.repository(), "for jar in dev/orrery/*/*/*-javadoc.jar; do jar -tf $jar; done")
                .out();

        assertEquals(
                marked,
                pages.lines()
                        .filter(page -> page.matches("dev/[a-z0-9/]+/[A-Z]\\w*\\.html"))
                        .map(page -> page.replace(".html", ""))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Runs the commands in the README of each example, in a copy of its directory. */
    @TestFactory
    @Tag(GoldenFile.TAG)
    List<DynamicNode> eachExampleRunsAloneAsItsReadmeSays() throws Exception {
        clone.succeeds(clone.home(), "cp -R 'a clone/examples' .");
        List<DynamicNode> examples = new ArrayList<>();
        try (Stream<Path> files = Files.list(clone.home().resolve("examples"))) {
            for (Path example : files.filter(Files::isDirectory).sorted().toList()) {
                examples.add(commands(example));
            }
        }
        return examples;
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.9.3", "6.1.3"})
    void simulationTestRunsOnTheOldestAndTheNewestJUnit(String version) throws Exception {
        String name = "junit-" + version;
        clone.succeeds(clone.home(), "cp -R 'a clone/examples/junit-store' " + name);
        Path pom = clone.home().resolve(name).resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("<dependencies>", """
                <dependencyManagement><dependencies><dependency>
                  <groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>VERSION</version>
                  <type>pom</type><scope>import</scope>
                </dependency></dependencies></dependencyManagement>
                <dependencies>""".replace("VERSION", version)));

        String out = clone.succeeds(clone.home().resolve(name), "mvn -B -X test -Dorrery.seeds=2")
                .out();

        assertTrue(out.contains("junit-jupiter-engine-" + version + ".jar") && out.contains("2 seeds passed"), out);
    }

    @ParameterizedTest
    @CsvSource({
        "junit-jupiter, 6.1.3, false",
        "junit-jupiter, 6.1.3, true",
        "junit-jupiter, 5.9.3, false",
        "junit-jupiter-engine, 6.1.3, false"
    })
    void declaredJUnitReplacesTheDefaultWithoutABom(String artifact, String version, boolean isFirst) throws Exception {
        String name = String.join("-", artifact, version, String.valueOf(isFirst));
        clone.succeeds(clone.home(), "cp -R 'a clone/examples/junit-store' " + name);
        Path pom = clone.home().resolve(name).resolve("pom.xml");
        String junit = """
                <dependency>
                  <groupId>org.junit.jupiter</groupId><artifactId>%s</artifactId><version>%s</version><scope>test</scope>
                </dependency>""".formatted(artifact, version);
        String text = Files.readString(pom);
        Files.writeString(
                pom,
                isFirst
                        ? text.replace("<dependencies>", "<dependencies>" + junit)
                        : text.replace("</dependencies>", junit + "</dependencies>"));

        String out = clone.succeeds(clone.home().resolve(name), "mvn -B -X test -Dorrery.seeds=2")
                .out();

        assertTrue(out.contains("junit-jupiter-api-" + version + ".jar") && out.contains("2 seeds passed"), out);
    }

    private static DynamicNode commands(Path example) throws IOException {
        String name = example.getFileName().toString();
        Path alone = Files.move(
                example, Files.createTempDirectory(clone.home(), "user").resolve(name));
        return DynamicContainer.dynamicContainer(
                name, ReadmeIT.commands(List.of("examples/" + name + "/README.md"), alone, clone.environment()));
    }

    @Test
    void installedPomsNeedNoParentAndBringNoChartLibraryOrLogger() throws IOException {
        Path artifacts = clone.repository().resolve("dev/orrery");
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
                    .filter(entry -> !entry.getName().endsWith("/commit.properties"))
                    .map(entry -> entry.getName() + " " + entry.getCrc() + " " + entry.getTimeLocal())
                    .toList();
        }
    }
}
