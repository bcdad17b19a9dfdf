package dev.orrery.scenarios.run.measure;

import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The time of a run, cut at each start and end of a fault. Times are in virtual nanoseconds. */
final class Stretches {
    /** The stretches in the order of time. The first is before all faults, and is empty if a fault starts with the run. */
    final List<Stretch> all = new ArrayList<>();

    /** The indices of the stretches that a fault started. */
    private final List<Integer> starts = new ArrayList<>();

    /** The indices of the stretches that a lasting fault started. */
    private final List<Integer> lastingStarts = new ArrayList<>();

    /**
     * A time in which no fault starts or ends.
     *
     * @param until its end; {@link Long#MAX_VALUE} for the last stretch
     * @param active the faults that last throughout it
     * @param ended the faults that ended at its start, including instantaneous faults
     */
    record Stretch(long from, long until, List<ExecutedFault> active, List<ExecutedFault> ended) {}

    /** Cuts a run, given its faults in the order of their starts. */
    Stretches(List<ExecutedFault> faults, long end) {
        NavigableSet<Long> cuts = new TreeSet<>(List.of(Long.MAX_VALUE));
        faults.forEach(fault -> cuts.addAll(List.of(fault.at(), fault.activeUntil())));
        cuts.subSet(end, Long.MAX_VALUE).clear();
        all.add(new Stretch(0, cuts.first(), List.of(), List.of()));
        List<ExecutedFault> active = new ArrayList<>();
        int next = 0;
        for (long from = cuts.first();
                from < Long.MAX_VALUE;
                from = all.get(all.size() - 1).until()) {
            long time = from;
            while (next < faults.size() && faults.get(next).at() <= from) {
                active.add(faults.get(next++));
            }
            List<ExecutedFault> ended =
                    active.stream().filter(fault -> fault.activeUntil() <= time).toList();
            if (active.stream().anyMatch(fault -> fault.at() == time)) {
                starts.add(all.size());
            }
            active.removeIf(fault -> fault.activeUntil() <= time);
            if (active.stream().anyMatch(fault -> fault.at() == time)) {
                lastingStarts.add(all.size());
            }
            all.add(new Stretch(from, cuts.tailSet(from, false).first(), List.copyOf(active), ended));
        }
    }

    /**
     * Returns the index of the stretch in which a request was due, unless a lasting fault ended it before its timeout, or started in the
     * first half of its wait. Under an earlier fault, a request that had by then waited twice as long as the fastest success was already stuck, so it stays.
     */
    private int of(Request request, long[] fastestSuccesses) {
        long due = request.dueAt();
        long wait = Math.min(request.latency(), request.timeout());
        int own = at(due);
        if (due + wait < all.get(own).until()) {
            return own;
        }
        long usual = all.get(own).active().isEmpty() ? Long.MAX_VALUE : 2 * fastestSuccesses[own];
        boolean wasEnded = request.missed() && wait < request.timeout();
        return of(lastingStarts, due, due + (wasEnded ? wait : Math.min(wait / 2, usual)));
    }

    /** Returns the index of the stretch in which the latest fault of a period started, or else in which the period starts. */
    int of(long from, long to) {
        return of(starts, from, to);
    }

    private int at(long time) {
        return Bisection.first(all.size(), index -> all.get(index).until() > time);
    }

    private int of(List<Integer> candidates, long from, long to) {
        int index = at(from);
        if (all.get(index).until() > to) {
            return index;
        }
        int started = Bisection.first(
                candidates.size(), i -> all.get(candidates.get(i)).from() > to);
        return started == 0 ? index : Math.max(index, candidates.get(started - 1));
    }

    /** Returns the requests of each stretch, in their original order. */
    List<List<Request>> divide(List<Request> requests) {
        List<List<Request>> divided = new ArrayList<>();
        all.forEach(stretch -> divided.add(new ArrayList<>()));
        long[] fastestSuccesses = new long[all.size()];
        for (Request request : requests) {
            int index = at(request.dueAt());
            if (request.succeeded() && request.endedAt() < all.get(index).until()) {
                long fastest = fastestSuccesses[index];
                fastestSuccesses[index] = fastest == 0 ? request.latency() : Math.min(fastest, request.latency());
            }
        }
        requests.forEach(request -> divided.get(of(request, fastestSuccesses)).add(request));
        return divided;
    }
}
