package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.sweep.FailureFolders;
import dev.orrery.scenarios.sweep.Summary;
import dev.orrery.scenarios.sweep.Sweep;
import dev.orrery.scenarios.sweep.SweepPlan;
import dev.orrery.sim.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FailureFoldersTest {
    @TempDir
    private Path folder = Path.of("");

    private final Subject subject = Brittle.subject("throw");

    private Summary failures() throws Exception {
        SweepPlan plan = new SweepPlan(
                "brittle-throw",
                List.of(),
                new Fingerprint("test", subject.sha256(), Map.of()),
                RunOutcome.PASS,
                List.of(),
                SeedRange.parse("2"),
                1,
                1);
        return new Summary(Sweep.run(subject, plan, new Sweep.Limits(1, false, Long.MAX_VALUE), Sweep.Listener.NONE));
    }

    @Test
    void interruptedCommandKeepsEarlierFolders() throws Exception {
        ScenarioArgument argument = new ScenarioArgument("s.yaml", List.of(), subject);
        Path earlier = Files.createDirectories(folder.resolve("brittle-throw/0x0"));
        Files.writeString(earlier.resolve("result.json"), "{}");
        assertEquals(
                List.of(),
                new FailureFolders(argument, folder, Progress.NONE.cancelledWhen(() -> true)).write(failures()));
        assertEquals("{}", Files.readString(earlier.resolve("result.json")));
    }
}
