package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.Operation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Violations that need more operations than can be tried in all orders: one ticket too many is sold. */
final class ManyOperationsDiagnosisTest {
    private static final int TICKETS = 60;

    private final RecordedHistory history = new RecordedHistory();

    @BeforeEach
    void sellOneTicketTooMany() {
        for (int sold = 0; sold <= TICKETS; sold++) {
            history.ok(0, "buy", null, true);
        }
    }

    @Test
    void theRightAnswerIsThatAfterAllEarlierOperations() {
        assertEquals(
                "buy #60 by client 0 returned true; in a legal order of the preceding operations, it returns false",
                history.sentence(new Tickets() {
                    @Override
                    public String expectedAnswer(Integer left, Operation operation) {
                        return left > 0 ? "true" : "false";
                    }
                }));
    }

    @Test
    void aModelWithoutExpectedAnswersTellsItsState() {
        assertEquals(
                "no order of these 61 operations explains all their responses: none gets past buy #60 by"
                        + " client 0, which returned true; before it, the state is 0 left",
                history.sentence(new Tickets()));
    }

    private static class Tickets implements Model<Integer> {
        @Override
        public Integer initial() {
            return TICKETS;
        }

        @Override
        public @Nullable Integer step(Integer left, Operation operation) {
            boolean isWrong = operation.outcome() == Operation.Outcome.OK
                    && !Boolean.valueOf(left > 0).equals(operation.output());
            return isWrong ? null : (Integer) Math.max(0, left - 1);
        }

        @Override
        public String describe(Integer left) {
            return left + " left";
        }
    }
}
