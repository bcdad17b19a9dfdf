package dev.orrery.sim.check.eventual;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.eventual.EventualProperty.Finding;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Convergence of a replicated set. An element that a read returned counts as acknowledged. A removed element may be missing or present,
 * unless the same client added it again.
 */
final class ConvergingSet implements EventualProperty {
    private static final int MAX_SHOWN = 5;

    @Override
    public String name() {
        return "eventual";
    }

    @Override
    public Finding check(ObjectHistory object) {
        Map<Object, List<Interval>> adds = new LinkedHashMap<>();
        Map<Object, List<Interval>> removed = new LinkedHashMap<>();
        for (Interval interval : object.operations()) {
            Operation operation = interval.operation();
            switch (operation.f()) {
                case "add", "broadcast" ->
                    adds.computeIfAbsent(element(operation), element -> new ArrayList<>())
                            .add(interval);
                case "remove" ->
                    removed.computeIfAbsent(element(operation), element -> new ArrayList<>())
                            .add(interval);
                case "read" -> {}
                default ->
                    throw new IllegalArgumentException("operation " + operation.index() + " is a " + operation.f()
                            + ", which the convergent set check does not support");
            }
        }
        Map<Object, Interval> firstSeen = new LinkedHashMap<>();
        for (Interval read : object.answered(ConvergingSet::isRead)) {
            Collection<Object> found = elements(read.operation());
            found.forEach(element ->
                    firstSeen.merge(element, read, (one, other) -> one.returned() <= other.returned() ? one : other));
            List<Object> foreign = found.stream()
                    .filter(element -> adds.getOrDefault(element, List.of()).stream()
                            .noneMatch(add -> add.invoked() < read.returned()))
                    .toList();
            if (!foreign.isEmpty()) {
                return foreign(object, read.operation(), foreign, adds);
            }
        }
        firstSeen.keySet().removeAll(removed.keySet());
        return checkFinalReads(object, adds, removed, firstSeen);
    }

    private static Finding checkFinalReads(
            ObjectHistory object,
            Map<Object, List<Interval>> adds,
            Map<Object, List<Interval>> removed,
            Map<Object, Interval> firstSeen) {
        ObjectHistory.FinalReads finals = object.finalReads(ConvergingSet::isRead);
        Set<Object> held = new LinkedHashSet<>();
        for (Interval read : finals.reads()) {
            Collection<Object> found = elements(read.operation());
            Map<Object, Operation> missing = new LinkedHashMap<>();
            for (Map.Entry<Object, List<Interval>> add : adds.entrySet()) {
                Interval acknowledged = add.getValue().stream()
                        .filter(interval -> interval.precedes(read)
                                && removed.getOrDefault(add.getKey(), List.of()).stream()
                                        .allMatch(removal -> removal.precedes(interval)
                                                && removal.operation().process()
                                                        == interval.operation().process()))
                        .findFirst()
                        .orElse(firstSeen.get(add.getKey()));
                if (acknowledged != null && acknowledged.precedes(read)) {
                    held.add(add.getKey());
                    if (!found.contains(add.getKey())) {
                        missing.put(add.getKey(), acknowledged.operation());
                    }
                }
            }
            if (!missing.isEmpty()) {
                return finals.isSettled()
                        ? missing(finals.kind(), read.operation(), missing)
                        : new Finding.Undecided(OperationText.name(read.operation()) + ", the last read, is missing "
                                + OperationText.list(List.copyOf(missing.keySet()))
                                + ", but elements were still being added: add a final read");
            }
        }
        if (finals.reads().isEmpty() && !adds.isEmpty()) {
            return new Finding.Undecided(finals.areMarked() ? "no final read succeeded" : "the set was never read");
        }
        return finals.ifEqual(read -> new LinkedHashSet<>(elements(read)), held.size());
    }

    /** Describes a read's missing elements, each with the operation that acknowledged or returned it. */
    private static Finding missing(String kind, Operation read, Map<Object, Operation> missing) {
        List<Operation> shown = new ArrayList<>(List.of(read));
        missing.values().stream().limit(MAX_SHOWN).forEach(shown::add);
        List<Object> elements = List.copyOf(missing.keySet());
        Operation first = shown.get(1);
        return new Finding.Broken(
                Anomaly.LOST_VALUE,
                "the " + kind + " " + OperationText.nameAndClient(read) + " is missing "
                        + OperationText.list(elements) + ", although " + OperationText.nameAndClient(first)
                        + (isRead(first)
                                ? " had returned " + OperationText.value(elements.get(0))
                                : " had been acknowledged")
                        + " before it started",
                shown);
    }

    private static Finding foreign(
            ObjectHistory object, Operation read, List<Object> foreign, Map<Object, List<Interval>> adds) {
        Object first = foreign.get(0);
        String holds = OperationText.nameAndClient(read) + " contains " + OperationText.list(foreign) + ", ";
        List<Interval> later = adds.getOrDefault(first, List.of());
        return object.unwritten(read, holds, later, add -> first.equals(add.input()) && !isRead(add), "added");
    }

    @Override
    public String evidence(long count) {
        return Counted.of(count, "acknowledged element") + " found at the end, and nothing that was not added";
    }

    private static boolean isRead(Operation operation) {
        return operation.f().equals("read");
    }

    private static Object element(Operation operation) {
        if (operation.input() == null) {
            throw new IllegalArgumentException(
                    "operation " + operation.index() + ", " + operation.f() + ", needs an element");
        }
        return operation.input();
    }

    private static Collection<Object> elements(Operation read) {
        if (read.output() == null) {
            return List.of();
        }
        if (read.output() instanceof Collection<?> elements) {
            return new LinkedHashSet<>(elements);
        }
        throw new IllegalArgumentException("operation " + read.index() + " reads a set but returned " + read.output()
                + ", which is not a collection");
    }
}
