package dev.orrery.reports.latency;

import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.LatencyDistribution.Repeat;
import dev.orrery.sim.request.Request.Outcome;
import dev.orrery.sim.request.RequestCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjIntConsumer;

/** The computation of the request ledger's metrics for groups of a table's requests. */
final class Grouping {
    private final RequestTable table;

    /** The nanoseconds of each request; negative if they are unknown. */
    private final IntToLongFunction durations;

    Grouping(RequestTable table, IntToLongFunction durations) {
        this.durations = durations;
        this.table = table;
    }

    /** Returns the metrics of each group, given the index of each request's group, or -1 for none. */
    List<RequestGroup> by(List<String> names, IntUnaryOperator groupOf) {
        return by(names, groupOf, (_, _) -> {});
    }

    /** Returns the metrics of some requests. */
    RequestGroup of(IntPredicate isIncluded) {
        return by(List.of(""), request -> isIncluded.test(request) ? 0 : -1).get(0);
    }

    /** Also shows each group's latencies to a visitor, because they are too large to keep. */
    List<RequestGroup> by(
            List<String> names, IntUnaryOperator groupOf, BiConsumer<RequestGroup, LatencyDistribution> visitor) {
        Tally[] tallies = names.stream().map(name -> new Tally()).toArray(Tally[]::new);
        for (ObjIntConsumer<Tally> pass : List.<ObjIntConsumer<Tally>>of(Tally::count, Tally::collect)) {
            for (int request = 0; request < table.size(); request++) {
                int group = groupOf.applyAsInt(request);
                if (group >= 0) {
                    pass.accept(tallies[group], request);
                }
            }
        }
        List<RequestGroup> groups = new ArrayList<>();
        for (Tally tally : tallies) {
            String name = names.get(groups.size());
            LatencyDistribution latencies = LatencyDistribution.owning(tally.successes, tally.failures);
            groups.add(new RequestGroup(
                    name,
                    new RequestCounts(tally.ok, 0, tally.failed, tally.unknown, 0, 0, 0),
                    latencies.count() == 0 ? null : LatencyFigures.of(name, latencies),
                    latencies.count() == 0 ? 0 : latencies.quantile(0.95),
                    tally.busy,
                    tally.atLeastFrom));
            visitor.accept(groups.getLast(), latencies);
        }
        return groups;
    }

    /** Returns the requests that the clients of a run's closed loop did not send while they waited for some requests. */
    List<Repeat> unsent(IntPredicate isIncluded) {
        return table.unsent.entrySet().stream()
                .filter(behind -> isIncluded.test(behind.getKey()))
                .map(behind -> new Repeat(
                        durations.applyAsLong(behind.getKey()), isSuccess(behind.getKey()), behind.getValue()))
                .toList();
    }

    /** A request that waits without end may still succeed. */
    private boolean isSuccess(int request) {
        return table.outcome(request) == Outcome.OK || durations.applyAsLong(request) == Long.MAX_VALUE;
    }

    /** One group's requests. They are counted first, so that their arrays have the exact size. */
    private final class Tally {
        long ok;
        long failed;
        long unknown;
        double busy;
        long atLeastFrom = Long.MAX_VALUE;
        int timedSuccesses;
        int timedFailures;
        long[] successes = {};
        long[] failures = {};

        void count(int request) {
            switch (table.outcome(request)) {
                case OK -> ok++;
                case FAILED -> failed++;
                default -> unknown++;
            }
            busy += (double) Math.max(0, durations.applyAsLong(request));
            if (durations.applyAsLong(request) >= 0) {
                timedFailures += isSuccess(request) ? 0 : 1;
                atLeastFrom = table.timedOut(request) ? Math.min(atLeastFrom, table.duration(request)) : atLeastFrom;
                timedSuccesses += isSuccess(request) ? 1 : 0;
            }
        }

        void collect(int request) {
            long duration = durations.applyAsLong(request);
            if (duration >= 0 && isSuccess(request)) {
                successes = successes.length == 0 ? new long[timedSuccesses] : successes;
                successes[--timedSuccesses] = duration;
            } else if (duration >= 0) {
                failures = failures.length == 0 ? new long[timedFailures] : failures;
                failures[--timedFailures] = duration;
            }
        }
    }
}
