package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.orrery.sim.check.explain.Decider.Answer;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The limit of decisions for one violation, which is lower the more operations each decision concerns. */
final class BoundedDeciderTest {
    @Test
    void subsetsOfFewOperationsAreLimitedInNumber() {
        assertEquals(500, decisionsOn(1));
    }

    @Test
    void subsetsOfManyOperationsAreLimitedInTotalSize() {
        assertEquals(40, decisionsOn(10_000));
    }

    @Test
    void minimumNumberOfSubsetsIsAlwaysDecided() {
        assertEquals(20, decisionsOn(50_000));
    }

    @Test
    void emptySubsetIsLegalWithoutADecision() {
        Minimizer.BoundedDecider decider = new Minimizer.BoundedDecider(List.of(), operations -> {
            throw new IllegalStateException("an empty subset was decided");
        });

        assertFalse(decider.isIllegal(new BitSet()));
    }

    private static int decisionsOn(int operations) {
        History history = new History();
        for (int i = 0; i < operations; i++) {
            history.invoke(i, "read", null, null, 0, 0);
        }
        BitSet all = new BitSet();
        all.set(0, operations);
        Minimizer.BoundedDecider decider = new Minimizer.BoundedDecider(Interval.of(history), some -> Answer.LEGAL);
        int decisions = 0;
        while (decider.canDecide()) {
            decider.isIllegal(all);
            decisions++;
        }
        return decisions;
    }
}
