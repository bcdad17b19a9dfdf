package dev.orrery.algorithms.transaction.lock;

import static dev.orrery.algorithms.transaction.lock.LockMode.EXCLUSIVE;
import static dev.orrery.algorithms.transaction.lock.LockMode.INTENTION_EXCLUSIVE;
import static dev.orrery.algorithms.transaction.lock.LockMode.INTENTION_SHARED;
import static dev.orrery.algorithms.transaction.lock.LockMode.SHARED;
import static dev.orrery.algorithms.transaction.lock.LockMode.SHARED_INTENTION_EXCLUSIVE;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A naive lock table without a policy: it searches everything after each change. */
final class LockModel {
    /** The modes that are compatible with each one, as printed by Gray et al., 1976. */
    private static final Map<LockMode, Set<LockMode>> COMPATIBLE = Map.of(
            INTENTION_SHARED, Set.of(INTENTION_SHARED, INTENTION_EXCLUSIVE, SHARED, SHARED_INTENTION_EXCLUSIVE),
            INTENTION_EXCLUSIVE, Set.of(INTENTION_SHARED, INTENTION_EXCLUSIVE),
            SHARED, Set.of(INTENTION_SHARED, SHARED),
            SHARED_INTENTION_EXCLUSIVE, Set.of(INTENTION_SHARED),
            EXCLUSIVE, Set.of());

    /** By object and transaction, the locks. */
    private final Map<String, Map<TransactionId, LockMode>> held = new TreeMap<>();

    /** By object, the requests in the order in which they are granted. */
    private final Map<String, List<Request>> waiting = new LinkedHashMap<>();

    private record Request(TransactionId transaction, LockMode mode, boolean isUpgrade) {}

    private static boolean areCompatible(LockMode one, LockMode other) {
        return COMPATIBLE.getOrDefault(one, Set.of()).contains(other);
    }

    Map<TransactionId, LockMode> holders(String object) {
        return held.computeIfAbsent(object, first -> new TreeMap<>());
    }

    void request(TransactionId transaction, String object, LockMode mode) {
        LockMode before = holders(object).get(transaction);
        LockMode wanted = before == null ? mode : before.and(mode);
        if (wanted == before) {
            return;
        }
        List<Request> queue = waiting.computeIfAbsent(object, first -> new ArrayList<>());
        for (Request request : queue) {
            if (request.transaction().equals(transaction)) {
                queue.set(
                        queue.indexOf(request),
                        new Request(transaction, wanted.and(request.mode()), request.isUpgrade()));
                return;
            }
        }
        int place = before == null
                ? queue.size()
                : (int) queue.stream().filter(Request::isUpgrade).count();
        queue.add(place, new Request(transaction, wanted, before != null));
    }

    /** Returns the transactions that hold a lock or wait for one. */
    Set<TransactionId> transactions() {
        Set<TransactionId> transactions = new TreeSet<>(waitsFor().keySet());
        held.values().forEach(holders -> transactions.addAll(holders.keySet()));
        return transactions;
    }

    void remove(TransactionId transaction) {
        held.values().forEach(holders -> holders.remove(transaction));
        waiting.values()
                .forEach(
                        queue -> queue.removeIf(request -> request.transaction().equals(transaction)));
    }

    /** Grants each request that conflicts with no holder and no earlier request. */
    void grant() {
        waiting.forEach((object, queue) -> {
            for (Request request : List.copyOf(queue)) {
                if (blockers(object, request).isEmpty()) {
                    queue.remove(request);
                    holders(object).put(request.transaction(), request.mode());
                }
            }
        });
    }

    private Set<TransactionId> blockers(String object, Request request) {
        Set<TransactionId> blockers = new TreeSet<>();
        holders(object).forEach((holder, mode) -> {
            if (!areCompatible(mode, request.mode())) {
                blockers.add(holder);
            }
        });
        for (Request earlier : waiting.getOrDefault(object, List.of())) {
            if (earlier.equals(request)) {
                break;
            }
            if (!areCompatible(earlier.mode(), request.mode())) {
                blockers.add(earlier.transaction());
            }
        }
        blockers.remove(request.transaction());
        return blockers;
    }

    /** Returns the transactions that each waiting one waits for. */
    Map<TransactionId, Set<TransactionId>> waitsFor() {
        Map<TransactionId, Set<TransactionId>> edges = new TreeMap<>();
        waiting.forEach((object, queue) ->
                queue.forEach(request -> edges.computeIfAbsent(request.transaction(), first -> new TreeSet<>())
                        .addAll(blockers(object, request))));
        return edges;
    }

    /** Returns the transactions that wait for themselves over others. */
    Set<TransactionId> deadlocked() {
        Map<TransactionId, Set<TransactionId>> reached = waitsFor();
        for (int length = 1; length < reached.size(); length++) {
            reached.values()
                    .forEach(targets -> List.copyOf(targets)
                            .forEach(target -> targets.addAll(reached.getOrDefault(target, Set.of()))));
        }
        Set<TransactionId> members = new TreeSet<>();
        reached.forEach((transaction, targets) -> {
            if (targets.contains(transaction)) {
                members.add(transaction);
            }
        });
        return members;
    }
}
