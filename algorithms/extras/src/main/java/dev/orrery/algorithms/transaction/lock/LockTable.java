package dev.orrery.algorithms.transaction.lock;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.transaction.lock.LockQueue.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a server, and the transactions that wait for them.
 *
 * <p>Requests for an object are granted in their order, so that none waits forever. A transaction that has a lock and asks for a stronger mode
 * goes before those that have none, since they wait for it. The policy against deadlocks applies to each request, and to the requests
 * that it overtakes. A release makes no transaction wait for a further transaction, so it cannot cause a deadlock.
 */
public final class LockTable {
    private final DeadlockPolicy policy;
    private final Listener listener;
    private final LockRules rules;
    private final Map<Object, LockQueue> queues = new LinkedHashMap<>();
    /** The objects that a transaction holds or waits for. */
    private final Map<TransactionId, Set<Object>> objects = new TreeMap<>();
    /** Transactions that can no longer be aborted here. */
    private final Set<TransactionId> prepared = new TreeSet<>();
    /** The transactions to abort when the present call ends, each with the reason. */
    private final Map<TransactionId, Abort> victims = new LinkedHashMap<>();

    private final List<Granted> granted = new ArrayList<>();
    private boolean busy;

    /** Creates an empty table. */
    public LockTable(DeadlockPolicy policy, LockRules rules, Listener listener) {
        this.policy = policy;
        this.rules = rules;
        this.listener = listener;
    }

    /** A listener for requests that had to wait. It may call the table again. */
    public interface Listener {
        /** Called when a waiting request is granted. */
        void granted(TransactionId transaction, Object object);

        /**
         * Called when a transaction must be aborted. Its locks and requests are gone already.
         *
         * @param object the object of the request that conflicts with it, or that closed a deadlock
         * @param reason the other transactions, as a text
         * @param older a transaction that is older than the victim and goes before it; null if the policy does not compare ages
         */
        void aborted(TransactionId victim, Object object, String reason, @Nullable TransactionId older);

        /**
         * Called when a transaction is chosen to be aborted, while it still has its locks. The table must not be called from here.
         *
         * @param others the transactions that it is aborted for; in a deadlock, all that wait for each other
         */
        default void conflicts(TransactionId victim, Collection<TransactionId> others) {}
    }

    private record Granted(TransactionId transaction, Object object) {}

    private record Abort(
            Object object, String reason, @Nullable TransactionId older) {}

    /**
     * Requests a lock. If the transaction already waits for the object, its request becomes one for both modes.
     *
     * @return whether it is granted at once; otherwise the listener is called, perhaps before this method returns
     */
    public boolean acquire(TransactionId transaction, Object object, LockMode mode) {
        LockQueue queue = queues.computeIfAbsent(object, LockQueue::new);
        LockMode held = queue.holders.get(transaction);
        LockMode wanted = held == null ? mode : held.and(mode);
        if (wanted == held) {
            return true;
        }
        int place = queue.place(transaction);
        if (place >= 0) {
            wanted = wanted.and(queue.waiting.remove(place).mode());
        } else {
            objects.computeIfAbsent(transaction, first -> new LinkedHashSet<>()).add(object);
            place = held == null ? queue.waiting.size() : queue.upgrades();
        }
        Request request = new Request(transaction, wanted, held != null);
        queue.waiting.add(place, request);
        boolean granted = !queue.isBlocked(place);
        if (granted) {
            grant(queue, request);
        }
        if (!granted || held != null) {
            update(queue, request);
            finish();
        }
        // An older transaction that waits for the stronger lock may have aborted this one.
        return granted && queue.holders.containsKey(transaction);
    }

    private void grant(LockQueue queue, Request request) {
        queue.waiting.remove(request);
        LockMode held = queue.holders.get(request.transaction());
        queue.holders.put(request.transaction(), held == null ? request.mode() : rules.upgraded(held, request.mode()));
        holds(request.mode() != LockMode.EXCLUSIVE || queue.holders.size() == 1, "an exclusive lock has one holder");
    }

    /**
     * Grants what can be granted, and applies the policy to the waits that may be new.
     *
     * @param latest the request for which this is called; null if a lock was released
     */
    private void update(LockQueue queue, @Nullable Request latest) {
        boolean needsPolicy = needsPolicy(latest);
        // A cycle can pass through any waiter. Otherwise, a request affects only the requests behind it.
        boolean isAffected = policy.isDetection() || (latest != null && latest.isUpgrade());
        for (int i = 0; i < queue.waiting.size(); i++) {
            Request request = queue.waiting.get(i);
            isAffected |= request.equals(latest);
            if (victims.containsKey(request.transaction())) {
                continue;
            }
            if (!queue.isBlocked(i)) {
                grant(queue, request);
                i--;
                if (latest == null) {
                    granted.add(new Granted(request.transaction(), queue.object));
                }
            } else if (needsPolicy && isAffected && rules.appliesPolicyToQueue()) {
                int before = victims.size();
                apply(queue.object, request, queue.blockers(i));
                needsPolicy = victims.size() == before || needsPolicy(latest);
            } else if (needsPolicy && request.equals(latest)) {
                Set<TransactionId> blockers = queue.blockers(i);
                blockers.retainAll(queue.holders.keySet());
                if (!blockers.isEmpty()) {
                    apply(queue.object, request, blockers);
                }
            }
        }
    }

    /** Returns whether a request can cause an abort. Every new cycle contains the requester, so one search rules out all deadlocks. */
    private boolean needsPolicy(@Nullable Request latest) {
        return latest != null
                && !(policy.isDetection() && cycle(latest.transaction()).isEmpty());
    }

    private void apply(Object object, Request request, Set<TransactionId> blockers) {
        TransactionId transaction = request.transaction();
        switch (policy) {
            case NO_WAIT ->
                abort(transaction, object, "with " + blockers.iterator().next(), blockers, null);
            case WAIT_DIE ->
                blockers.stream()
                        .filter(blocker -> blocker.isOlderThan(transaction))
                        .findFirst()
                        .ifPresent(older -> abort(
                                transaction, object, "with " + older + ", which is older", List.of(older), older));
            case WOUND_WAIT ->
                blockers.stream()
                        .filter(transaction::isOlderThan)
                        .forEach(younger -> abort(
                                younger,
                                object,
                                "with " + transaction + ", which is older",
                                List.of(transaction),
                                transaction));
            case DETECT, PROBES -> {
                // One request can close several cycles.
                List<TransactionId> cycle = cycle(transaction);
                while (!prepared.containsAll(cycle)) {
                    TransactionId youngest = cycle.stream()
                            .filter(member -> !prepared.contains(member))
                            .max(TransactionId::compareTo)
                            .orElse(transaction);
                    abort(youngest, object, "of " + cycle, cycle, Collections.min(cycle));
                    cycle = cycle(transaction);
                }
            }
            case TIMEOUT -> {}
        }
    }

    private void abort(
            TransactionId victim,
            Object object,
            String reason,
            Collection<TransactionId> others,
            @Nullable TransactionId older) {
        if (!prepared.contains(victim) && victims.putIfAbsent(victim, new Abort(object, reason, older)) == null) {
            listener.conflicts(victim, others);
        }
    }

    /** Returns a cycle of transactions that wait for each other, starting with this one; empty if there is none without a victim. */
    private List<TransactionId> cycle(TransactionId from) {
        if (!isAwaited(from)) {
            return List.of();
        }
        Map<TransactionId, @Nullable TransactionId> reachedFrom = new LinkedHashMap<>();
        Map<Object, Map<LockMode, Integer>> visited = new LinkedHashMap<>();
        Deque<TransactionId> left = new ArrayDeque<>(List.of(from));
        while (!left.isEmpty() && !victims.containsKey(from)) {
            TransactionId next = left.remove();
            // The first visit skips the locks of `from` itself, which later visits must find.
            for (TransactionId blocker : waitsFor(next, next.equals(from) ? new LinkedHashMap<>() : visited)) {
                if (blocker.equals(from)) {
                    List<TransactionId> cycle = new ArrayList<>();
                    for (TransactionId member = next; member != null; member = reachedFrom.get(member)) {
                        cycle.add(member);
                    }
                    Collections.reverse(cycle);
                    return cycle;
                }
                if (!reachedFrom.containsKey(blocker) && !victims.containsKey(blocker)) {
                    reachedFrom.put(blocker, next);
                    left.add(blocker);
                }
            }
        }
        return List.of();
    }

    /** Returns the transactions that hold each object. */
    public Map<Object, List<TransactionId>> holders() {
        Map<Object, List<TransactionId>> holders = new LinkedHashMap<>();
        queues.forEach((object, queue) -> {
            if (!queue.holders.isEmpty()) {
                holders.put(object, List.copyOf(queue.holders.keySet()));
            }
        });
        return holders;
    }

    /** Returns whether another transaction waits for this transaction. */
    public boolean isAwaited(TransactionId transaction) {
        for (Object object : objects.getOrDefault(transaction, Collections.emptySet())) {
            if (Objects.requireNonNull(queues.get(object)).isAwaited(transaction)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the transactions that this one waits for, oldest first. */
    public List<TransactionId> waitsFor(TransactionId transaction) {
        return waitsFor(transaction, new LinkedHashMap<>());
    }

    /** Returns the blockers that a search has yet to visit, oldest first. {@code visited} has the search's queue index by object and mode. */
    private List<TransactionId> waitsFor(TransactionId transaction, Map<Object, Map<LockMode, Integer>> visited) {
        List<TransactionId> blockers = new ArrayList<>();
        for (Object object : objects.getOrDefault(transaction, Collections.emptySet())) {
            LockQueue queue = Objects.requireNonNull(queues.get(object));
            int place = queue.place(transaction);
            if (place >= 0) {
                Map<LockMode, Integer> byMode = visited.computeIfAbsent(object, first -> new EnumMap<>(LockMode.class));
                LockMode mode = queue.waiting.get(place).mode();
                blockers.addAll(queue.blockers(place, byMode.getOrDefault(mode, 0), Integer.MAX_VALUE));
                byMode.merge(mode, place, Math::max);
            }
        }
        Collections.sort(blockers);
        for (int i = blockers.size() - 1; i > 0; i--) {
            if (blockers.get(i).equals(blockers.get(i - 1))) {
                blockers.remove(i);
            }
        }
        return blockers;
    }

    /** Marks a transaction as prepared: it keeps its locks until {@link #release}, whatever the policy is. */
    public void prepare(TransactionId transaction) {
        prepared.add(transaction);
    }

    /** Releases all locks and withdraws all requests of a transaction. */
    public void release(TransactionId transaction) {
        remove(transaction);
        finish();
    }

    /** Releases one lock. */
    public void release(TransactionId transaction, Object object) {
        LockQueue queue = queues.get(object);
        if (queue != null && queue.holders.remove(transaction) != null) {
            if (queue.place(transaction) < 0) {
                forget(transaction, object);
            }
            if (queue.isEmpty()) {
                queues.remove(object);
            }
            update(queue, null);
            finish();
        }
    }

    private void forget(TransactionId transaction, Object object) {
        objects.computeIfPresent(transaction, (same, left) -> {
            left.remove(object);
            return left.isEmpty() ? null : left;
        });
    }

    private void remove(TransactionId transaction) {
        prepared.remove(transaction);
        Set<Object> left = objects.remove(transaction);
        for (Object object : left == null ? Collections.emptySet() : left) {
            LockQueue queue = queues.get(object);
            if (queue == null) {
                continue;
            }
            boolean failsToUpgrade = victims.containsKey(transaction)
                    && queue.holders.containsKey(transaction)
                    && queue.place(transaction) >= 0;
            if (failsToUpgrade && !rules.releasesAfterFailedUpgrade()) {
                objects.put(transaction, new LinkedHashSet<>(List.of(object)));
            } else {
                queue.holders.remove(transaction);
            }
            queue.waiting.removeIf(request -> request.transaction().equals(transaction));
            if (queue.isEmpty()) {
                queues.remove(object);
            } else if (rules.wakesAfterAbort() || !victims.containsKey(transaction)) {
                update(queue, null);
            }
        }
    }

    /** Removes the victims, and then calls the listener, which may call this table again. */
    private void finish() {
        if (busy || (victims.isEmpty() && granted.isEmpty())) {
            return;
        }
        busy = true;
        Map<TransactionId, Abort> aborted = new LinkedHashMap<>();
        while (!victims.isEmpty()) {
            Iterator<Map.Entry<TransactionId, Abort>> first = victims.entrySet().iterator();
            Map.Entry<TransactionId, Abort> victim = first.next();
            holds(!prepared.contains(victim.getKey()), "a prepared transaction keeps its locks");
            aborted.put(victim.getKey(), victim.getValue());
            remove(victim.getKey());
            victims.remove(victim.getKey());
        }
        List<Granted> now = new ArrayList<>(granted);
        granted.clear();
        busy = false;
        now.stream()
                .filter(grant -> !aborted.containsKey(grant.transaction()) && isHeld(grant))
                .forEach(grant -> listener.granted(grant.transaction(), grant.object()));
        aborted.forEach((victim, abort) -> listener.aborted(victim, abort.object(), abort.reason(), abort.older()));
    }

    private boolean isHeld(Granted grant) {
        LockQueue queue = queues.get(grant.object());
        return queue != null && queue.holders.containsKey(grant.transaction());
    }

    /** Returns the mode in which a transaction holds an object; null if it does not. */
    public @Nullable LockMode held(TransactionId transaction, Object object) {
        LockQueue queue = queues.get(object);
        return queue == null ? null : queue.holders.get(transaction);
    }

    /**
     * Returns the state as a value that a snapshot can contain, if the objects can be encoded. No transaction may be {@linkplain #prepare
     * prepared}.
     */
    public List<Object> state() {
        List<Object> locked = new ArrayList<>();
        objects.forEach((transaction, all) -> locked.add(List.of(transaction.state(), List.copyOf(all))));
        return List.of(queues.values().stream().map(LockQueue::state).toList(), locked);
    }

    /** Replaces the state by that of another table. */
    public void restore(List<?> state) {
        queues.clear();
        objects.clear();
        for (Object each : (List<?>) state.get(0)) {
            LockQueue queue = LockQueue.of(each);
            queues.put(queue.object, queue);
        }
        for (Object each : (List<?>) state.get(1)) {
            List<?> locked = (List<?>) each;
            objects.put(TransactionId.of(locked.get(0)), new LinkedHashSet<>((List<?>) locked.get(1)));
        }
    }

    /** Returns whether a transaction waits for an object, perhaps for a stronger mode than it has. */
    boolean isWaiting(TransactionId transaction, Object object) {
        LockQueue queue = queues.get(object);
        return queue != null && queue.place(transaction) >= 0;
    }

    /** Returns the transactions that hold an object. */
    List<TransactionId> holders(Object object) {
        LockQueue queue = queues.get(object);
        return queue == null ? List.of() : List.copyOf(queue.holders.keySet());
    }

    /** Returns whether a transaction holds an object or waits for it. */
    boolean isLocked(Object object) {
        return queues.containsKey(object);
    }

    /** Returns the transactions that hold a lock or wait for one, the oldest first. */
    public Set<TransactionId> transactions() {
        return Collections.unmodifiableSet(objects.keySet());
    }
}
