package dev.orrery.scenarios.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import org.junit.jupiter.api.Test;

final class SystemResultTest {
    @Test
    void messagesOfClientsAreNotCounted() {
        FinishedRun run = Runs.run(Brittle.subject("none"), new Seed(7), RunOptions.DEFAULT);
        assertTrue(run.result().messages().stream().anyMatch(kind -> kind.type().equals("Ask") && kind.sent() > 0));
        assertEquals(0, SystemResult.of(run).messages());
    }
}
