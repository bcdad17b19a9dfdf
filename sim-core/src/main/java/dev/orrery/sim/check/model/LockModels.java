package dev.orrery.sim.check.model;

import dev.orrery.sim.history.Operation;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Models of locks and semaphores. */
public final class LockModels {
    private LockModels() {}

    /** A model in which only a rejected operation leaves the state unchanged. */
    abstract static class Rejecting<S> implements BundledModel<S> {
        @Override
        public boolean isReadOnly(Operation operation) {
            return OperationReader.wasRefused(operation);
        }
    }

    /**
     * A lock without an owner: {@code acquire} succeeds if it is free, {@code release} by any client if it is held. Otherwise
     * they are answered {@code false} and change nothing.
     */
    public static final class MutexModel extends Rejecting<Boolean> {

        @Override
        public Boolean initial() {
            return false;
        }

        @Override
        public @Nullable Boolean step(Boolean held, Operation operation) {
            boolean acquires = OperationReader.acquires(operation);
            boolean possible = held != acquires;
            if (OperationReader.wasRefused(operation)) {
                return possible ? null : held;
            }
            return possible ? Boolean.valueOf(acquires) : null;
        }

        @Override
        public String describe(Boolean held) {
            return held ? "held" : "free";
        }
    }

    /**
     * A lock with an owner, optionally reentrant and with fencing tokens: the models of the Jepsen test of Hazelcast's CP
     * subsystem.
     *
     * <p>{@code acquire} succeeds if the lock is free, or held by the same client less often than the lock allows; {@code
     * release} succeeds if the client holds it, and ends one hold. Otherwise they are answered {@code false} and change nothing.
     *
     * <p>A fenced lock answers an acquisition with a fencing token, a whole number: greater than all earlier ones if the lock
     * was free, the current one if its owner acquires it again. Any other answer, and 0, stand for an unknown token.
     */
    public static final class LockModel extends Rejecting<LockModel.Lock> {
        private static final Lock FREE = new Lock(null, 0, OperationReader.NO_FENCE, OperationReader.NO_FENCE);

        /**
         * The state of the lock.
         *
         * @param owner the client that holds it, or null
         * @param holds the number of times that the owner has acquired it and not released it
         * @param fence the fencing token of the owner; 0 if it is unknown or the lock is free
         * @param highest the highest fencing token given out; 0 before the first
         */
        public record Lock(@Nullable String owner, int holds, long fence, long highest) {}

        private final int maxHolds;
        private final boolean fenced;

        private LockModel(int maxHolds, boolean fenced) {
            this.maxHolds = maxHolds;
            this.fenced = fenced;
        }

        /** A lock that only its owner can release, and that cannot be acquired again while it is held. */
        public static LockModel ownerAware() {
            return new LockModel(1, false);
        }

        /** A lock that its owner can acquire twice. */
        public static LockModel reentrant() {
            return new LockModel(2, false);
        }

        /** A lock that answers each acquisition with a greater fencing token than the one before. */
        public static LockModel fenced() {
            return new LockModel(1, true);
        }

        /** A fenced lock that its owner can acquire twice, with the same fencing token. */
        public static LockModel reentrantFenced() {
            return new LockModel(2, true);
        }

        /** The number of times that its owner may hold it at once, at least 1. */
        public int maxHolds() {
            return maxHolds;
        }

        @Override
        public Lock initial() {
            return FREE;
        }

        @Override
        public @Nullable Lock step(Lock lock, Operation operation) {
            Lock after = OperationReader.acquires(operation) ? acquired(lock, operation) : released(lock, operation);
            if (!OperationReader.wasRefused(operation)) {
                return after;
            }
            return after == null ? lock : null;
        }

        private @Nullable Lock acquired(Lock lock, Operation operation) {
            boolean free = lock.owner() == null;
            if (!free && !(operation.client().equals(lock.owner()) && lock.holds() < maxHolds)) {
                return null;
            }
            long fence = fenced ? OperationReader.fence(operation) : OperationReader.NO_FENCE;
            boolean isFirstKnownFence = lock.fence() == OperationReader.NO_FENCE;
            if (fence != OperationReader.NO_FENCE
                    && (isFirstKnownFence ? fence <= lock.highest() : fence != lock.fence())) {
                return null;
            }
            return new Lock(
                    operation.client(),
                    lock.holds() + 1,
                    fence == OperationReader.NO_FENCE ? lock.fence() : fence,
                    Math.max(fence, lock.highest()));
        }

        private static @Nullable Lock released(Lock lock, Operation operation) {
            if (!operation.client().equals(lock.owner())) {
                return null;
            }
            return lock.holds() > 1
                    ? new Lock(lock.owner(), lock.holds() - 1, lock.fence(), lock.highest())
                    : new Lock(null, 0, OperationReader.NO_FENCE, lock.highest());
        }

        @Override
        public boolean knowsClients() {
            return true;
        }

        /** Fencing tokens only grow, so an acquisition with a lower one has become impossible, unless it is a repeated one. */
        @Override
        public boolean canBecomeLegal(Lock lock, Operation operation) {
            long fence = fenced && OperationReader.acquires(operation)
                    ? OperationReader.fence(operation)
                    : OperationReader.NO_FENCE;
            return fence == OperationReader.NO_FENCE
                    || fence > lock.highest()
                    || (maxHolds > 1 && fence == lock.fence());
        }

        @Override
        public String describe(Lock lock) {
            String held = lock.owner() == null
                    ? "free"
                    : "held by " + lock.owner() + (lock.holds() > 1 ? " " + lock.holds() + " times" : "");
            return lock.highest() == OperationReader.NO_FENCE
                    ? held
                    : held + ", the highest fencing token is " + lock.highest();
        }
    }

    /**
     * A semaphore that knows the permits of each client, as Hazelcast's does. {@code acquire} and {@code release} take the
     * number of permits as their argument, by default 1. They are answered {@code false}, and change nothing, if there are too
     * few permits to acquire, or the client holds too few to release.
     */
    public static final class SemaphoreModel extends Rejecting<Map<String, Long>> {
        private final long permits;

        /** @param permits the number of permits; at least 1, or an {@link IllegalArgumentException} */
        public SemaphoreModel(long permits) {
            if (permits < 1) {
                throw new IllegalArgumentException("a semaphore needs at least 1 permit, not " + permits);
            }
            this.permits = permits;
        }

        /** The number of permits. */
        public long permits() {
            return permits;
        }

        /** The number of permits that an operation acquires or releases; an {@link IllegalArgumentException} if it is not a number. */
        public long wanted(Operation operation) {
            return OperationReader.number(operation, 1);
        }

        @Override
        public Map<String, Long> initial() {
            return new TreeMap<>();
        }

        @Override
        public @Nullable Map<String, Long> step(Map<String, Long> held, Operation operation) {
            long wanted = wanted(operation);
            long own = held.getOrDefault(operation.client(), 0L);
            boolean acquires = OperationReader.acquires(operation);
            long inUse = held.values().stream().mapToLong(Long::longValue).sum();
            boolean possible = acquires ? wanted <= permits - inUse : wanted <= own;
            if (OperationReader.wasRefused(operation)) {
                return possible ? null : held;
            }
            return possible ? with(held, operation.client(), acquires ? own + wanted : own - wanted) : null;
        }

        private static Map<String, Long> with(Map<String, Long> held, String client, long permits) {
            Map<String, Long> after = new TreeMap<>(held);
            if (permits == 0) {
                after.remove(client);
            } else {
                after.put(client, permits);
            }
            return after;
        }

        @Override
        public boolean knowsClients() {
            return true;
        }

        @Override
        public String describe(Map<String, Long> held) {
            return held.isEmpty()
                    ? "free"
                    : held.entrySet().stream()
                            .map(holder -> holder.getKey() + " (" + holder.getValue() + ")")
                            .collect(Collectors.joining(" and ", "held by ", ""));
        }
    }

    /**
     * A semaphore without owners, as in fptlin: a count, initially 0, that {@code incr} raises and {@code decr} lowers. A {@code
     * decr} of 0 is answered {@code false} and changes nothing.
     */
    public static final class CountingSemaphoreModel extends Rejecting<Long> {

        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public @Nullable Long step(Long count, Operation operation) {
            if (!operation.f().equals("incr") && !operation.f().equals("decr")) {
                throw OperationReader.unsupported(operation, "counting semaphore");
            }
            if (OperationReader.wasRefused(operation)) {
                return count == 0 ? count : null;
            }
            long after = count + (operation.f().equals("incr") ? 1 : -1);
            return after < 0 ? null : (Long) after;
        }

        @Override
        public boolean commute(Operation one, Operation other) {
            return one.f().equals(other.f()) && isReadOnly(one) == isReadOnly(other);
        }
    }
}
