package dev.orrery.acceptance;

import dev.orrery.scenarios.golden.GoldenFile;
import dev.orrery.scenarios.project.ProjectFiles;
import dev.orrery.scenarios.project.ReadmeIT;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the commands of the manual on the finished program. */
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
}
