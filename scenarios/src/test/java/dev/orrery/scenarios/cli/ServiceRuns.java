package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.sim.system.SetupException;
import dev.orrery.supervisor.NativeProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The set-up of tests that run services, which are shell scripts. Each run has the seed 1. */
abstract class ServiceRuns {
    @TempDir
    Path directory;

    @BeforeAll
    static void requireNativePrograms() {
        assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "this test needs /bin/bash");
        try {
            NativeProgram.command("/bin/bash");
        } catch (SetupException unavailable) {
            assumeTrue(!unavailable.isUnsupported(), unavailable.getMessage());
        }
    }

    String orrery(int exitCode, String... words) {
        CommandLineRun.Outcome outcome = CommandLineRun.orrery(words);
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
        return outcome.out();
    }

    String file(String name) {
        return directory.resolve(name).toString();
    }

    String run(int exitCode, String scenario) throws IOException {
        Files.writeString(directory.resolve("own.yaml"), scenario);
        return orrery(exitCode, "run", file("own.yaml"), "--seed", "1", "--out", file("out"));
    }

    String run(int exitCode, String services, String test, String faults) throws IOException {
        return run(
                exitCode,
                "{name: own, duration: 10s, services: {" + services + "}, test: {timeout: 20s, " + test + "}, faults: ["
                        + faults + "]}");
    }

    RunResult result() throws Exception {
        return SavedRun.result(directory.resolve("out/own/0x1"));
    }

    String failedCheck() throws Exception {
        return Signature.of(result()).map(Signature::check).orElse("");
    }
}
