package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.NodeReports.RoleChange;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.driver.DriverConfig;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.RetryLog;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The outages of a run that its users would notice, with the recorded facts around them. */
record NoticeableOutages(MeasuredRequests requests, PlayedRun played) {
    /** The maximum number of operations that are listed. */
    private static final int MAX_OPERATIONS = 3;

    private static final String WITH_THE_RUN = "with the run";

    /** Returns the outages in the order of time. */
    List<Outage> all() {
        return requests.noticeableOutages().stream().map(this::describe).toList();
    }

    /** Returns the partial outages after the first fault, in the order of time. */
    List<Outage> partial(ImpactTable impact) {
        if (requests.faults().isEmpty() || impact.worstFirst().stream().allMatch(period -> period.missed() == 0)) {
            return List.of();
        }
        List<Outages.Outage> known = Stream.concat(
                        Stream.of(""), played.setup().simulation().history().zones().stream())
                .flatMap(zone -> requests.inZone(zone).noticeableOutages().stream())
                .toList();
        return PartialOutages.find(
                        requests.ledger(),
                        requests.faults().get(0).at(),
                        impact.periods().get(0).requests(),
                        known)
                .stream()
                .map(this::describe)
                .toList();
    }

    private Outage describe(RequestLedger own) {
        RequestCounts counts = own.counts();
        return new Outage(
                own.from(),
                own.until(),
                Math.min(counts.ok() > 0 ? 99 : 100, Overloads.percent(counts.missed(), counts.decided())) + "% of the "
                        + Counted.of(counts.decided(), "request"),
                activeAt(own.from()),
                facts(overload(own.from(), own.until()), reason(own.from(), own.until())),
                own.until() == requests.ledger().until() ? WITH_THE_RUN : "",
                own.due().stream()
                        .filter(request -> request.missed() && request.wasSent())
                        .sorted(Comparator.comparingLong(request -> -request.serviceTime()))
                        .limit(MAX_OPERATIONS)
                        .map(Request::index)
                        .toList());
    }

    private Outage describe(Outages.Outage outage) {
        Turn turn = outage.answered() ? lastTurn(outage) : null;
        // After the turn the system worked again, so that would be its explanation.
        String reason = reason(outage.from(), turn == null ? outage.to() : turn.at() - 1);
        return new Outage(
                outage.from(),
                outage.to(),
                "",
                activeAt(outage.from()),
                facts(overload(outage.from(), outage.to()), reason, failover(outage)),
                end(outage, turn),
                longest(outage));
    }

    private List<String> activeAt(long start) {
        return requests.faults().stream()
                .filter(fault ->
                        fault.at() <= start + Outages.MIN_NANOS && (fault.at() >= start || fault.activeUntil() > start))
                .map(ExecutedFault::id)
                .toList();
    }

    private @Nullable String reason(long from, long to) {
        return played.setup().stallReason().between(from, to);
    }

    private String overload(long from, long to) {
        return new Overloads(
                        played.setup().simulation(), played.setup().scenario().schedule())
                .around(from, to);
    }

    /** Joins the facts that are known. */
    static String facts(@Nullable String... facts) {
        return Stream.of(facts).filter(fact -> fact != null && !fact.isEmpty()).collect(Collectors.joining("; "));
    }

    /** Splits an outage at its last election, and at the first request to the winner; null unless the two parts are most of the outage. */
    private @Nullable String failover(Outages.Outage outage) {
        return played.setup().reports().firstRequests().entrySet().stream()
                .filter(first ->
                        outage.answered() && first.getKey().at() > outage.from() && first.getValue() <= outage.to())
                .max(Comparator.comparingLong(first -> first.getKey().at()))
                .filter(first -> 2 * (first.getValue() - outage.from()) >= outage.length())
                // If a later fault caused the election, the start of the outage says nothing about its duration.
                .filter(first -> requests.faults().stream()
                        .noneMatch(fault -> fault.at() > outage.from() + Outages.MIN_NANOS
                                && fault.at() < first.getKey().at()))
                .map(first -> {
                    long wait = first.getValue() - first.getKey().at();
                    String settings = awaitedSettings(outage.from(), first.getValue());
                    return "a new " + first.getKey().role() + " came after "
                            + Durations.brief(first.getKey().at() - outage.from()) + ", and clients "
                            + (settings == null || 10 * wait < outage.length()
                                    ? "tried it " + Durations.brief(wait) + " later"
                                    : "waited a further " + Durations.brief(wait) + " for " + settings);
                })
                .orElse(null);
    }

    /** Names the settings that made clients try another server during a period; null if they neither retried nor timed out. */
    private @Nullable String awaitedSettings(long from, long until) {
        RetryLog retries = played.retries();
        int next = Bisection.first(retries.size(), retry -> retries.at(retry) > from);
        if (next == retries.size() || retries.at(next) > until) {
            return requests.waiting().stream()
                            .anyMatch(request ->
                                    request.timedOut() && request.endedAt() > from && request.endedAt() <= until)
                    ? "'workload.timeout'"
                    : null;
        }
        DriverConfig driver = played.setup().scenario().workload().driver();
        return (driver.attemptTimeoutNanos() > 0 ? "'attempt-timeout'" : "'client-retry'")
                + (driver.retry().initialBackoffNanos() > 0 ? " and the backoff" : "")
                + (driver.circuitBreaker() == null ? "" : " and the circuit breaker")
                + (driver.keepaliveNanos() > 0 ? " and 'keepalive-timeout'" : "");
    }

    private String end(Outages.Outage outage, @Nullable Turn turn) {
        if (!outage.answered()) {
            long healedAt = requests.faults().stream()
                    .mapToLong(ExecutedFault::activeUntil)
                    .max()
                    .orElse(Long.MAX_VALUE);
            return outage.to() == played.setup().simulation().now()
                    ? WITH_THE_RUN
                            + (healedAt < outage.to() - FaultPeriods.QUIET
                                    ? ", although the last fault ended at " + Durations.brief(healedAt)
                                    : "")
                    : "with its last request, so the recovery is unknown";
        }
        return turn == null
                ? ""
                : (outage.to() == turn.at() ? "when " : Durations.brief(outage.to() - turn.at()) + " after ")
                        + turn.what();
    }

    private List<Integer> longest(Outages.Outage outage) {
        return requests.waiting().stream()
                .filter(request -> request.sentAt() < outage.to() && request.endedAt() > outage.from())
                .sorted(Comparator.comparingLong(request -> request.sentAt() - request.endedAt()))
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
        for (ExecutedFault fault : requests.faults()) {
            if (fault.activeUntil() > (last == null ? outage.from() : last.at())
                    && fault.activeUntil() <= outage.to()) {
                last = new Turn(fault.activeUntil(), fault.id() + " ended");
            }
        }
        for (RoleChange change : played.setup().reports().roles()) {
            boolean isFirst = RoleRank.of(change.role()) == RoleRank.FIRST;
            if (isFirst
                    && change.at() > (last == null ? outage.from() : last.at())
                    && change.at() <= outage.to()
                    && !isOtherClient(change.node())) {
                last = new Turn(change.at(), change.node() + " became " + change.role());
            }
        }
        return last;
    }

    /** Returns whether a node is a client that sent none of these requests, as in another zone. */
    private boolean isOtherClient(String node) {
        return played.clients().stream().anyMatch(client -> client.name().equals(node))
                && requests.ledger().all().stream()
                        .noneMatch(request -> request.client().equals(node));
    }
}
