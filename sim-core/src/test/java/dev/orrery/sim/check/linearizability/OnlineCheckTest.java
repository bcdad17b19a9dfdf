package dev.orrery.sim.check.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.check.model.QueueModels.QueueModel;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.synthetic.AtomicRegister;
import dev.orrery.sim.history.synthetic.AtomicRegister.Operations;
import dev.orrery.sim.history.synthetic.ConcurrentClients;
import dev.orrery.sim.random.Probability;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The online check compared with a brute-force search after each event. */
class OnlineCheckTest {
    private static final int HISTORIES = Integer.getInteger("histories", 150);
    private static final int NEVER = -1;

    private OnlineCheck watch = new OnlineCheck(new KeyValueModel());

    @ParameterizedTest
    @EnumSource(PlainObject.class)
    @Tag("slow")
    void violationIsSeenAtTheFirstIllegalEvent(PlainObject object) {
        RandomHistory.Shape shape = new RandomHistory.Shape(3, 8, 2, 10, 5, object.lies() / 2);
        int violated = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            History history = RandomHistory.of(object, shape, seed);
            for (int many = 1; many <= 4; many += 3) {
                OnlineCheck check = new OnlineCheck(new Models().named(object.model()), many);
                int seen = NEVER;
                int expected = NEVER;
                History soFar = new History(check);
                for (int i = 0; i < history.events().size() && expected == NEVER; i++) {
                    EventCopier.append(history.events().get(i), soFar, 0);
                    expected = BruteForceOracle.hasLegalOrder(object, soFar) ? NEVER : i;
                    seen = check.isViolated() ? i : NEVER;
                    String context = "seed " + seed + ", many " + many + ": " + soFar.operations();
                    assertEquals(expected, seen, context);
                }
                violated += expected == NEVER ? 0 : 1;
            }
        }
        assertTrue(violated > HISTORIES / 10, object + ": only " + violated);
    }

    @Test
    void unknownWriteTakesEffectOnceAcrossDroppedOperations() {
        History history = new History(online(new KeyValueModel()));
        history.info(invoke(history, "write", 1), "timed out", 0);
        ok(history, "read", null, 1);
        ok(history, "write", 2, null);
        ok(history, "read", null, 2);
        assertFalse(watch.isViolated());
        ok(history, "read", null, 1);

        assertTrue(watch.isViolated());
    }

    @Test
    void bothOrdersOfConcurrentOperationsStayPossible() {
        for (int first = 1; first <= 2; first++) {
            History history = new History(online(new QueueModel()));
            int one = invoke(history, "enqueue", 1);
            int two = invoke(history, "enqueue", 2);
            history.ok(one, null, 0);
            history.ok(two, null, 0);
            ok(history, "enqueue", 3, null);
            ok(history, "dequeue", null, first);
            ok(history, "dequeue", null, 3 - first);
            assertFalse(watch.isViolated(), "with " + first + " first");
            ok(history, "dequeue", null, first);

            assertTrue(watch.isViolated(), "with " + first + " first");
        }
    }

    @Test
    void longLegalHistoryIsNotViolated() {
        assertFalse(violatesAt(AtomicRegister.ofUniqueValues(Operations.READ_WRITE_CAS, 3)));
    }

    @Test
    void wrongAnswerInALongHistoryIsSeen() {
        assertTrue(violatesAt(
                AtomicRegister.ofUniqueValues(Operations.READ_WRITE_CAS, 3).withErrorAfter(3000)));
    }

    /** A check that drops operations at every moment without a pending one. */
    private OnlineCheck online(Model<?> model) {
        watch = new OnlineCheck(model, 1);
        return watch;
    }

    private static void ok(History history, String f, @Nullable Object input, @Nullable Object answer) {
        history.ok(invoke(history, f, input), answer, 0);
    }

    private static int invoke(History history, String f, @Nullable Object input) {
        return history.invoke(history.size(), f, null, input, 0, 0);
    }

    private static boolean violatesAt(AtomicRegister register) {
        History history = new ConcurrentClients(8, 4000, Probability.percent(1)).run(register, 1);
        OnlineCheck check = new OnlineCheck(new KeyValueModel());
        History soFar = new History(check);
        history.events().forEach(event -> EventCopier.append(event, soFar, 0));
        return check.isViolated();
    }
}
