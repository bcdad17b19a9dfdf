package dev.orrery.sim.workload;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.HistoryRequests;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.Request.Outcome;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The collection of a finished run's requests. Unsent requests are derived from each client's pace afterwards, so they cost nothing while the
 * run lasts.
 */
final class ClientLedger {

    /** The number of entries for unsent requests from which each entry stands for several. */
    private static final int MAX_ENTRIES = 100_000;

    private final Workload workload;
    private final OperationMix mix;
    private final long timeout;
    private final long end;
    private final int initialClients;
    private final List<Request> requests = new ArrayList<>();

    /** The names of the operations that were sent, except long polls. */
    private final Set<String> names = new LinkedHashSet<>();

    /**
     * The state of a client that survives its crashes.
     *
     * @param arrivals the source of its requests, which is its pace unless it is an initial client of an elastic load
     */
    record Account(NodeId node, ClientPace pace, ClientPlan plan, ClientPace arrivals) {}

    ClientLedger(Workload workload, OperationMix mix, long timeout, long end, int initialClients) {
        this.initialClients = initialClients;
        this.workload = workload;
        this.mix = mix;
        this.timeout = timeout;
        this.end = end;
    }

    /** Collects the requests. {@code followUps} has the indices of the operations that continue a sequence. */
    RequestLedger collect(
            History history,
            Map<String, Account> clients,
            BitSet followUps,
            Map<Integer, Long> crashTimes,
            NavigableSet<Long> bounds) {
        Set<String> polling = new TreeSet<>();
        for (Operation operation : history.operations()) {
            Account client = operation.outcome() == Operation.Outcome.OPEN ? clients.get(operation.client()) : null;
            long until = client == null ? end : Math.min(end, client.pace().downSince());
            Invocation invocation = new Invocation(operation.f(), operation.key(), operation.input());
            requests.add(HistoryRequests.of(
                    operation, workload.timeoutNanos(invocation, timeout), until, unfinished(until)));
            if (workload.isLongPoll(operation.f())) {
                polling.add(operation.client());
            } else {
                names.add(operation.f());
            }
        }
        crashTimes.forEach((index, time) -> {
            Request request = requests.get(index);
            requests.set(index, request.ending(time, Outcome.CANCELLED, request.workNanos()));
        });
        if (!followUps.isEmpty()) {
            countSequencesOnce(followUps);
        }
        FinalReads last = workload.finalReads();
        long loadUntil = last == null ? end : Math.min(end, last.loadUntil());
        clients.forEach((name, client) -> {
            for (PlannedOperation planned : client.plan().remaining()) {
                if (planned.at() < end) {
                    addUnsent(
                            name,
                            planned.invocation().f(),
                            planned.at(),
                            client.pace().downSince(),
                            1);
                }
            }
            if (!polling.contains(name)) {
                client.arrivals().stop(client.pace().downSince());
                for (ClientPace.Unsent unsent :
                        client.arrivals().unsent(bounds, loadUntil, MAX_ENTRIES / initialClients)) {
                    addUnsent(
                            name,
                            name(client.pace().draws(unsent.ordinal())),
                            unsent.dueAt(),
                            unsent.droppedAt(),
                            unsent.count());
                }
            }
        });
        return RequestLedger.of(requests, end);
    }

    /** Keeps the steps of successful sequences from outnumbering the requests that an outage stopped at their first step. */
    private void countSequencesOnce(BitSet followUps) {
        Map<String, Request> counted = new LinkedHashMap<>();
        for (int i = 0; i < requests.size(); i++) {
            Request step = requests.get(i);
            Request earlier = counted.get(step.client());
            if (earlier == null || !followUps.get(i) || workload.isLongPoll(step.name())) {
                counted.put(step.client(), step);
            } else if (severity(step) > severity(earlier)) {
                requests.set(earlier.index(), earlier.uncounted());
                requests.set(i, step.replacing(earlier));
                counted.put(step.client(), requests.get(i));
            } else if (earlier.outcome() == Outcome.LATE && !step.isFinished()) {
                requests.set(earlier.index(), earlier.uncounted());
                requests.set(
                        i,
                        step.ending(step.endedAt(), Outcome.OVERDUE, step.workNanos())
                                .replacing(earlier));
                counted.put(step.client(), requests.get(i));
            } else {
                requests.set(i, step.uncounted());
            }
        }
    }

    private static int severity(Request step) {
        return switch (step.outcome()) {
            case OK -> 0;
            case IN_PROGRESS, CANCELLED -> 1;
            case LATE -> 2;
            case FAILED, UNKNOWN, OVERDUE -> 3;
        };
    }

    /** Names an unsent request without calling the workload, which has state. In some workloads, the mix names only parts of an operation. */
    private String name(RandomStream draws) {
        String name = mix.pick(draws);
        return names.isEmpty() || names.contains(name) ? name : names.iterator().next();
    }

    private void addUnsent(String client, String name, long dueAt, long droppedAt, long count) {
        long until = Math.max(dueAt, Math.min(end, droppedAt));
        requests.add(new Request(
                Request.UNSENT, client, name, null, dueAt, until, until, timeout, 0, unfinished(until), count));
    }

    private Outcome unfinished(long until) {
        return until < end ? Outcome.CANCELLED : Outcome.IN_PROGRESS;
    }
}
