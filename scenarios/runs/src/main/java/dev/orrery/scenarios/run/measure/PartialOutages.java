package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.Request.Outcome;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The search for the times in which many requests missed their deadlines while others succeeded. Times are in virtual nanoseconds. */
final class PartialOutages {
    /** The percentage of missed requests that a partial outage exceeds. Probes of a dead server stay below it. */
    private static final int MIN_PERCENT = 5;

    private static final long MIN_NANOS = 500_000_000;

    private PartialOutages() {}

    /**
     * Returns the requests of each partial outage: from its first to its last missed request, or to the end of the run if it did not end.
     *
     * @param firstFault the time before which no request counts
     * @param usual the requests of the time without a fault
     * @param known the total outages, and the outages of each zone
     */
    static List<RequestLedger> find(RequestLedger ledger, long firstFault, RequestCounts usual, List<Outage> known) {
        // This percentage has twice the usual odds.
        long percent = Math.max(MIN_PERCENT, 200 * usual.missed() / Math.max(1, usual.decided() + usual.missed()));
        List<Request> requests = ledger.due().stream()
                .filter(request -> request.count() > 0
                        && request.outcome() != Outcome.CANCELLED
                        && request.endedAt() >= firstFault)
                .sorted(Comparator.comparingLong(Request::arrivedAt))
                .toList();
        List<RequestLedger> found = new ArrayList<>();
        int first = 0;
        while (first < requests.size()) {
            int end = endOfStretch(requests, first, percent);
            long from = requests.get(first).arrivedAt();
            long last = requests.get(end - 1).arrivedAt();
            long to = end == requests.size() && ledger.until() - last <= FaultPeriods.QUIET ? ledger.until() : last + 1;
            RequestLedger own = ledger.with(requests.subList(first, end)).between(from, to);
            if (to - from >= MIN_NANOS
                    && own.counts().missed() >= FaultPeriods.MIN_REQUESTS
                    && ImpactTable.missesClearlyMore(own.counts(), usual)
                    && known.stream()
                            .noneMatch(outage -> 4 * (Math.min(outage.to(), to) - Math.max(outage.from(), from))
                                    >= 3 * (to - from))) {
                found.add(own);
            }
            first = end;
        }
        return found;
    }

    /**
     * Returns the index after the request at which the missed requests most exceed a percentage, before a second passes without any. If the
     * run ends before enough successes show a recovery, it returns the number of requests. A request that is still waiting may yet be missed.
     */
    private static int endOfStretch(List<Request> requests, int first, long percent) {
        long lastMiss = requests.get(first).arrivedAt();
        long excess = 0;
        long peak = 0;
        int last = first;
        for (int i = first; i < requests.size(); i++) {
            Request request = requests.get(i);
            boolean isOk = request.outcome() == Outcome.OK;
            excess += request.count() * ((isOk ? 0 : 100) - percent);
            if (excess <= 0 || request.arrivedAt() - lastMiss > FaultPeriods.QUIET) {
                return last + 1;
            }
            lastMiss = isOk ? lastMiss : request.arrivedAt();
            if (request.missed() && excess > peak) {
                peak = excess;
                last = i;
            }
        }
        long expectedMisses = (requests.size() - last - 1) * peak / (100L * (last - first + 1));
        return excess < peak && expectedMisses >= FaultPeriods.MIN_REQUESTS ? last + 1 : requests.size();
    }
}
