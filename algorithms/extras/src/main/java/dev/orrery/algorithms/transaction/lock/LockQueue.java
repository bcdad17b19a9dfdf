package dev.orrery.algorithms.transaction.lock;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The locks on one object, and the requests that wait for it. */
final class LockQueue {
    final Object object;
    final Map<TransactionId, LockMode> holders = new TreeMap<>();
    final List<Request> waiting = new ArrayList<>();

    LockQueue(Object object) {
        this.object = object;
    }

    /** A request that waits. */
    record Request(TransactionId transaction, LockMode mode, boolean isUpgrade) {
        private boolean conflicts(TransactionId other, LockMode others) {
            return !others.isCompatible(mode) && !other.equals(transaction);
        }
    }

    boolean isEmpty() {
        return holders.isEmpty() && waiting.isEmpty();
    }

    /** Returns the place of a transaction's request; -1 if it has none. */
    int place(TransactionId transaction) {
        for (int i = 0; i < waiting.size(); i++) {
            if (waiting.get(i).transaction().equals(transaction)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the number of requests for a stronger lock, which come first. */
    int upgrades() {
        int count = 0;
        while (count < waiting.size() && waiting.get(count).isUpgrade()) {
            count++;
        }
        return count;
    }

    /** Returns the transactions that the request at an index waits for: holders, and those before it in the queue. */
    Set<TransactionId> blockers(int place) {
        return new TreeSet<>(blockers(place, 0, Integer.MAX_VALUE));
    }

    /** Returns at most {@code limit} blockers. If {@code from} is positive, it omits the holders and the requests before that index. */
    List<TransactionId> blockers(int place, int from, int limit) {
        Request request = waiting.get(place);
        List<TransactionId> blockers = new ArrayList<>();
        if (from == 0) {
            for (Map.Entry<TransactionId, LockMode> holder : holders.entrySet()) {
                if (blockers.size() < limit && request.conflicts(holder.getKey(), holder.getValue())) {
                    blockers.add(holder.getKey());
                }
            }
        }
        for (int i = from; i < place && blockers.size() < limit; i++) {
            Request earlier = waiting.get(i);
            if (request.conflicts(earlier.transaction(), earlier.mode())) {
                blockers.add(earlier.transaction());
            }
        }
        return blockers;
    }

    /** Returns whether a request waits for a transaction's lock, or for its earlier request. */
    boolean isAwaited(TransactionId transaction) {
        LockMode held = holders.get(transaction);
        LockMode requested = null;
        for (Request request : waiting) {
            if (request.transaction().equals(transaction)) {
                requested = request.mode();
            } else if ((held != null && request.conflicts(transaction, held))
                    || (requested != null && request.conflicts(transaction, requested))) {
                return true;
            }
        }
        return false;
    }

    boolean isBlocked(int place) {
        return !blockers(place, 0, 1).isEmpty();
    }

    /** Returns the state as a value that snapshots can contain. */
    List<Object> state() {
        List<Object> held = new ArrayList<>();
        holders.forEach((holder, mode) -> held.add(List.of(holder.state(), mode.name())));
        List<Object> requested = new ArrayList<>();
        waiting.forEach(request -> requested.add(
                List.of(request.transaction().state(), request.mode().name(), request.isUpgrade())));
        return List.of(object, held, requested);
    }

    /** Returns the queue with a state. */
    static LockQueue of(Object state) {
        List<?> parts = (List<?>) state;
        LockQueue queue = new LockQueue(parts.get(0));
        for (Object each : (List<?>) parts.get(1)) {
            List<?> held = (List<?>) each;
            queue.holders.put(TransactionId.of(held.get(0)), LockMode.valueOf((String) held.get(1)));
        }
        for (Object each : (List<?>) parts.get(2)) {
            List<?> requested = (List<?>) each;
            queue.waiting.add(new Request(
                    TransactionId.of(requested.get(0)), LockMode.valueOf((String) requested.get(1)), (Boolean)
                            requested.get(2)));
        }
        return queue;
    }
}
