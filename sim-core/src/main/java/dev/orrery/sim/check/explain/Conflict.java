package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.model.InitializedModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Operations that are not linearizable, with the history of their object: the input from which a violation is diagnosed.
 *
 * @param object all operations on the object
 * @param minimal the few operations that suffice for the violation
 * @param failed the operations that took no effect
 * @param illegal the minimal operation that no legal order can include
 * @param writers the operations that wrote each value
 */
record Conflict(
        Model<?> model,
        List<Interval> object,
        List<Interval> minimal,
        List<Operation> failed,
        Interval illegal,
        Map<Object, List<Interval>> writers) {

    /** Collects the writers of each value. */
    static Conflict of(
            Model<?> model, List<Interval> object, List<Interval> minimal, List<Operation> failed, Interval illegal) {
        Conflict conflict = new Conflict(model, object, minimal, failed, illegal, new LinkedHashMap<>());
        for (Interval interval : object) {
            for (Object value : conflict.written(interval)) {
                conflict.writers.computeIfAbsent(value, v -> new ArrayList<>()).add(interval);
            }
        }
        return conflict;
    }

    /** Whether answers are counts or tokens, which no operation wrote as such. */
    boolean isCounted() {
        return object.stream().map(Interval::operation).anyMatch(OperationValues::isAboutNumbers);
    }

    /** The minimal operations that were answered. */
    List<Interval> answered() {
        return minimal.stream().filter(Interval::isAnswered).toList();
    }

    /** The model of the object, without an initial state that was set from outside. */
    Model<?> kind() {
        return model instanceof InitializedModel<?> begun ? begun.model() : model;
    }

    /** The values that an operation wrote or added; none if it was refused. */
    Set<Object> written(Interval interval) {
        return model.isReadOnly(interval.operation())
                ? Collections.emptySet()
                : OperationValues.written(interval.operation());
    }

    /** The operations that may have written a value, at any time. */
    List<Interval> writers(Object value) {
        return writers.getOrDefault(value, List.of());
    }

    /** The operations that may have written a value before another operation was answered. */
    List<Interval> writersUntil(Object value, Interval answered) {
        return writers(value).stream()
                .filter(writer -> writer.invoked() < answered.returned())
                .toList();
    }
}
