package dev.orrery.sim.check;

import dev.orrery.sim.collection.Spans;
import dev.orrery.sim.history.History;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An outage of one client or key, while others get responses.
 *
 * <p>A healthy system also fails some requests. The chance of a series of failures follows from the requests for the same operations whose
 * clients or keys later succeeded again. So one dead key cannot excuse another, however few requests each key gets.
 *
 * @param scope the requests that it affects, such as {@code client c1}, {@code key 8} or {@code key 8 (write)}
 * @param missed the requests that were sent during the outage and did not succeed in time
 * @param chance the probability that any client or key fails so often by chance
 */
public record ScopedOutage(String scope, Outage outage, List<Request> missed, double chance) {
    private static final String CLIENT = "client ";
    private static final double MAX_SUSPICIOUS_CHANCE = 1e-3;
    private static final Pattern CONFLICT =
            Pattern.compile("conflict|deadlock|serializ|(another|older) transaction", Pattern.CASE_INSENSITIVE);

    /**
     * Returns the unlikely outages that are longer than a bound, the least likely first. Times are in nanoseconds.
     *
     * @param from the time from which all clients and keys should succeed
     */
    public static List<ScopedOutage> find(
            List<Request> requests, History history, long from, long bound, long endedAt) {
        Predicate<Request> isMissed = OperationOutage.isMissed(bound);
        List<ScopedOutage> found = new ArrayList<>();
        if (requests.stream().noneMatch(request -> request.endedAt() - from > bound && isMissed.test(request))) {
            return found;
        }
        Search search = new Search(requests, history, isMissed, from, bound, endedAt);
        List<Function<Request, Stream<String>>> dimensions = List.of(
                request -> lostConflict(request, history) ? Stream.empty() : Stream.of(CLIENT + request.client()),
                request -> keys(request, history).map(key -> "key " + key));
        for (Function<Request, Stream<String>> scopes : dimensions) {
            List<ScopedOutage> whole = search.among(scopes);
            found.addAll(
                    whole.isEmpty()
                            ? search.among(request ->
                                    scopes.apply(request).map(scope -> scope + " (" + search.type(request) + ")"))
                            : whole);
        }
        found.sort(Comparator.comparingDouble(ScopedOutage::chance));
        return found;
    }

    /**
     * Returns whether an outage may last until the end of a run, because some client or key has several misses after the last success of
     * their operation. This takes one pass over the requests, which must be in the order in which they were sent.
     */
    public static boolean mayLast(List<Request> requests, long bound) {
        Predicate<Request> isMissed = OperationOutage.isMissed(bound);
        // By client or key, and then by operation, the misses since the last success.
        Map<@Nullable Object, Map<String, Integer>> misses = new LinkedHashMap<>();
        for (Request request : requests) {
            for (Object scope : Arrays.asList(request.client(), request.key())) {
                if (isMissed.test(request)) {
                    misses.computeIfAbsent(scope, _ -> new TreeMap<>()).merge(request.name(), 1, Integer::sum);
                } else if (request.succeeded() && !request.name().equals("txn")) {
                    // A transaction has several keys, and one that only reads does not show that writes work.
                    Map<String, Integer> own = misses.get(scope);
                    if (own != null) {
                        own.remove(request.name());
                    }
                }
            }
        }
        return misses.values().stream()
                .anyMatch(
                        own -> own.values().stream().mapToInt(Integer::intValue).sum() >= OperationOutage.MIN_MISSED);
    }

    /** Returns whether it affects a client, and not a key. */
    public boolean isOfClient() {
        return scope.startsWith(CLIENT);
    }

    /** Returns the time at which its last request was sent, in nanoseconds. */
    public long lastMissAt() {
        return missed.get(missed.size() - 1).sentAt();
    }

    /** Returns whether it lasted until the end of the run, apart from a few gaps between its requests. */
    public boolean lastsUntil(long endedAt) {
        return !outage.answered() && endedAt - outage.to() <= 10 * (outage.length() / missed.size());
    }

    /** Returns the number of keys that failed after the bound and never succeeded again, or 0 if a tenth of the failed keys did. */
    public static int unjudgedKeys(List<Request> requests, History history, long from, long bound) {
        // A request that was just sent can be overdue because its client was busy, which says nothing about its key.
        Predicate<Request> isMissed = OperationOutage.isMissed(bound)
                .and(request -> request.isFinished() || request.serviceTime() > Math.min(bound, request.timeout()));
        Set<Object> failed = new LinkedHashSet<>();
        Set<Object> recovered = new LinkedHashSet<>();
        for (Request request : requests) {
            if (request.sentAt() - from > bound && isMissed.test(request) && !lostConflict(request, history)) {
                keys(request, history).forEach(failed::add);
            } else if (request.succeeded() && !failed.isEmpty()) {
                keys(request, history).filter(failed::contains).forEach(recovered::add);
            }
        }
        return 10 * recovered.size() < failed.size() ? failed.size() - recovered.size() : 0;
    }

    /** Concurrency control need not be fair, so a client may lose every conflict. Some client must still win each key. */
    private static boolean lostConflict(Request request, History history) {
        return request.outcome() == Request.Outcome.FAILED
                && isConflict(String.valueOf(history.get(request.index()).error()));
    }

    /** Returns whether an operation's error reports a conflict with another transaction. */
    public static boolean isConflict(String error) {
        return CONFLICT.matcher(error).find();
    }

    private static Stream<?> keys(Request request, History history) {
        if (request.name().equals("txn") && history.get(request.index()).input() instanceof List<?> steps) {
            return steps.stream()
                    .flatMap(step -> step instanceof List<?> parts
                            ? parts.stream().skip(1).limit(1)
                            : Stream.empty())
                    .distinct();
        }
        return request.key() == null ? Stream.empty() : Stream.of(request.key());
    }

    private record Search(
            List<Request> requests, History history, Predicate<Request> isMissed, long from, long bound, long endedAt) {
        String type(Request request) {
            return OperationOutage.type(request, history);
        }

        List<ScopedOutage> among(Function<Request, Stream<String>> scopes) {
            Map<String, List<Request>> groups = new TreeMap<>();
            requests.forEach(request -> scopes.apply(request)
                    .forEach(scope -> groups.computeIfAbsent(scope, first -> new ArrayList<>())
                            .add(request)));
            long lastSuccess = lastSuccess(requests);
            long firstFaultAt = OperationOutage.firstFaultAt(history, from);
            List<ScopedOutage> suspects = new ArrayList<>();
            Map<String, Sample> usual = new TreeMap<>();
            groups.forEach((scope, own) -> {
                List<Request> healthy = new ArrayList<>(own);
                healthy.removeIf(request -> request.endedAt() >= firstFaultAt && request.sentAt() < from);
                // The failure rate while it worked may be above the usual rate, as with a contended key.
                long last = lastSuccess(healthy);
                healthy.removeIf(request -> request.sentAt() > last);
                Set<Request> failures =
                        new LinkedHashSet<>(healthy.stream().filter(isMissed).toList());
                int others = healthy.size() - failures.size();
                Spans<Request> misses =
                        new Spans<>(own.stream().filter(isMissed).toList(), Request::sentAt, Request::sentAt);
                for (Outage outage : Outages.between(
                        own.stream().map(OperationOutage::asResponse).toList(), from, endedAt)) {
                    if (outage.length() > bound) {
                        // Failures after the last success of all belong to a total outage.
                        List<Request> missed = misses.during(outage.from(), Math.min(outage.to(), lastSuccess));
                        missed.forEach(failures::remove);
                        double rate = failures.size() / (failures.size() + others + 1.0);
                        suspects.add(new ScopedOutage(scope, outage, missed, StrictMath.pow(rate, missed.size())));
                    }
                }
                recovered(own)
                        .forEach(request -> usual.computeIfAbsent(type(request), first -> new Sample())
                                .add(isMissed.test(request)));
            });
            return suspects.stream()
                    .filter(each -> each.missed.size() >= OperationOutage.MIN_MISSED)
                    .map(each -> new ScopedOutage(
                            each.scope,
                            each.outage,
                            each.missed,
                            groups.size() * Math.max(each.chance, chance(each.missed, usual))))
                    .filter(each -> each.chance < MAX_SUSPICIOUS_CHANCE)
                    .toList();
        }

        private static long lastSuccess(List<Request> some) {
            return some.stream()
                    .map(OperationOutage::asResponse)
                    .filter(Request::succeeded)
                    .mapToLong(Request::sentAt)
                    .max()
                    .orElse(0);
        }

        /** Returns the requests of a client or key that a success followed. */
        private Stream<Request> recovered(List<Request> own) {
            long last = lastSuccess(own);
            return own.stream().filter(request -> request.sentAt() >= from && request.sentAt() < last);
        }

        /** Returns the probability that all of some requests fail, by Laplace's rule of succession. */
        private double chance(List<Request> missed, Map<String, Sample> usual) {
            Map<String, Integer> failures = new TreeMap<>();
            double chance = 1;
            for (Request request : missed) {
                Sample sample = usual.getOrDefault(type(request), new Sample());
                int ordinal = failures.merge(type(request), 1, Integer::sum);
                chance *= (sample.missed + ordinal) / (sample.size + ordinal + 1.0);
            }
            return chance;
        }
    }

    private static final class Sample {
        long size;
        long missed;

        void add(boolean isMissed) {
            size++;
            missed += isMissed ? 1 : 0;
        }
    }
}
