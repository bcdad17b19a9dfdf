package dev.orrery.sim.check.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.explain.Decider.Answer;
import dev.orrery.sim.check.explain.Explainer;
import dev.orrery.sim.check.model.CounterModel;
import dev.orrery.sim.check.model.LockModels.MutexModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.synthetic.AtomicMutex;
import dev.orrery.sim.history.synthetic.ConcurrentClients;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Explanations of violations in long histories, with a limit on the number and size of the decisions that they take. */
final class LongExplanationTest {
    private static final int OPERATIONS = 20_000;

    private final Model<Boolean> mutex = new MutexModel();
    private final SearchDecider<Boolean> decider = new SearchDecider<>(mutex, 50_000);
    private int decisions;
    private long operationsDecided;

    @Test
    void twoHoldersInALongHistoryAreExplainedWithFewDecisions() {
        List<Interval> object =
                Interval.of(new ConcurrentClients(20, OPERATIONS).run(new AtomicMutex().withErrorAfter(15_000), 42));
        Explanation explanation = explain(object);
        assertEquals(Anomaly.TWO_HOLDERS, explanation.anomaly(), explanation.sentence());
        assertTrue(
                explanation.operations().size() <= 4, explanation.operations().toString());
        assertTrue(decisions < 100, decisions + " decisions");
        assertTrue(operationsDecided < 20 * OPERATIONS, operationsDecided + " operations");
    }

    @Test
    void explanationIncludesAHoldFromLongBefore() {
        History history = new History();
        acquireAndRelease(history, OPERATIONS / 4);
        ok(history, 1, "acquire");
        for (int i = 0; i < OPERATIONS / 2; i++) {
            history.ok(history.invoke(2, "c2", "acquire", null, null, 0, 0), false, 0);
        }
        ok(history, 2, "acquire");
        Explanation explanation = explain(Interval.of(history));
        assertEquals(Anomaly.TWO_HOLDERS, explanation.anomaly(), explanation.sentence());
        assertEquals(2, explanation.operations().size());
        assertTrue(decisions < 100, decisions + " decisions");
    }

    @Test
    void concurrentIncrementsAreExplainedWithoutAllOrders() {
        int clients = 20;
        History history = new History();
        for (int client = 0; client < clients; client++) {
            history.invoke(client, "increment", null, null, 0, 0);
        }
        for (int client = 0; client < clients; client++) {
            history.ok(client, null, 0);
        }
        history.ok(history.invoke(0, "read", null, null, 0, 0), clients + 1L, 0);
        CountingModel<Long> counter = new CountingModel<>(new CounterModel());

        CheckResult result = new LinearizabilityCheck(counter, 1_000_000).check(history);

        assertEquals(Outcome.FAIL, result.outcome());
        assertTrue(counter.queries() < 1_000_000, counter.queries() + " queries to the model");
    }

    private static void acquireAndRelease(History history, int times) {
        for (int i = 0; i < times; i++) {
            ok(history, i % 3, "acquire");
            ok(history, i % 3, "release");
        }
    }

    private static void ok(History history, int client, String f) {
        history.ok(history.invoke(client, "c" + client, f, null, null, 0, 0), null, 0);
    }

    private Explanation explain(List<Interval> object) {
        return Explainer.explain(mutex, "", object, List.of(), 0, List.of(), this::decide, index -> index);
    }

    private Answer decide(List<Interval> operations) {
        decisions++;
        operationsDecided += operations.size();
        return decider.decide(operations);
    }
}
