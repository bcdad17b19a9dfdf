package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.project.ReadmeIT;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Builds the command line without any host or extra, and uses it as the README says. */
@Tag("long")
@Tag("manual")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the commands are for a POSIX shell")
final class FirstTierTest {
    private static Clone clone;
    private static List<String> modules;

    @BeforeAll
    static void buildTheCommandLine(@TempDir Path home) throws Exception {
        clone = Clone.create(home);
        clone.succeeds(clone.sources(), "mvn -q -Dquick -Dmaven.test.skip -pl scenarios/cli -am package");
        modules = clone.succeeds(clone.sources(), "find . -name target -prune | sed 's|^./||; s|/target$||'")
                .out()
                .lines()
                .filter(module -> !module.equals("target"))
                .sorted()
                .toList();
        Path launcher = home.resolve("bin/orrery");
        Files.delete(launcher);
        Files.writeString(launcher, """
                #!/bin/sh
                exec java -XX:TieredStopAtLevel=1 -Dorrery.command=orrery -cp 'JARS' dev.orrery.scenarios.cli.Orrery "$@"
                """.replace("JARS", classPath()));
        clone.succeeds(home, "chmod +x bin/orrery");
    }

    @AfterAll
    static void removeLinks() throws Exception {
        clone.unlink();
    }

    @Test
    void commandLineNeedsOnlyTheFirstTier() {
        assertEquals(
                List.of(
                        "algorithms",
                        "reports",
                        "reports/balance",
                        "reports/data",
                        "scenarios/cli",
                        "scenarios/language",
                        "scenarios/reproduce",
                        "scenarios/runs",
                        "sim-core"),
                modules);
    }

    @TestFactory
    Stream<DynamicTest> everyCommandDoesWhatTheReadmeSays() throws IOException {
        return ReadmeIT.commands(List.of("README.md"), clone.sources(), clone.environment());
    }

    @Test
    void extrasAreUsageErrors() throws Exception {
        String exitCodes = clone.succeeds(clone.home(), """
                orrery assess raft-steady > /dev/null || echo $?
                orrery run raft-steady --set system.name=multi-paxos-kv > /dev/null || echo $?
                """).out();

        assertEquals("2\n2\n", exitCodes);
    }

    /** Returns the jars that were built, and the libraries of this test. */
    private static String classPath() throws IOException, InterruptedException {
        Path downloaded = Path.of(System.getProperty("maven.repo.local"));
        Stream<Path> libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(jar -> jar.startsWith(downloaded) && !jar.startsWith(downloaded.resolve("dev/orrery")));
        Stream<Path> built = clone.succeeds(
                        clone.sources(),
                        "find . -name '*.jar' -path '*/target/*' ! -name 'original-*' ! -path '*/previous/*'")
                .out()
                .lines()
                .map(clone.sources()::resolve);
        return Stream.concat(built, libraries).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
