package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes histories of data structures for fastlin or for PolyLin. Both tools check only histories in which each value
 * is inserted once and every outcome is known; others are refused. Values are written as numbers from 0, in reverse
 * order for priority queues.
 *
 * <p>Both tools assume that the remaining values are removed at the end. They assume it too early if the last
 * operations found the structure empty, so these removals are then written explicitly.
 */
final class FastlinWriter {
    /** The structures that both tools support. */
    private static final List<DataStructure> SUPPORTED =
            List.of(DataStructure.QUEUE, DataStructure.STACK, DataStructure.PRIORITY_QUEUE, DataStructure.SET);

    /** The value of a removal that found the structure empty. */
    private static final long EMPTY = -1;

    private final HistoryFormat format;
    private final boolean forPolylin;

    /** @param forPolylin whether to write for PolyLin and not for fastlin */
    FastlinWriter(boolean forPolylin) {
        this.forPolylin = forPolylin;
        this.format = forPolylin ? HistoryFormat.POLYLIN_TEXT : HistoryFormat.FASTLIN_TEXT;
    }

    /** Writes a whole history. */
    void write(History history, Appendable out) throws IOException, UnwritableHistoryException {
        DataStructure structure = structure(history);
        List<Operation> operations = new ArrayList<>();
        for (Operation operation : history.operations()) {
            if (tookEffect(operation)) {
                operations.add(operation);
            }
        }
        Set<Object> inserted = requireUniqueValues(operations);
        Map<Object, Long> numbers = numbers(structure, operations);
        long[] times = IntervalHistory.positions(history, 1);
        boolean usesPolylinTag = forPolylin && structure == DataStructure.PRIORITY_QUEUE;
        out.append("# ")
                .append(usesPolylinTag ? DataStructure.PQUEUE : structure.tag())
                .append('\n');
        for (Operation operation : operations) {
            Object value = value(operation);
            boolean neverInserted = structure == DataStructure.SET && !inserted.contains(value) && !isTrue(operation);
            // fastlin assumes that every value of a set in the file was inserted.
            if (forPolylin || !neverInserted) {
                long number = value == null ? EMPTY : numbers.getOrDefault(value, EMPTY);
                String result = forPolylin ? result(structure, isTrue(operation)) : "";
                int index = operation.index();
                writeLine(
                        out,
                        method(structure, operation) + " " + number + result,
                        times[2 * index],
                        times[2 * index + 1]);
            }
        }
        if (operations.stream().anyMatch(FastlinWriter::foundNothing)) {
            operations.stream()
                    .filter(FastlinWriter::isRemoval)
                    .forEach(operation -> inserted.remove(value(operation)));
            long end = history.events().size() + 1L;
            String removal = List.copyOf(structure.operations().keySet()).get(1);
            for (Object remaining : inserted) {
                String result = forPolylin ? result(structure, true) : "";
                writeLine(out, removal + " " + numbers.get(remaining) + result, end, end + 1);
            }
        }
    }

    private static void writeLine(Appendable out, String operation, long start, long end) throws IOException {
        out.append(operation + " " + start + " " + end + "\n");
    }

    /** Returns PolyLin's column with the result, which only sets have. */
    private static String result(DataStructure structure, boolean result) {
        if (structure != DataStructure.SET) {
            return "";
        }
        return result ? " 1" : " 0";
    }

    /** Returns the name of a method. In fastlin, an operation that left a set unchanged is written as a lookup. */
    private String method(DataStructure structure, Operation operation) {
        if (structure != DataStructure.SET || forPolylin) {
            return structure.operations().entrySet().stream()
                    .filter(method -> method.getValue().equals(operation.f()))
                    .findFirst()
                    .orElseThrow()
                    .getKey();
        }
        boolean result = isTrue(operation);
        return switch (operation.f()) {
            case "add" -> result ? "insert" : "contains_true";
            case "remove" -> result ? "remove" : "contains_false";
            default -> result ? "contains_true" : "contains_false";
        };
    }

    private DataStructure structure(History history) throws UnwritableHistoryException {
        for (DataStructure structure : SUPPORTED) {
            if (history.operations().stream()
                    .allMatch(operation -> structure.operations().containsValue(operation.f()))) {
                return structure;
            }
        }
        throw new UnwritableHistoryException(format.text() + " supports one queue, stack, priority queue or set; "
                + "this history has other operations");
    }

    /** Returns whether the operation took effect, and throws if that is unknown. */
    private boolean tookEffect(Operation operation) throws UnwritableHistoryException {
        if (operation.key() != null) {
            throw new UnwritableHistoryException(operation, "has a key; select one key with --key");
        }
        return switch (operation.outcome()) {
            case OK -> {
                boolean hasResult = DataStructure.SET.operations().containsValue(operation.f());
                if (hasResult && !(operation.output() instanceof Boolean)) {
                    throw new UnwritableHistoryException(operation, "does not return true or false");
                }
                yield true;
            }
            case FAIL -> false;
            case INFO, OPEN ->
                throw new UnwritableHistoryException(
                        operation, "has an unknown outcome, which " + format.text() + " cannot express");
        };
    }

    /** Returns all values that were inserted, and throws if one was inserted twice. */
    private Set<Object> requireUniqueValues(List<Operation> operations) throws UnwritableHistoryException {
        Set<Object> inserted = new LinkedHashSet<>();
        for (Operation operation : operations) {
            Object value = value(operation);
            if (isInsertion(operation) && value != null && !inserted.add(value)) {
                throw new UnwritableHistoryException(
                        operation,
                        "inserts " + value + " again, but " + (forPolylin ? "PolyLin" : "fastlin")
                                + " requires unique values");
            }
        }
        return inserted;
    }

    private static boolean isRemoval(Operation operation) {
        return List.of("dequeue", "pop", "poll", "remove").contains(operation.f())
                && !Boolean.FALSE.equals(operation.output());
    }

    private static boolean foundNothing(Operation operation) {
        return value(operation) == null || Boolean.FALSE.equals(operation.output());
    }

    private static boolean isInsertion(Operation operation) {
        return DataStructure.inserts(operation.f()) && !Boolean.FALSE.equals(operation.output());
    }

    private Map<Object, Long> numbers(DataStructure structure, List<Operation> operations)
            throws UnwritableHistoryException {
        Set<Object> values = new LinkedHashSet<>();
        for (Operation operation : operations) {
            Object value = value(operation);
            if (value != null) {
                values.add(value);
            }
            if (structure == DataStructure.PRIORITY_QUEUE && value != null && !(value instanceof Long)) {
                throw new UnwritableHistoryException(
                        operation,
                        "has the value " + value + ", but priority queues of " + format.text() + " hold only integers");
            }
        }
        Map<Object, Long> numbers = new LinkedHashMap<>();
        if (structure == DataStructure.PRIORITY_QUEUE) {
            Set<Object> leastFirst = new TreeSet<>(values);
            leastFirst.forEach(value -> numbers.put(value, (long) leastFirst.size() - 1 - numbers.size()));
            return numbers;
        }
        ValueNumbering plain = ValueNumbering.of(values, 0, Integer.MAX_VALUE);
        values.forEach(value -> numbers.put(value, plain.of(value)));
        return numbers;
    }

    private static boolean isTrue(Operation operation) {
        return Boolean.TRUE.equals(operation.output());
    }

    private static @Nullable Object value(Operation operation) {
        return operation.input() == null ? operation.output() : operation.input();
    }
}
