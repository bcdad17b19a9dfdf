package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.result.Harm;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.NodeReports.RoleChange;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.RecordedFacts;
import dev.orrery.sim.collection.Spans;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The outages of a run that its users would notice, with the recorded facts around them. */
final class NoticeableOutages {
    /** The maximum number of operations that are listed. */
    private static final int MAX_OPERATIONS = 3;

    private static final String WITH_THE_RUN = "with the run";

    private final MeasuredRequests requests;
    private final PlayedRun played;
    private final RecordedFacts facts;
    private final Spans<ExecutedFault> faults;

    /** By time, the ends of faults and the changes to exclusive roles. */
    private final NavigableMap<Long, String> turns = new TreeMap<>();

    NoticeableOutages(MeasuredRequests requests, PlayedRun played) {
        this.requests = requests;
        this.played = played;
        facts = played.facts();
        faults = new Spans<>(
                requests.faults(), ExecutedFault::at, fault -> Math.max(fault.at(), fault.activeUntil() - 1));
        // Clients that sent none of these requests, as in another zone.
        Set<String> others = new TreeSet<>();
        played.clients().ids().forEach(client -> others.add(client.name()));
        requests.ledger().all().forEach(request -> others.remove(request.client()));
        for (RoleChange change : played.roles().reports().roles()) {
            if (RoleRank.of(change.role()) == RoleRank.FIRST && !others.contains(change.node())) {
                turns.put(change.at(), change.node() + " became " + change.role());
            }
        }
        requests.faults().forEach(fault -> turns.put(fault.activeUntil(), fault.id() + " ended"));
    }

    /** Returns the outages in the order of time. */
    List<Outage> all() {
        return requests.outages().noticeable().stream()
                .map(outage -> {
                    List<Request> waiting = requests.outages().during(outage);
                    return new Outage(
                            outage.from(),
                            outage.to(),
                            "",
                            activeAt(outage.from()),
                            reason(outage.from(), outage.to()),
                            end(outage),
                            longest(waiting));
                })
                .toList();
    }

    /** Returns the time from the first to the last failure of each period that had clearly more than usual, unless an outage covers most of it. */
    List<Outage> partial(ImpactTable impact) {
        List<Outage> partial = new ArrayList<>();
        Spans<Outages.Outage> total =
                new Spans<>(requests.outages().noticeable(), Outages.Outage::from, Outages.Outage::to);
        Spans<Request> due = new Spans<>(requests.ledger().all(), Request::arrivedAt, Request::dueAt);
        for (ImpactPeriod period : impact.periods()) {
            Harm harm = period.harm();
            if (harm == null
                    || period.missed() < FaultImpact.MIN_REQUESTS
                    || !FaultImpact.missesClearlyMore(
                            period.requests(), impact.periods().get(0).requests())
                    || total.during(harm.first(), harm.last()).stream()
                            .anyMatch(outage ->
                                    2 * (Math.min(outage.to(), harm.last()) - Math.max(outage.from(), harm.first()))
                                            >= harm.last() - harm.first())) {
                continue;
            }
            RequestLedger own = requests.ledger()
                    .with(due.during(harm.first(), harm.last() + 1))
                    .between(harm.first(), harm.last() + 1);
            RequestCounts counts = own.counts();
            partial.add(new Outage(
                    own.from(),
                    own.until(),
                    Math.min(counts.ok() > 0 ? 99 : 100, Overloads.percent(counts.missed(), counts.decided()))
                            + "% of the " + Counted.of(counts.decided(), "request"),
                    period.faults(),
                    reason(own.from(), own.until()),
                    harm.end() >= requests.ledger().until() ? WITH_THE_RUN : "",
                    longest(own.only(Request::missed).due())));
        }
        return partial;
    }

    private List<String> activeAt(long start) {
        return faults.during(start, start + Outages.MIN_NANOS).stream()
                .map(ExecutedFault::id)
                .toList();
    }

    private String reason(long from, long to) {
        return Objects.requireNonNullElse(facts.between(from, to), "");
    }

    /** Describes the last end of a fault, or the last change to an exclusive role, before the first response. */
    private String end(Outages.Outage outage) {
        if (!outage.answered()) {
            return outage.to() >= played.measuredUntil()
                    ? WITH_THE_RUN
                    : "with its last request, so the recovery is unknown";
        }
        Map.Entry<Long, String> last = turns.floorEntry(outage.to());
        if (last == null || last.getKey() <= outage.from()) {
            return "";
        }
        long delay = outage.to() - last.getKey();
        return (delay == 0 ? "when " : Durations.brief(delay) + " after ") + last.getValue();
    }

    private static List<Integer> longest(List<Request> waiting) {
        return waiting.stream()
                .filter(Request::wasSent)
                .sorted(Comparator.comparingLong(request -> -request.serviceTime()))
                .limit(MAX_OPERATIONS)
                .map(Request::index)
                .toList();
    }
}
