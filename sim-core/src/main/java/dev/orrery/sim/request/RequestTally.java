package dev.orrery.sim.request;

import dev.orrery.sim.request.Request.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The counts, the responses and the timed requests of a {@link RequestLedger}, from one pass over its requests. */
final class RequestTally {
    private final List<Request> timed = new ArrayList<>();
    private final SortedMap<String, List<Request>> timedByName = new TreeMap<>();

    private long ok;
    private long late;
    private long failed;
    private long unknown;
    private long neverSent;
    private long inProgress;
    private long cancelled;
    private long responses;

    /** The highest latency of a success that was due, in nanoseconds. */
    private long slowestSuccess = -1;

    RequestTally(RequestLedger ledger) {
        long from = ledger.from();
        List<Request> undecided = new ArrayList<>();
        for (Request request : ledger.all()) {
            if (ledger.isMeasured(request, request.arrivedAt())) {
                count(request);
            }
            if (request.succeeded() && request.endedAt() >= from && request.endedAt() <= ledger.until()) {
                responses += request.count();
            }
            if (ledger.isMeasured(request, request.dueAt())) {
                time(request, undecided);
            } else if (request.wasSent() && !request.isFinished() && request.sentAt() < from) {
                time(request.from(from), undecided);
            }
        }
        undecided.stream().filter(request -> request.latency() > slowestSuccess).forEach(this::addTimed);
    }

    private void count(Request request) {
        switch (request.outcome()) {
            case OK -> ok += request.count();
            case LATE -> late += request.count();
            case FAILED -> failed += request.count();
            case UNKNOWN, OVERDUE -> {
                unknown += request.wasSent() ? request.count() : 0;
                neverSent += request.wasSent() ? 0 : request.count();
            }
            case IN_PROGRESS -> inProgress += request.count();
            case CANCELLED -> cancelled += request.count();
        }
    }

    /** Times a request, or adds it to the requests in progress, which can be decided only when the slowest success is known. */
    private void time(Request request, List<Request> undecided) {
        if (request.succeeded()) {
            slowestSuccess = Math.max(slowestSuccess, request.latency());
        }
        if (request.outcome() == Outcome.IN_PROGRESS) {
            undecided.add(request);
        } else if (request.outcome() != Outcome.CANCELLED && request.latency() >= 0) {
            addTimed(request);
        }
    }

    private void addTimed(Request request) {
        timed.add(request);
        timedByName.computeIfAbsent(request.name(), _ -> new ArrayList<>()).add(request);
    }

    RequestCounts counts() {
        return new RequestCounts(ok, late, failed, unknown, neverSent, inProgress, cancelled);
    }

    long responses() {
        return Math.min(responses, ok + late + failed + unknown + neverSent + inProgress + cancelled);
    }

    List<Request> timed() {
        return timed;
    }

    SortedMap<String, List<Request>> timedByName() {
        return Collections.unmodifiableSortedMap(timedByName);
    }
}
