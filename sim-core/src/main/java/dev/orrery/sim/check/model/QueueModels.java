package dev.orrery.sim.check.model;

import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Models of collections that give out one value at a time. */
public final class QueueModels {
    private QueueModels() {}

    private static boolean foundEmpty(Operation removal) {
        return OperationReader.wasAnswered(removal) && removal.output() == null;
    }

    /**
     * A queue, first in, first out: {@code enqueue} of a value, whose answer is ignored, and {@code dequeue} answered with the
     * oldest value, or null if the queue was empty. {@code peek} has the same answer and leaves the value.
     */
    public static final class QueueModel implements BundledModel<PersistentQueue> {

        @Override
        public PersistentQueue initial() {
            return PersistentQueue.EMPTY;
        }

        @Override
        public @Nullable PersistentQueue step(PersistentQueue queue, Operation operation) {
            return switch (operation.f()) {
                case "enqueue" -> queue.with(OperationReader.requireInput(operation));
                case "dequeue" -> OperationReader.allowsAnswer(operation, queue.first()) ? queue.withoutFirst() : null;
                case "peek" -> OperationReader.allowsAnswer(operation, queue.first()) ? queue : null;
                default -> throw OperationReader.unsupported(operation, "queue");
            };
        }

        @Override
        public boolean isAlwaysLegal(Operation operation) {
            return operation.f().equals("enqueue");
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return operation.f().equals("peek") || (operation.f().equals("dequeue") && foundEmpty(operation));
        }
    }

    /**
     * A double-ended queue: {@code push-front} and {@code push-back} of a value, whose answers are ignored, and {@code
     * pop-front}, {@code pop-back}, {@code peek-front} and {@code peek-back}, answered with the value at that end, or null if
     * the queue was empty. A step takes time in proportion to the length of the queue.
     */
    public static final class DequeModel implements BundledModel<List<Object>> {

        @Override
        public List<Object> initial() {
            return List.of();
        }

        @Override
        public @Nullable List<Object> step(List<Object> queue, Operation operation) {
            int end = operation.f().endsWith("-front") ? 0 : queue.size();
            int last = end == 0 ? 0 : queue.size() - 1;
            switch (operation.f()) {
                case "push-front", "push-back" -> {
                    List<Object> longer = new ArrayList<>(queue);
                    longer.add(end, OperationReader.requireInput(operation));
                    return List.copyOf(longer);
                }
                case "pop-front", "pop-back", "peek-front", "peek-back" -> {
                    if (!OperationReader.allowsAnswer(operation, queue.isEmpty() ? null : queue.get(last))) {
                        return null;
                    }
                    if (queue.isEmpty() || operation.f().startsWith("peek")) {
                        return queue;
                    }
                    List<Object> shorter = new ArrayList<>(queue);
                    shorter.remove(last);
                    return List.copyOf(shorter);
                }
                default -> throw OperationReader.unsupported(operation, "deque");
            }
        }

        @Override
        public boolean isAlwaysLegal(Operation operation) {
            return operation.f().startsWith("push");
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return operation.f().startsWith("peek") || (operation.f().startsWith("pop") && foundEmpty(operation));
        }
    }

    /**
     * A stack, last in, first out: {@code push} of a value, whose answer is ignored, and {@code pop} answered with the newest
     * value, or null if the stack was empty. {@code peek} has the same answer and leaves the value.
     */
    public static final class StackModel implements BundledModel<PersistentList> {

        @Override
        public PersistentList initial() {
            return PersistentList.EMPTY;
        }

        @Override
        public @Nullable PersistentList step(PersistentList stack, Operation operation) {
            return switch (operation.f()) {
                case "push" -> stack.with(OperationReader.requireInput(operation));
                case "pop" -> OperationReader.allowsAnswer(operation, stack.last()) ? stack.withoutLast() : null;
                case "peek" -> OperationReader.allowsAnswer(operation, stack.last()) ? stack : null;
                default -> throw OperationReader.unsupported(operation, "stack");
            };
        }

        @Override
        public boolean isAlwaysLegal(Operation operation) {
            return operation.f().equals("push");
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return operation.f().equals("peek") || (operation.f().equals("pop") && foundEmpty(operation));
        }
    }

    /**
     * A priority queue: {@code insert} of a value, whose answer is ignored, and {@code poll} answered with the least value in
     * {@link ValueOrder}, or null if the queue was empty. {@code peek} has the same answer and leaves the value.
     */
    public static final class PriorityQueueModel implements BundledModel<PersistentBag> {

        @Override
        public PersistentBag initial() {
            return PersistentBag.EMPTY;
        }

        @Override
        public @Nullable PersistentBag step(PersistentBag queue, Operation operation) {
            return switch (operation.f()) {
                case "insert" -> queue.with(OperationReader.requireInput(operation));
                case "poll" -> {
                    Object least = queue.least();
                    yield !OperationReader.allowsAnswer(operation, least)
                            ? null
                            : least == null ? queue : queue.without(least);
                }
                case "peek" -> OperationReader.allowsAnswer(operation, queue.least()) ? queue : null;
                default -> throw OperationReader.unsupported(operation, "priority queue");
            };
        }

        @Override
        public boolean isAlwaysLegal(Operation operation) {
            return operation.f().equals("insert");
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return operation.f().equals("peek") || (operation.f().equals("poll") && foundEmpty(operation));
        }

        @Override
        public boolean commute(Operation one, Operation other) {
            return one.f().equals("insert") && other.f().equals("insert");
        }
    }
}
