package dev.orrery.sim.check;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * An outage of one operation type after the heal, such as writes that fail while reads succeed.
 *
 * <p>A healthy system also fails some requests, because of conflicts or servers that were not healed. So an outage is certain only if
 * its failures are too many for chance. The chance follows from the higher of two failure rates: the same operation's rate without faults,
 * and the other operations' rate during the outage.
 *
 * @param missed the requests that were sent during the outage and did not succeed in time
 */
record OperationOutage(String name, Outage outage, List<Request> missed, boolean isCertain) {

    static final int MIN_MISSED = 3;
    static final double MAX_CHANCE = 1e-6;

    /** The operations for which a rejection is a regular response. */
    private static final List<String> CONDITIONAL = List.of("cas", "try", "acquire");

    /**
     * Returns the outages that are longer than a bound, and either certain or without any success since the heal. The outage with the most
     * failures is first. Times are in nanoseconds.
     */
    static List<OperationOutage> find(
            List<Request> requests, History history, long healedAt, long bound, long endedAt) {
        long firstFaultAt = firstFaultAt(history, healedAt);
        Predicate<Request> isMissed = isMissed(bound);
        TreeSet<String> names = new TreeSet<>();
        for (Request request : requests) {
            if (request.sentAt() >= healedAt && isMissed.test(request)) {
                names.add(type(request, history));
            }
        }
        List<OperationOutage> found = new ArrayList<>();
        for (String name : names) {
            Predicate<Request> isOwn = request -> type(request, history).equals(name);
            // Clients rightly wait for a lock while its holder works.
            List<Request> evidence = requests.stream()
                    .filter(request -> isOwn.test(request) || (request.workNanos() > 0 && request.succeeded()))
                    .map(OperationOutage::asResponse)
                    .toList();
            List<Outage> outages = Outages.between(evidence, healedAt, endedAt);
            for (Outage outage : outages) {
                if (outage.length() <= bound) {
                    continue;
                }
                Predicate<Request> isDuring =
                        request -> request.sentAt() >= outage.from() && request.sentAt() <= outage.to();
                Predicate<Request> isHealthy =
                        request -> request.endedAt() < firstFaultAt || request.sentAt() >= healedAt;
                List<Request> missed = requests.stream()
                        .filter(isOwn.and(isDuring).and(isMissed))
                        .toList();
                double rate = Math.max(
                        rate(requests, isOwn.and(isHealthy).and(isDuring.negate()), isMissed),
                        rate(requests, isOwn.negate().and(isDuring), isMissed));
                double chance = 1;
                for (int i = 0; i < missed.size(); i++) {
                    chance *= rate;
                }
                if (missed.size() >= MIN_MISSED
                        && (chance < MAX_CHANCE || !outages.get(0).answered())) {
                    found.add(new OperationOutage(name, outage, missed, chance < MAX_CHANCE));
                }
            }
        }
        found.sort(Comparator.comparingInt(each -> -each.missed().size()));
        return found;
    }

    /** Returns the operation's name. Transactions that write are a separate type, because read-only transactions can succeed without them. */
    static String type(Request request, History history) {
        boolean writes = request.name().equals("txn")
                && history.get(request.index()).input() instanceof List<?> steps
                && steps.stream()
                        .anyMatch(step -> step instanceof List<?> parts
                                && !parts.isEmpty()
                                && !Keyword.nameOf(parts.get(0)).startsWith("r"));
        return writes ? "writing txn" : request.name();
    }

    static long firstFaultAt(History history, long otherwise) {
        return history.effectiveFaults().stream()
                .mapToLong(History.Fault::at)
                .min()
                .orElse(otherwise);
    }

    static Predicate<Request> isMissed(long bound) {
        return request ->
                (request.missed() && !request.succeeded() && !isRejected(request)) || request.serviceTime() > bound;
    }

    /** Returns a regular rejection as a success, and any other request unchanged. */
    static Request asResponse(Request request) {
        return isRejected(request) ? request.ending(request.endedAt(), Request.Outcome.OK, 0) : request;
    }

    private static boolean isRejected(Request request) {
        return request.outcome() == Request.Outcome.FAILED
                && !request.timedOut()
                && CONDITIONAL.contains(request.name());
    }

    /** Estimates a failure rate by Laplace's rule, which gives one half for an empty sample. */
    private static double rate(List<Request> requests, Predicate<Request> sample, Predicate<Request> isMissed) {
        return (requests.stream().filter(sample.and(isMissed)).count() + 1.0)
                / (requests.stream().filter(sample).count() + 2);
    }
}
