package dev.orrery.reports.latency;

import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request.Outcome;
import dev.orrery.sim.request.RequestCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntUnaryOperator;

/** The computation of the request ledger's metrics for groups of a table's requests. */
final class Grouping {
    private final RequestTable table;

    /** The median of the successful requests. As in the ledger, a failure has a latency only if it took longer. */
    private final long quickFailure;

    Grouping(RequestTable table) {
        this.table = table;
        long[] latencies = new long[table.timedSuccesses()];
        for (int request = 0, next = 0; next < latencies.length; request++) {
            if (table.outcome(request) == Outcome.OK && table.duration(request) >= 0) {
                latencies[next++] = table.duration(request);
            }
        }
        quickFailure = latencies.length == 0
                ? -1
                : LatencyDistribution.owning(latencies).median();
    }

    private boolean isTimed(int request) {
        return table.duration(request) > (table.outcome(request) == Outcome.OK ? -1 : quickFailure);
    }

    /** Returns the metrics of each group, given the index of each request's group. */
    List<RequestGroup> by(List<String> names, IntUnaryOperator groupOf) {
        return by(names, groupOf, (name, latencies) -> {});
    }

    /** Also shows each group's latencies to a visitor, because they are too large to keep. */
    List<RequestGroup> by(
            List<String> names, IntUnaryOperator groupOf, BiConsumer<String, LatencyDistribution> visitor) {
        Tally[] tallies = names.stream().map(name -> new Tally()).toArray(Tally[]::new);
        table.forEach(request -> tallies[groupOf.applyAsInt(request)].count(request));
        table.forEach(request -> tallies[groupOf.applyAsInt(request)].collect(request));
        List<RequestGroup> groups = new ArrayList<>();
        for (Tally tally : tallies) {
            String name = names.get(groups.size());
            LatencyDistribution latencies = LatencyDistribution.owning(tally.latencies);
            visitor.accept(name, latencies);
            groups.add(new RequestGroup(
                    name,
                    new RequestCounts(tally.ok, 0, tally.failed, tally.unknown, 0, 0, 0),
                    latencies.count() == 0 ? null : LatencyFigures.of(name, latencies),
                    tally.busy));
        }
        return groups;
    }

    /** One group's requests. They are counted first, so that their array has the exact size. */
    private final class Tally {
        long ok;
        long failed;
        long unknown;
        double busy;
        int timed;
        int withDuration;
        long[] latencies = {};

        void count(int request) {
            switch (table.outcome(request)) {
                case OK -> ok++;
                case FAILED -> failed++;
                default -> unknown++;
            }
            busy += (double) Math.max(0, table.duration(request));
            timed += isTimed(request) ? 1 : 0;
            withDuration += table.duration(request) >= 0 ? 1 : 0;
        }

        void collect(int request) {
            // Without any success, the slow failures alone would misrepresent the group.
            if (ok == 0 ? table.duration(request) >= 0 : isTimed(request)) {
                if (latencies.length == 0) {
                    timed = ok == 0 ? withDuration : timed;
                    latencies = new long[timed];
                }
                latencies[--timed] = table.duration(request);
            }
        }
    }
}
