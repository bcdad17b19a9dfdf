package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.explain.Decider.Answer;
import dev.orrery.sim.check.linearizability.PlainObject;
import dev.orrery.sim.check.linearizability.RandomHistory;
import dev.orrery.sim.check.model.CounterModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ExplainerTest {
    private static final int HISTORIES = Integer.getInteger("histories", 60);

    @ParameterizedTest
    @EnumSource(PlainObject.class)
    void explainedOperationsAreMinimal(PlainObject kind) {
        Model<?> model = new Models().named(kind.model());
        int explained = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            RandomHistory.Shape shape = new RandomHistory.Shape(3, 10, 1, 10, 10, kind.lies());
            History history = RandomHistory.of(kind, shape, seed);
            List<Interval> object = Interval.of(history);
            if (AllOrders.legalOrder(model, object) == null) {
                explained++;
                Explanation explanation = explain(model, object, history);
                String story =
                        "seed " + seed + ": " + ExplanationText.text(explanation, history) + history.operations();
                assertIsMinimal(model, few(object, explanation), story);
                assertFalse(explanation.attempts().isEmpty(), story);
                assertTrue(explanation.operations().contains(explanation.illegalOperation()), story);
                assertFalse(
                        explanation.prefix().contains(explanation.illegalOperation())
                                && explanation.prefix().size() == 1,
                        story);
            }
        }
        assertTrue(explained > HISTORIES / 20, "only " + explained);
    }

    /** An unnamed violation is explained only by "no order of these operations", which is of little help. */
    @ParameterizedTest
    @EnumSource(PlainObject.class)
    void mostViolationsHaveANamedAnomaly(PlainObject kind) {
        Model<?> model = new Models().named(kind.model());
        int explained = 0;
        int unnamed = 0;
        for (long seed = 0; seed < 5L * HISTORIES; seed++) {
            RandomHistory.Shape shape = new RandomHistory.Shape(3, 10, 1, 10, 10, kind.lies());
            History history = RandomHistory.of(kind, shape, seed);
            List<Interval> object = Interval.of(history);
            if (AllOrders.legalOrder(model, object) == null) {
                explained++;
                unnamed += explain(model, object, history).anomaly() == Anomaly.NO_ORDER ? 1 : 0;
            }
        }
        assertTrue(unnamed <= explained / 5, unnamed + " of " + explained + " violations have no name");
    }

    @Test
    void undecidedFirstIllegalAnswerFallsBackToTheLast() {
        int adding = 16;
        History history = new History();
        for (int i = 0; i < adding; i++) {
            history.invoke(i, "add", null, 1L << i, 0, 0);
        }
        history.ok(history.invoke(adding, "read", null, null, 0, 0), 5L, 0);
        history.ok(history.invoke(adding, "read", null, null, 0, 0), 2L, 0);
        for (int i = 0; i < adding; i++) {
            history.ok(i, null, 0);
        }

        Explanation explanation = Explainer.explain(
                new CounterModel(),
                "",
                Interval.of(history),
                List.of(),
                0,
                List.of(),
                operations -> Answer.UNKNOWN,
                index -> index);

        assertEquals(
                "no order of these 18 operations explains all their responses: none gets past add #15 by client 15",
                explanation.sentence());
    }

    private static void assertIsMinimal(Model<?> model, List<Interval> few, String story) {
        assertNull(AllOrders.legalOrder(model, few), story);
        Dependencies dependencies = Dependencies.of(model, few);
        for (int i = 0; i < few.size(); i++) {
            BitSet rest = new BitSet();
            rest.set(0, few.size());
            rest.clear(i);
            dependencies.removeIncomplete(rest);
            assertNotNull(
                    AllOrders.legalOrder(model, rest.stream().mapToObj(few::get).toList()),
                    few.get(i) + " can be left out, " + story);
        }
    }

    private static List<Interval> few(List<Interval> object, Explanation explanation) {
        List<Interval> few = object.stream()
                .filter(interval ->
                        explanation.operations().contains(interval.operation().index()))
                .map(interval ->
                        explanation.pending().contains(interval.operation().index())
                                ? Explainer.unanswered(interval)
                                : interval)
                .toList();
        assertEquals(explanation.operations().size(), few.size());
        return few;
    }

    private static Explanation explain(Model<?> model, List<Interval> object, History history) {
        List<Operation> failed = history.operations().stream()
                .filter(operation -> operation.outcome() == Outcome.FAIL)
                .toList();
        return Explainer.explain(
                model,
                "",
                object,
                List.of(),
                0,
                failed,
                operations -> AllOrders.legalOrder(model, operations) == null ? Answer.ILLEGAL : Answer.LEGAL,
                index -> index);
    }
}
