package dev.orrery.scenarios.run;

import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The distinction between a slow system and an unavailable one. While all requests are slow, for example on a delayed network, there are
 * gaps between the responses too. Such a gap is not an outage if it is shorter than twice the latency just before or just after it, and
 * most of its requests succeeded. To the clients, a series of stalls looks the same, so a gap that coincides with an effective
 * fault is always an outage.
 */
final class SlowResponses {
    /** The gap that is always an outage. In an overload, the latency can be so long that it would explain any gap. */
    static final long ALWAYS_AN_OUTAGE_NANOS = 1_000_000_000L;

    private static final int FACTOR = 2;

    /** The rounds of requests that define the latency beside a gap, so that a second outage right after it does not count as slowness. */
    private static final int ROUNDS = 3;

    private static final int MIN_REQUESTS = 5;

    private final Request[] byInvocation;
    private final Request[] byCompletion;
    private final long[] invocations;
    private final long[] completions;
    private final long[] failures;

    private final List<ExecutedFault> faults;

    SlowResponses(List<Request> operations, List<ExecutedFault> faults) {
        this.faults = faults;

        byInvocation = operations.stream()
                .filter(operation -> operation.succeeded())
                .sorted(Comparator.comparingLong(Request::sentAt))
                .toArray(Request[]::new);
        byCompletion = byInvocation.clone();
        Arrays.sort(byCompletion, Comparator.comparingLong(Request::endedAt));
        invocations = Arrays.stream(byInvocation).mapToLong(Request::sentAt).toArray();
        completions = Arrays.stream(byCompletion).mapToLong(Request::endedAt).toArray();
        failures = operations.stream()
                .filter(operation -> operation.isFinished() && !operation.succeeded())
                .mapToLong(Request::endedAt)
                .sorted()
                .toArray();
    }

    /** Returns the longest outage among the gaps between responses, in nanoseconds. If no gap is long enough to notice, it is simply the longest gap. */
    static long longestOutage(List<Request> operations, List<ExecutedFault> faults, List<Outage> gaps) {
        long longest = Outages.longest(gaps);
        if (longest < Outages.MIN_NANOS) {
            return longest;
        }
        SlowResponses slow = new SlowResponses(operations, faults);
        // The longest gap is usually an outage, which saves examining the others.
        if (gaps.stream().anyMatch(gap -> gap.length() == longest && !slow.explain(gap))) {
            return longest;
        }
        long outage = 0;
        for (Outage gap : gaps) {
            outage = gap.length() > outage && !slow.explain(gap) ? gap.length() : outage;
        }
        return outage;
    }

    /** Returns whether the latency at the time explains a gap between responses. */
    boolean explain(Outage gap) {
        int before = countBefore(completions, gap.from() + 1);
        int after = countBefore(invocations, gap.to());
        int succeeded = after - before;
        int failed = countBefore(failures, gap.to() + 1) - countBefore(failures, gap.from() + 1);
        if (gap.length() >= ALWAYS_AN_OUTAGE_NANOS
                || failed > succeeded
                || faults.stream().anyMatch(fault -> coincide(fault, gap))) {
            return false;
        }
        // In a queue, a stall adds to a latency that is already long, so the request that ends the gap counts as well.
        long waited = Math.max(gap.length(), before < byCompletion.length ? byCompletion[before].serviceTime() : 0);
        int requests = Math.max(MIN_REQUESTS, ROUNDS * succeeded);
        return areMostlySlow(byCompletion, before - requests, before, waited)
                || areMostlySlow(byInvocation, after, after + requests, waited);
    }

    /** Returns whether a fault and a gap each cover most of the other. */
    private static boolean coincide(ExecutedFault fault, Outage gap) {
        long overlap = Math.min(fault.until(), gap.to()) - Math.max(fault.at(), gap.from());
        return 2 * overlap > Math.max(gap.length(), fault.until() - fault.at());
    }

    /** Returns whether most of the operations in a range took a comparable time. Places beyond the array count as fast. */
    private static boolean areMostlySlow(Request[] operations, int from, int to, long waited) {
        int slow = 0;
        for (int i = Math.max(0, from); i < Math.min(operations.length, to); i++) {
            slow += FACTOR * operations[i].serviceTime() > waited ? 1 : 0;
        }
        return 2 * slow > to - from;
    }

    private static int countBefore(long[] sorted, long time) {
        return Bisection.first(sorted.length, index -> sorted[index] >= time);
    }
}
