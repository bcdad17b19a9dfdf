package dev.orrery.sim.check.eventual;

import dev.orrery.sim.check.ConflictWatch;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.eventual.EventualProperty.Finding;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Uniqueness of generated identifiers of any type. */
final class UniqueIdentifiers implements EventualProperty {
    private static final String GENERATE = "generate";

    @Override
    public String name() {
        return "unique";
    }

    @Override
    public Finding check(ObjectHistory object) {
        Map<Optional<Object>, List<Operation>> receivers = new LinkedHashMap<>();
        for (Interval interval : object.operations()) {
            Operation operation = interval.operation();
            if (!operation.f().equals(GENERATE)) {
                throw new IllegalArgumentException("operation " + operation.index() + " is a " + operation.f()
                        + ", which the unique ID check does not support");
            }
            if (interval.isAnswered()) {
                receivers
                        .computeIfAbsent(Optional.ofNullable(operation.output()), value -> new ArrayList<>())
                        .add(operation);
            }
        }
        List<List<Operation>> repeated =
                receivers.values().stream().filter(all -> all.size() > 1).toList();
        if (repeated.isEmpty()) {
            return new Finding.Kept(receivers.size());
        }
        repeated.forEach(all -> all.sort(Comparator.comparingLong(Operation::completedAt)));
        List<Operation> first = Collections.min(
                repeated, Comparator.comparingLong(all -> all.get(1).completedAt()));
        // The second response shows the violation.
        List<Operation> blamed = new ArrayList<>(first);
        Collections.swap(blamed, 0, 1);
        String others = repeated.size() == 1
                ? ""
                : "; so " + (repeated.size() == 2 ? "was" : "were") + " "
                        + Counted.of(repeated.size() - 1L, "other identifier");
        return new Finding.Broken(
                Anomaly.DUPLICATE_VALUE,
                OperationText.value(first.get(0).output()) + " was generated " + OperationText.times(first.size())
                        + ", for " + OperationText.nameAndClient(first.get(0)) + " and "
                        + OperationText.nameAndClient(first.get(1)) + others,
                blamed);
    }

    @Override
    public HistoryWatch watch() {
        Set<List<@Nullable Object>> issued = new LinkedHashSet<>();
        return new ConflictWatch(operation -> !issued.add(Arrays.asList(operation.key(), operation.output())));
    }

    @Override
    public String evidence(long count) {
        return Counted.of(count, "identifier") + ", all unique";
    }

    @Override
    public @Nullable String notExercised(long count) {
        return count == 1 ? "only one identifier was generated" : null;
    }
}
