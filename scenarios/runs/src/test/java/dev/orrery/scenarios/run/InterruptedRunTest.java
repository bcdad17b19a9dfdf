package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import org.junit.jupiter.api.Test;

final class InterruptedRunTest {
    @Test
    void violationInTheFinalCheckDoesNotHideTheInterruption() {
        Subject subject = Brittle.read(Brittle.text("at-the-end").replace("duration: 1s", "duration: 1m"));
        int[] polls = {0};
        RunOutcome outcome = Runs.run(
                        subject,
                        new Seed(7),
                        RunOptions.LEAN.progress(Progress.NONE.cancelledWhen(() -> ++polls[0] > 2)))
                .result()
                .outcome();
        assertEquals(Verdict.FAIL, outcome.verdict());
        assertTrue(outcome.interrupted());
    }
}
