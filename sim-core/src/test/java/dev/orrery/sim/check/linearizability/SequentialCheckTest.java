package dev.orrery.sim.check.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.SearchBudget;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sequential consistency: examples, and small histories compared with all orders. */
@Tag("seeds")
final class SequentialCheckTest {
    private static final int HISTORIES = Boolean.getBoolean("orrery.allSeeds") ? 600 : 100;

    private final History history = new History();

    @Test
    void anOldValueIsAllowedButNotABackwardsStep() {
        ok(0, "write", "x", 1, null);
        ok(1, "read", "x", null, null);
        ok(1, "read", "x", null, 1);
        assertEquals("3 completed operations have a legal order, but not in real time", check().message());

        ok(1, "read", "x", null, null);
        CheckResult violated = check();
        assertEquals(Outcome.FAIL, violated.outcome());
        assertEquals("""
                no order that preserves each client's order explains all responses: the longest has 3 of 4, and none of \
                these can come next
                  read #3 by client 1 returned nothing, where key x is 1""", violated.message());
        assertEquals(List.of(3), violated.operations());
    }

    @Test
    void severalKeysAreCheckedTogether() {
        ok(0, "write", "x", 1, null);
        ok(0, "read", "y", null, null);
        ok(1, "write", "y", 1, null);
        ok(1, "read", "x", null, null);

        assertEquals(Outcome.FAIL, check().outcome());
    }

    @Test
    void searchEndsWithItsBudget() {
        for (int client = 0; client < 8; client++) {
            for (int i = 0; i < 8; i++) {
                ok(client, "write", "x", 10 * client + i, null);
            }
        }
        ok(9, "read", "x", null, 1);
        ok(9, "read", "x", null, 0);

        assertEquals(
                Outcome.INCONCLUSIVE,
                new SequentialCheck(new KeyValueModel(), SearchBudget.of(1000))
                        .check(history)
                        .outcome());
    }

    @ParameterizedTest
    @EnumSource(
            value = PlainObject.class,
            names = {"KEY_VALUE", "COUNTER", "SET", "QUEUE", "STACK"})
    void verdictsAgreeWithAllOrders(PlainObject object) {
        int legal = 0;
        int decided = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            History random =
                    RandomHistory.of(object, new RandomHistory.Shape(3, 7, 2, 10, 10, 2 * object.lies()), seed);
            if (random.count(Operation.Outcome.OK) == 0) {
                continue;
            }
            Map<Integer, List<Operation>> sessions = new TreeMap<>();
            random.operations().stream()
                    .filter(operation -> operation.outcome() != Operation.Outcome.FAIL)
                    .forEach(operation -> sessions.computeIfAbsent(
                                    random.sessionOf(operation.process()), first -> new ArrayList<>())
                            .add(operation));
            boolean expected =
                    hasOrder(object, List.copyOf(sessions.values()), new int[sessions.size()], new TreeMap<>());
            CheckResult result =
                    new SequentialCheck(new Models().named(object.model()), SearchBudget.of(1_000_000)).check(random);
            assertEquals(
                    expected ? Outcome.PASS : Outcome.FAIL,
                    result.outcome(),
                    "seed " + seed + ": " + random.operations() + result);
            legal += expected ? 1 : 0;
            decided++;
        }
        assertTrue(legal > decided / 10 && legal < decided * 95 / 100, legal + " of " + decided + " are legal");
    }

    private static boolean hasOrder(
            PlainObject object, List<List<Operation>> sessions, int[] positions, Map<String, List<Object>> states) {
        boolean isComplete = true;
        for (int i = 0; i < positions.length; i++) {
            List<Operation> session = sessions.get(i);
            isComplete &= session.subList(positions[i], session.size()).stream()
                    .noneMatch(operation -> operation.outcome() == Operation.Outcome.OK);
            if (positions[i] == session.size()) {
                continue;
            }
            Operation operation = session.get(positions[i]);
            boolean isAnswered = operation.outcome() == Operation.Outcome.OK;
            String key = String.valueOf(operation.key());
            List<Object> after = new ArrayList<>(states.getOrDefault(key, List.of()));
            Object answer = object.perform(
                    after,
                    new PlainObject.Request(operation.f(), operation.input()),
                    operation.client(),
                    isAnswered ? operation.output() : 0L);
            Map<String, List<Object>> changed = new TreeMap<>(states);
            changed.put(key, after);
            positions[i]++;
            boolean found = (!isAnswered && hasOrder(object, sessions, positions, states))
                    || ((!isAnswered || Objects.equals(answer, operation.output()))
                            && hasOrder(object, sessions, positions, changed));
            positions[i]--;
            if (found) {
                return true;
            }
        }
        return isComplete;
    }

    private CheckResult check() {
        return new SequentialCheck(new KeyValueModel(), SearchBudget.of(100_000)).check(history);
    }

    private void ok(int process, String f, String key, @Nullable Object input, @Nullable Object output) {
        long now = history.lastAt();
        history.ok(history.invoke(process, f, key, input, now, now), output, now);
    }
}
