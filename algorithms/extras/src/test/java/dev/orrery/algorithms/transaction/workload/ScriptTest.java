package dev.orrery.algorithms.transaction.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.random.KeyDistribution;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Interaction;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScriptTest {
    private static final long MS = 1_000_000;

    private static Options options(String steps) {
        return Options.of(new Script().options(), Map.of("steps", steps, "every", "10ms"));
    }

    private static Workload workload(String steps) {
        Script script = new Script();
        return script.workload(new WorkloadConfig(options(steps), 2, KeyDistribution.uniform(1), script.mix()));
    }

    @Test
    void eachStepHasTheTimeOfItsLine() {
        Workload workload = workload("c1 begin; c2 append x 1; c1 r x; c2 abort; c1 commit; c2 append y 2");

        assertEquals(500 * MS, workload.scheduledAt(0, 0));
        assertEquals(
                new Invocation(
                        "txn",
                        null,
                        List.of(TransactionWorkload.step("r", "x", null)),
                        new Interaction(List.of(20 * MS), 40 * MS, true)),
                workload.next(0, 0, new RandomStream(1)));
        assertEquals(510 * MS, workload.scheduledAt(1, 0));
        assertEquals(
                new Interaction(List.of(0L), 20 * MS, false),
                workload.next(1, 0, new RandomStream(1)).interaction());
    }

    @Test
    void transactionWithoutAnEndStaysOpenAndIsTheLastOne() {
        Workload workload = workload("c1 append x 1; c1 r x");

        assertEquals(
                new Interaction(List.of(0L, 10 * MS), Interaction.NEVER, false),
                workload.next(0, 0, new RandomStream(1)).interaction());
        assertEquals(Workload.NO_MORE, workload.scheduledAt(0, 1));
        assertEquals(Workload.NO_MORE, workload.scheduledAt(1, 0));
    }

    @ParameterizedTest
    @CsvSource({
        "' ; ', the script has no steps",
        "append x 1, 'append x 1' must start with a client",
        "c1 append x, 'c1 append x' is not a step",
        "c1 w x two, 'c1 w x two' is not a step",
        "c1 w x 1; c2 append y 1, 'c2 append y 1' mixes w and append",
        "c1 commit, 'c1 commit' has no transaction to end",
        "c1 r x; c1 begin, 'c1 begin' must come after c1 commit or c1 abort",
    })
    void invalidScriptIsRefusedWithItsLine(String steps, String message) {
        String error = String.valueOf(assertThrows(IllegalArgumentException.class, () -> options(steps))
                .getMessage());
        assertTrue(error.contains(message), error);
    }

    @Test
    void scriptNeedsAllClientsThatItNames() {
        assertEquals("steps: c3 needs clients: 3, not 2", new Script().validate(2, options("c3 r x; c3 commit")));
    }
}
