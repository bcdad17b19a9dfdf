package dev.orrery.scenarios.run;

import dev.orrery.scenarios.result.NodeReports.RoleChange;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.RetryLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the outages of a run that its users would notice, and the faults and reports around them.
 *
 * <p>Between any two answers there is a short outage; it counts from 100 ms on, and only if it is ten times as long as the median latency,
 * or lasts a second or half of the measured time. {@link SlowResponses} are not outages.
 * Before the first answer the system starts, which counts from one second on. An outage of one kind of operation, or of some keys, counts from
 * one second on, if several operations failed or waited that long, and other operations succeeded during most of it.
 *
 * <p>A fault is listed as a cause only if it had begun when the outage became noticeable.
 */
final class NoticeableOutages {

    private static final long MIN_NANOS_AT_START = 1_000_000_000;

    /** The minimum duration of a partial outage: longer than a client waits before it sends a lost message again. */
    private static final long MIN_PARTIAL_NANOS = 1_000_000_000;

    /** The minimum number of operations in a partial outage that were not answered, or only after {@link #MIN_PARTIAL_NANOS}. */
    static final int MIN_IN_VAIN = 3;

    /** The maximum number of operations that are listed. */
    private static final int MAX_OPERATIONS = 3;

    /** The maximum number of keys that are named. */
    private static final int MAX_KEYS = 3;

    private final List<Request> operations;
    private final long warmUp;
    private final long endedAt;
    /** The median latency in nanoseconds, without the time for which requests waited in their clients, as they do after an outage. */
    private final long median;

    private final List<ExecutedFault> faults;
    private final List<RoleChange> roles;
    private final StallReason stallReason;
    private final RetryLog retries;

    /** An outage, and the operations that waited in it. It affects some kinds of operations, or some keys, or everything if both are empty. */
    private record Part(Outages.Outage outage, List<String> kinds, String keys, List<Request> waiting) {}

    NoticeableOutages(RequestMetrics requests, RunSetup setup) {
        operations = requests.waiting();
        warmUp = requests.ledger().from();
        endedAt = requests.ledger().until();
        faults = requests.faults();
        roles = setup.reports().roles;
        stallReason = setup.stallReason();
        retries = setup.retries();
        median = LatencyDistribution.of(operations.stream()
                        .filter(request -> request.succeeded() && request.sentAt() >= warmUp)
                        .mapToLong(Request::serviceTime))
                .median();
    }

    /** Returns the outages of all operations, in the order of time. */
    List<Outage> total() {
        return parts().stream().map(this::describe).toList();
    }

    private List<Part> parts() {
        return of(operations).stream()
                .map(outage -> new Part(outage, List.of(), "", waiting(operations, outage)))
                .toList();
    }

    /** Returns the outages of all operations, of kinds of operations and of keys, in the order of time. */
    List<Outage> all() {
        List<Part> found = new ArrayList<>(parts());
        Map<String, List<Request>> kinds =
                operations.stream().collect(Collectors.groupingBy(Request::name, TreeMap::new, Collectors.toList()));
        if (kinds.size() > 1) {
            kinds.forEach((f, ofKind) -> addKind(found, partial(ofKind, List.of(f), "")));
        }
        addNew(found, ofKeys());
        return found.stream()
                .sorted(Comparator.comparingLong(part -> part.outage().from()))
                .map(this::describe)
                .toList();
    }

    private List<Outages.Outage> of(List<Request> some) {
        List<Outages.Outage> all = Outages.between(some, warmUp, endedAt);
        List<Outages.Outage> gaps = all.stream()
                .filter(outage -> outage.length()
                        >= Math.max(warmUp == 0 && outage.equals(all.get(0)) ? MIN_NANOS_AT_START : 0, noticeable()))
                .toList();
        if (gaps.isEmpty()) {
            return gaps;
        }
        SlowResponses slow = new SlowResponses(some, faults);
        return gaps.stream().filter(gap -> !slow.explain(gap)).toList();
    }

    /** Returns the time without an answer that users notice, in nanoseconds. */
    private long noticeable() {
        long measured = endedAt - warmUp;
        return Math.max(
                Outages.MIN_NANOS,
                Math.min(Outages.MIN_MEDIANS * median, Math.min(SlowResponses.ALWAYS_AN_OUTAGE_NANOS, measured / 2)));
    }

    /**
     * Returns the outages of some operations. Time in which their clients were busy with other operations, or in which any client worked, does
     * not count.
     */
    private List<Part> partial(List<Request> some, List<String> kinds, String key) {
        List<Request> asked =
                some.stream().map(request -> request.from(request.sentAt())).toList();
        if (asked.stream().filter(NoticeableOutages::isInVain).count() < MIN_IN_VAIN) {
            return List.of();
        }
        List<Request> andWork = Stream.concat(
                        asked.stream().filter(operation -> !isAtWork(operation)),
                        operations.stream().filter(this::isAtWork))
                .toList();
        return of(andWork).stream()
                .filter(outage -> outage.length() >= MIN_PARTIAL_NANOS)
                .map(outage -> new Part(outage, kinds, key, waiting(asked, outage)))
                .filter(part -> part.waiting().stream()
                                .filter(NoticeableOutages::isInVain)
                                .count()
                        >= MIN_IN_VAIN)
                .toList();
    }

    private boolean isAtWork(Request operation) {
        return operation.workNanos() > 0
                && (operation.succeeded()
                        || (!operation.isFinished() && operation.sentAt() + operation.workNanos() >= endedAt));
    }

    private static boolean isInVain(Request operation) {
        return !operation.succeeded() || operation.latency() >= MIN_PARTIAL_NANOS;
    }

    private static List<Request> waiting(List<Request> some, Outages.Outage outage) {
        return some.stream()
                .filter(operation -> operation.sentAt() < outage.to() && endOf(operation) > outage.from())
                .toList();
    }

    private static long endOf(Request operation) {
        return !operation.isFinished() ? Long.MAX_VALUE : operation.endedAt();
    }

    /** Adds the outages of one kind of operation. If another kind was unavailable at the same time, the longer outage lists both kinds. */
    private static void addKind(List<Part> found, List<Part> parts) {
        for (Part part : parts) {
            found.replaceAll(other -> !other.kinds().isEmpty()
                            && 10 * overlap(part.outage(), other.outage())
                                    > 9 * other.outage().length()
                            && 2 * overlap(part.outage(), other.outage())
                                    > part.outage().length()
                    ? new Part(
                            part.outage().length() > other.outage().length() ? part.outage() : other.outage(),
                            Stream.concat(other.kinds().stream(), part.kinds().stream())
                                    .toList(),
                            "",
                            other.waiting())
                    : other);
        }
        addNew(found, parts);
    }

    /** Adds the outages that are not mostly within one that was found already. */
    private static void addNew(List<Part> found, List<Part> parts) {
        List<Part> added = parts.stream()
                .filter(part -> found.stream()
                        .noneMatch(wider -> 2 * overlap(part.outage(), wider.outage())
                                > part.outage().length()))
                .toList();
        found.addAll(added);
    }

    private static long overlap(Outages.Outage one, Outages.Outage other) {
        return Math.max(0, Math.min(one.to(), other.to()) - Math.max(one.from(), other.from()));
    }

    /** Returns the outages of single keys. Those at the same time become one, as long as the longest, for the keys that were down for most of it. */
    private List<Part> ofKeys() {
        Map<String, List<Request>> keys = operations.stream()
                .filter(operation -> operation.key() != null)
                .collect(Collectors.groupingBy(
                        operation -> String.valueOf(operation.key()), LinkedHashMap::new, Collectors.toList()));
        List<Part> left = new ArrayList<>();
        if (keys.size() > 1) {
            keys.forEach((key, onKey) -> left.addAll(partial(onKey, List.of(), key)));
        }
        left.sort(Comparator.<Part>comparingLong(part -> part.outage().length()).reversed());
        List<Part> merged = new ArrayList<>();
        while (!left.isEmpty()) {
            Outages.Outage longest = left.get(0).outage();
            List<String> concerned = left.stream()
                    .filter(part -> 2 * overlap(part.outage(), longest) > longest.length())
                    .map(Part::keys)
                    .distinct()
                    .toList();
            merged.add(new Part(
                    longest,
                    List.of(),
                    inWords(concerned, keys.size()),
                    left.get(0).waiting()));
            left.removeIf(part -> overlap(part.outage(), longest) > 0);
        }
        return merged;
    }

    private static String inWords(List<String> keys, int all) {
        if (keys.size() > MAX_KEYS) {
            return keys.size() + " of " + all + " keys";
        }
        return keys.size() == 1 ? "key " + keys.get(0) : "keys " + String.join(", ", keys);
    }

    private Outage describe(Part part) {
        Outages.Outage outage = part.outage();
        List<String> active = faults.stream()
                .filter(fault ->
                        fault.at() <= Math.min(noticedAt(part), outage.to()) && fault.activeUntil() >= outage.from())
                .map(ExecutedFault::id)
                .toList();
        Turn turn = outage.answered() ? lastTurn(outage) : null;
        // After the turn the system worked again, so that would be its explanation.
        String reason = stallReason.between(outage.from(), turn == null ? outage.to() : turn.at() - 1);
        String end = turn == null
                ? ""
                : (outage.to() == turn.at() ? "when " : Durations.brief(outage.to() - turn.at()) + " after ")
                        + turn.what()
                        + (waitedForRetry(outage, turn.at()) ? ", when a client retried its request" : "");
        return new Outage(
                outage.from(),
                outage.to(),
                part.kinds().isEmpty() ? part.keys() : Counted.listed(part.kinds()) + " operations",
                active,
                reason == null ? "" : reason,
                outage.answered()
                        ? end
                        : outage.to() == endedAt ? "with the run" : "with its last request, without a recovery",
                longest(part.waiting()));
    }

    /** Returns whether the system would have answered much earlier, had the clients not waited before they sent their requests again. */
    private boolean waitedForRetry(Outages.Outage outage, long turn) {
        for (int retry = retries.size() - 1; retry >= 0 && retries.at(retry) > turn; retry--) {
            if (retries.at(retry) <= outage.to() && retries.at(retry) - turn > outage.length() / 4) {
                int operation = retries.operation(retry);
                return operations.stream().anyMatch(each -> each.index() == operation && each.endedAt() == outage.to());
            }
        }
        return false;
    }

    /** Returns the time at which an outage could be noticed: clients that were at work did not wait for anything else before. */
    private long noticedAt(Part part) {
        long work = part.waiting().stream().mapToLong(Request::workNanos).max().orElse(0);
        return part.outage().from() + Math.max(noticeable(), work);
    }

    private List<Integer> longest(List<Request> waiting) {
        return waiting.stream()
                .sorted(Comparator.comparingLong(operation -> operation.sentAt() - Math.min(endOf(operation), endedAt)))
                .limit(MAX_OPERATIONS)
                .map(Request::index)
                .toList();
    }

    /** An event that may have ended an outage. */
    private record Turn(long at, String what) {}

    /**
     * Returns the latest end of a fault, or the latest change to a role that one node has at a time, such as leader; null if there was none
     * within the outage.
     */
    private @Nullable Turn lastTurn(Outages.Outage outage) {
        Turn last = null;
        for (ExecutedFault fault : faults) {
            if (fault.activeUntil() > (last == null ? outage.from() : last.at())
                    && fault.activeUntil() <= outage.to()) {
                last = new Turn(fault.activeUntil(), fault.id() + " ended");
            }
        }
        for (RoleChange change : roles) {
            boolean isFirst = RoleRank.of(change.role()) == RoleRank.FIRST;
            if (isFirst && change.at() > (last == null ? outage.from() : last.at()) && change.at() <= outage.to()) {
                last = new Turn(change.at(), change.node() + " became " + change.role());
            }
        }
        return last;
    }
}
