package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.model.CounterModel;
import dev.orrery.sim.check.model.InitializedModel;
import org.junit.jupiter.api.Test;

/** Diagnoses of counters. */
final class CounterDiagnosisTest {
    private final RecordedHistory history = new RecordedHistory();

    @Test
    void readBelowTheSumIsAWrongCount() {
        history.ok(0, "increment", null, null);
        history.ok(0, "add", 3, null);
        history.ok(0, "decrement", null, null);
        history.ok(1, "read", null, 4);

        assertEquals("read #3 by client 1 returned 4, although the count was 3 then", history.sentence("counter"));
    }

    @Test
    void concurrentIncrementsWidenThePossibleRange() {
        int more = history.begin(0, "add", 2);
        int less = history.begin(2, "decrement", null);
        history.ok(1, "read", null, 3);
        history.end(more, null);
        history.end(less, null);

        assertEquals(
                "read #2 by client 1 returned 3, although the count was between -1 and 2 then",
                history.sentence("counter"));
    }

    @Test
    void impossibleSumWithinTheRangeHasNoOrder() {
        int two = history.begin(0, "add", 2);
        history.ok(1, "read", null, 1);
        history.end(two, null);

        assertEquals(
                "no order of these 2 operations explains all their responses: none gets past read #1 by"
                        + " client 1, which returned 1",
                history.sentence("counter"));
    }

    @Test
    void laterIncrementsDoNotExplainACount() {
        history.ok(1, "read", null, 1);
        history.ok(0, "increment", null, null);

        assertEquals("read #0 by client 1 returned 1, although the count was 0 then", history.sentence("counter"));
    }

    @Test
    void countStartsFromTheInitialValue() {
        history.ok(1, "read", null, 0);

        assertEquals(
                "read #0 by client 1 returned 0, although the count was 5 then",
                history.sentence(InitializedModel.after(new CounterModel(), "add", 5)));
    }
}
