package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.run.measure.Stretches.Stretch;
import dev.orrery.sim.request.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The clients that a fault has cut off. Such a client had no success while the fault lasted, although it sent another request after a
 * different client had succeeded. One request that hangs shows nothing, because an outage that has ended may have lost it.
 * Its wait is no evidence of an outage of all clients.
 */
final class CutOffClients {
    private CutOffClients() {}

    /**
     * Returns the requests without the waits of clients that were cut off; empty if no client was.
     *
     * @param principal returns the client that a stand-in sends requests for
     */
    static List<Request> without(List<Request> requests, Stretches stretches, UnaryOperator<String> principal) {
        if (stretches.all.size() == 1) {
            return List.of();
        }
        List<Request> kept = new ArrayList<>(requests.size());
        boolean hasAny = false;
        List<List<Request>> divided = stretches.divide(requests);
        for (int i = 0; i < divided.size(); i++) {
            Stretch stretch = stretches.all.get(i);
            Set<String> cutOff = stretch.active().isEmpty() ? Set.of() : in(stretch, divided.get(i), principal);
            hasAny |= !cutOff.isEmpty();
            for (Request request : divided.get(i)) {
                if (cutOff.isEmpty() || !cutOff.contains(principal.apply(request.client()))) {
                    kept.add(request);
                } else if (request.endedAt() >= stretch.until() && (request.succeeded() || !request.isFinished())) {
                    kept.add(request.from(stretch.until()));
                }
            }
        }
        return hasAny ? kept : List.of();
    }

    private static Set<String> in(Stretch stretch, List<Request> requests, UnaryOperator<String> principal) {
        List<Request> successes = new ArrayList<>();
        Map<String, long[]> waits = new LinkedHashMap<>();
        for (Request request : requests) {
            if (request.succeeded() && request.endedAt() < stretch.until()) {
                successes.add(request);
            } else {
                long[] wait = waits.computeIfAbsent(principal.apply(request.client()), first ->
                        new long[] {Math.max(stretch.from(), request.sentAt()), 0});
                wait[1] = Math.max(wait[1], request.sentAt());
            }
        }
        for (int i = 0; i < successes.size() && !waits.isEmpty(); i++) {
            waits.remove(principal.apply(successes.get(i).client()));
        }
        Set<String> cutOff = new LinkedHashSet<>();
        waits.forEach((client, wait) -> {
            if (successes.stream().anyMatch(other -> other.sentAt() > wait[0] && other.endedAt() < wait[1])) {
                cutOff.add(client);
            }
        });
        return cutOff;
    }
}
