package dev.orrery.sim.check;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.time.Durations;
import java.util.List;

/**
 * Checks that clients are answered within a bound once the faults are healed, and until the end of the run.
 *
 * <p>A system that never answers violates no safety property; this liveness check finds it. Any of the {@link Outages} after the
 * heal that lasts longer than the bound is a violation, reported with the reason that the system itself gives. So is an {@link
 * OperationOutage}, in which only one operation type does not recover, and a {@link ScopedOutage} of one client or key.
 */
public final class Availability implements HistoryCheck {
    private static final String NAME = "availability";
    private static final int MANY_KEYS = 20;

    private final long healedAt;
    private final long convergeWithin;
    private final long endedAt;
    private final StallReason reason;
    private final List<Request> requests;
    private final List<Request> owed;

    /**
     * Creates the check of one run.
     *
     * @param healedAt virtual nanoseconds at which the faults were healed, at least 0
     * @param convergeWithin the longest outage that is allowed, in nanoseconds, more than 0
     * @param endedAt virtual nanoseconds at which the run ended, at least {@code healedAt}
     * @param reason explains the first outage that was too long
     * @param requests the requests of the history that clients waited for
     * @param owed the requests by which each client and key is judged
     * @throws IllegalArgumentException if a number is out of its range
     */
    public Availability(
            long healedAt,
            long convergeWithin,
            long endedAt,
            StallReason reason,
            List<Request> requests,
            List<Request> owed) {
        if (healedAt < 0 || endedAt < healedAt) {
            throw new IllegalArgumentException(
                    "the run must end after the heal: healed at " + healedAt + " ns, ended at " + endedAt + " ns");
        }
        if (convergeWithin <= 0) {
            throw new IllegalArgumentException("convergeWithin must be greater than 0, not " + convergeWithin + " ns");
        }
        this.healedAt = healedAt;
        this.convergeWithin = convergeWithin;
        this.endedAt = endedAt;
        this.reason = reason;
        this.requests = requests;
        this.owed = owed;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        List<Outage> outages = Outages.between(requests, healedAt, endedAt);
        for (Outage outage : outages) {
            if (outage.length() > convergeWithin) {
                return stalled(
                        history,
                        "no client got a response",
                        outage,
                        outage.answered() ? "" : " (then clients stopped waiting)",
                        oldestWaiting(outage));
            }
        }
        String heal = "the heal at " + Durations.format(healedAt);
        if (outages.isEmpty()) {
            return CheckResult.inconclusive(NAME, "no client sent a request after " + heal);
        }
        Outage first = outages.get(0);
        if (!first.answered()) {
            return CheckResult.inconclusive(
                    NAME,
                    "no client got a response after " + heal + ", but clients waited for only "
                            + Durations.brief(first.length()) + " of the " + allowed());
        }
        List<OperationOutage> partial = OperationOutage.find(requests, history, healedAt, convergeWithin, endedAt);
        for (OperationOutage each : partial) {
            if (each.isCertain()) {
                return stalled(
                        history,
                        "no " + each.name() + " operation succeeded",
                        each.outage(),
                        "",
                        List.of(each.missed().get(0).index()));
            }
        }
        List<ScopedOutage> scoped = ScopedOutage.find(owed, history, healedAt, convergeWithin, endedAt);
        if (!scoped.isEmpty()) {
            return ofScopes(history, scoped);
        }
        if (!partial.isEmpty()) {
            return CheckResult.inconclusive(
                    NAME,
                    "no " + partial.get(0).name() + " operation succeeded after " + heal + ", but its "
                            + partial.get(0).missed().size() + " failures may be chance");
        }
        int rare = ScopedOutage.unjudgedKeys(owed, history, healedAt, convergeWithin);
        if (rare >= MANY_KEYS) {
            return CheckResult.inconclusive(
                    NAME,
                    Counted.of(rare, "key") + " never succeeded again after " + heal
                            + ", but each had too few requests to judge it: use fewer keys");
        }
        List<Outage> later = outages.subList(1, outages.size());
        boolean isQuiet = first.from() - healedAt > convergeWithin;
        return CheckResult.pass(
                NAME,
                (isQuiet
                                ? "the first request after " + heal + " got a response "
                                        + (first.length() == 0
                                                ? "immediately"
                                                : "within " + Durations.brief(first.length()))
                                : "the first response arrived " + Durations.brief(first.to() - healedAt) + " after "
                                        + heal)
                        + ", and later clients waited at most " + Durations.brief(Outages.longest(later))
                        + " for any response; " + allowed()
                        + (owed.isEmpty()
                                ? "; single clients and keys were not judged, because a server stayed faulty"
                                : ""));
    }

    private CheckResult ofScopes(History history, List<ScopedOutage> outages) {
        ScopedOutage worst = outages.get(0);
        List<String> others =
                outages.stream().map(ScopedOutage::scope).distinct().skip(1).toList();
        String what = "no request of " + worst.scope() + " succeeded";
        String likewise = others.isEmpty() ? "" : " (likewise " + Counted.first(5, others) + ")";
        return worst.chance() < OperationOutage.MAX_CHANCE
                ? stalled(
                        history,
                        what,
                        worst.outage(),
                        likewise,
                        List.of(worst.missed().get(0).index()))
                : CheckResult.inconclusive(
                        NAME,
                        what + " for " + Durations.brief(worst.outage().length()) + likewise + ", but its "
                                + worst.missed().size() + " failures may be chance: raise 'duration' or the rate");
    }

    private CheckResult stalled(History history, String what, Outage outage, String ending, List<Integer> operations) {
        String why = reason.between(outage.from(), outage.to());
        String error = operations.stream()
                .filter(index -> index != Request.UNSENT)
                .map(history::get)
                .filter(first -> first.outcome() == Operation.Outcome.FAIL && first.error() != null)
                .map(first -> "; the first request failed with: " + first.error())
                .findFirst()
                .orElse("");
        return CheckResult.fail(
                        NAME,
                        what + " from " + Durations.format(outage.from()) + " to "
                                + Durations.format(outage.to())
                                + ending
                                + ", which is longer than the " + allowed() + " after the heal at "
                                + Durations.format(healedAt) + ": " + (why == null ? "the system gives no reason" : why)
                                + error,
                        operations)
                .ofKind(new ViolationKind("no-recovery", why == null ? "" : why));
    }

    private String allowed() {
        return Durations.format(convergeWithin) + " allowed";
    }

    private List<Integer> oldestWaiting(Outage outage) {
        return requests.stream()
                .filter(operation -> operation.dueAt() <= outage.from())
                .filter(operation -> !operation.isFinished() || operation.endedAt() > outage.from())
                .map(Request::index)
                .limit(1)
                .toList();
    }
}
