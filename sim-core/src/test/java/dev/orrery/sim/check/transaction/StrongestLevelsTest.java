package dev.orrery.sim.check.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.history.History;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The strongest levels that a result names, compared with the verdicts of these levels when they are asked for. */
@Tag("seeds")
final class StrongestLevelsTest {
    private static final int HISTORIES = Boolean.getBoolean("orrery.allSeeds") ? 400 : 80;
    private static final RandomTransactions.Shape SHAPE =
            new RandomTransactions.Shape(TransactionModel.RW_REGISTER, 7, 4, 3, 3, 10, true);

    @Test
    void namedLevelsPassAndStrongerOnesFail() throws Exception {
        assertEquals(0, compare(SearchLimits.DEFAULT.steps()));
    }

    @Test
    void aLevelThatWasNotDecidedWithinTheBudgetDoesNotCountAsRefuted() throws Exception {
        assertTrue(compare(1) > 0);
    }

    /** Returns the number of levels that were not decided. */
    private static int compare(long steps) throws Exception {
        IsolationLevel asked = IsolationLevel.named("serializable").orElseThrow();
        int notDecided = 0;
        int violated = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = RandomTransactions.of(SHAPE, seed);
            TransactionAnalysis analysis = TransactionAnalysis.of(
                    TransactionModel.RW_REGISTER,
                    history,
                    new SearchLimits(asked, steps, SearchLimits.DEFAULT.bytes()));
            List<IsolationLevel> strongest = analysis.strongestLevels();
            List<IsolationLevel> undecided = analysis.undecidedLevels();
            notDecided += undecided.size();
            for (IsolationLevel level : IsolationLevel.all()) {
                boolean fails = TransactionCheck.of(TransactionModel.RW_REGISTER, level)
                                .check(history)
                                .outcome()
                        == Outcome.FAIL;
                boolean isNamed = strongest.stream().anyMatch(named -> named.implies(level));
                boolean isOpen = undecided.stream().anyMatch(named -> named.implies(level));
                if (isNamed || !isOpen) {
                    assertEquals(!isNamed, fails, "seed " + seed + ", " + level.name() + ": " + analysis);
                }
                violated += fails ? 1 : 0;
            }
        }
        assertTrue(violated > HISTORIES, violated + " levels are violated");
        return notDecided;
    }
}
