package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.ScopedOutage;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The clients and keys that never succeeded again, although others did. Times are in virtual nanoseconds.
 *
 * @param scopes their descriptions in alphabetical order, such as {@code key 8}
 * @param from the first failure of any of them
 * @param to the last failure of any of them
 */
public record Unrecovered(List<String> scopes, long from, long to) {
    private static final Unrecovered NONE = new Unrecovered(List.of(), 0, 0);

    /** The longest time for which failures may go on without a suspicion. A longer timeout must not hide requests that fail at once. */
    private static final long MAX_BOUND_NANOS = 1_000_000_000;

    /** The number of mean gaps between failures that may remain before the end of a run, if the failures continue. */
    private static final int MAX_GAPS = 10;

    /** Returns the nanoseconds for which requests must have failed at the end of a run to show that something does not work. */
    public static long bound(PlayedRun played) {
        return Math.min(played.scenario().workload().timeout(), MAX_BOUND_NANOS);
    }

    static Unrecovered in(PlayedRun played, MeasuredRequests requests) {
        // Which of a client's concurrent requests fail is arbitrary, so its stand-ins count as the client itself.
        List<Request> byClient = requests.waiting().isEmpty()
                ? List.of()
                : requests.withoutLostRaces().stream()
                        .map(request -> request.by(played.faults().principal(request.client())))
                        .toList();
        List<ScopedOutage> named = ScopedOutage.mayLast(byClient, bound(played)) ? named(played, byClient) : List.of();
        return named.isEmpty()
                ? rareKeys(played, requests.ledger().with(byClient))
                : new Unrecovered(
                        named.stream()
                                .map(ScopedOutage::scope)
                                .distinct()
                                .sorted()
                                .toList(),
                        named.stream().mapToLong(each -> each.outage().from()).reduce(Long.MAX_VALUE, Math::min),
                        named.stream().mapToLong(ScopedOutage::lastMissAt).reduce(0, Math::max));
    }

    private static List<ScopedOutage> named(PlayedRun played, List<Request> requests) {
        long bound = bound(played);
        List<ScopedOutage> found = ScopedOutage.find(requests, played.history(), 0, bound, played.endedAt());
        // A rare key may simply have had no request since the other keys recovered. A client's recovery says nothing
        // about a key.
        Map<Boolean, Long> recoveredAt = new TreeMap<>();
        found.stream()
                .filter(each -> each.outage().answered())
                .forEach(each -> recoveredAt.merge(each.isOfClient(), each.lastMissAt(), Math::max));
        // Larger outages may explain all failures of a smaller one, as when a healthy client asks only for dead keys.
        Set<Integer> explained = new TreeSet<>();
        return found.stream()
                // Some workloads retire their keys, so a short burst of failures shows nothing.
                .filter(each -> each.lastMissAt() - each.missed().get(0).sentAt() > bound)
                .filter(each -> each.lastsUntil(played.endedAt())
                        && each.lastMissAt() - recoveredAt.getOrDefault(each.isOfClient(), 0L) > bound)
                .sorted(Comparator.comparingInt(each -> -each.missed().size()))
                .filter(each -> explained.addAll(
                        each.missed().stream().map(Request::index).toList()))
                .toList();
    }

    /**
     * Finds dead keys that each get too few requests to be named. They show in the second half of the time since the last fault started or
     * ended: clearly more requests fail than before the faults, they do so until the end, and their keys do not succeed again.
     */
    private static Unrecovered rareKeys(PlayedRun played, RequestLedger ledger) {
        List<ExecutedFault> faults = played.faults().effective();
        long end = played.endedAt();
        long bound = bound(played);
        long settledAt = faults.stream()
                .mapToLong(fault -> Math.max(fault.at(), fault.until()))
                .max()
                .orElse(end);
        long from = settledAt + (end - settledAt) / 2;
        if (end - from <= bound) {
            return NONE;
        }
        RequestLedger last = ledger.between(from, end);
        List<Request> missed = last.only(Request::missed).due();
        // Without any success, the outage is total.
        boolean lastsUntilTheEnd = last.counts().ok() > 0
                && missed.size() >= FaultImpact.MIN_REQUESTS
                && end - missed.get(missed.size() - 1).endedAt() <= MAX_GAPS * (end - from) / missed.size()
                && FaultImpact.missesClearlyMore(
                        last.counts(), ledger.between(0, faults.get(0).at()).counts());
        int keys =
                lastsUntilTheEnd ? ScopedOutage.unjudgedKeys(ledger.all(), played.history(), from - bound, bound) : 0;
        return keys == 0
                ? NONE
                : new Unrecovered(
                        List.of(Counted.of(keys, "key")),
                        settledAt,
                        missed.getLast().sentAt());
    }
}
