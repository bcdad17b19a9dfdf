package dev.orrery.scenarios.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of {@code ring-fs} that failed once, or that stand for many others. */
@Tag("long")
final class FileCampaignTest {
    /** With seed 0x1 of file-disks, freed blocks came back from servers that had not freed theirs yet. */
    @ParameterizedTest
    @CsvSource({
        "campaign/file-storm, 0x1",
        "campaign/file-churn, 0x1",
        "campaign/file-joins, 0x1",
        "campaign/file-disks, 0x1",
        "campaign/file-rot, 0x1",
        "campaign/file-delays, 0x1",
        "campaign/file-programs, 0x1"
    })
    void correctFileSystemPasses(String name, String seed) throws IOException {
        assertPasses(read(name), seed);
    }

    /** The seed showed this before the scenario had slow disks, which are its last fault. */
    @Test
    void blockSurvivesAnOwnerThatLosesItsDiskAfterConfirmingWithSeed0x24() throws IOException {
        Scenario joins = read("campaign/file-joins");
        FaultPlan plan = joins.faults();

        assertPasses(joins.withFaults(new FaultPlan(plan.faults().subList(0, 2), plan.nemesis(), plan.heal())), "0x24");
    }

    private static Scenario read(String name) throws IOException {
        try (InputStream in = Library.open(name)) {
            return Objects.requireNonNull(ScenarioReader.read(name, in).scenario());
        }
    }

    private static void assertPasses(Scenario scenario, String seed) {
        RunResult result = Runs.run(
                        Subject.of(scenario, ScenarioWriter.write(scenario)), Seed.parse(seed), RunOptions.LEAN)
                .result();
        assertEquals(
                Verdict.PASS, result.outcome().verdict(), () -> result.checks().toString());
    }
}
