package dev.orrery.scenarios.run.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.fields.Holder;
import dev.orrery.sim.node.StatePanel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class FieldStateTest {
    private record Cell(long tag, List<Long> values) {}

    private static Map<String, String> state(Holder process) {
        Map<String, String> state = new TreeMap<>();
        FieldState.reader().accept(process, new StatePanel() {
            @Override
            public void show(String name, @Nullable Object value) {
                state.put(name, String.valueOf(value));
            }

            @Override
            public void highlight(String name, @Nullable Object value) {
                show(name, value);
            }
        });
        return state;
    }

    @Test
    void valuesAreNamedByTheirPaths() {
        Holder process = new Holder(Map.of(
                "a", List.of(new Cell(7, List.of(1L)), new Holder(new double[] {0.1})), "b", Set.of("z", "x", "y")));
        assertEquals(
                Map.of("value[a][0]", "{tag: 7, values: [1]}", "value[a][1].value[0]", "0.1", "value[b]", "[x, y, z]"),
                state(process));
    }

    @Test
    void cyclesFunctionsAndForeignObjectsAreOmitted() {
        Holder process = new Holder(null);
        process.value = List.of(process, (Runnable) () -> {}, new Object(), 5);
        assertEquals(Map.of("value[3]", "5"), state(process));
    }

    @Test
    void descriptionReplacesReflection() {
        assertEquals(Map.of("described", "1"), state(new Holder.Described()));
    }

    @Test
    void largeStateIsMarkedAsIncomplete() {
        Map<String, String> state = state(new Holder(new long[10_000]));
        assertTrue(state.size() <= FieldState.MAX_VALUES && state.containsKey(FieldState.INCOMPLETE));
    }
}
