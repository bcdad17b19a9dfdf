package dev.orrery.sim.workload;

import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.workload.ClientPace.Unsent;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * The arrivals of an open loop that all clients share. Each client that becomes idle takes the earliest arrival that is left, so an arrival
 * waits only if all clients are busy.
 */
final class ArrivalQueue {
    private final int clients;

    /** The pace of one client with the whole rate, which also has the random stream of each arrival. */
    private final ClientPace source;

    /** The arrivals that replace the rate; empty if the rate applies. */
    private final List<TimedRequest> log;

    private long taken;
    /** The arrivals before {@link #backlogUntil} that no client has taken. All clients ask for their parts at the same time. */
    private List<Unsent> backlog = List.of();

    private long backlogUntil = -1;

    ArrivalQueue(Load.Open load, List<TimedRequest> log, LongSupplier seed) {
        this.clients = load.clients();
        this.source = new ClientPace(load.withClients(1), 0, seed, new TreeSet<>(), null);
        this.log = log;
    }

    /** Returns the number of arrivals taken so far, which is the index of the next arrival. */
    long taken() {
        return taken;
    }

    /** Removes the next arrival, and returns its virtual time in nanoseconds. */
    long take() {
        long index = taken++;
        if (!log.isEmpty()) {
            return index < log.size() ? log.get((int) index).at() : ClientPace.AFTER_THE_RUN;
        }
        long at = index == 0 ? source.first(0) : source.next(0);
        source.sent();
        return at;
    }

    /** Returns the random stream of an arrival, which does not depend on the client that takes it. */
    RandomStream draws(long index) {
        return source.draws(index);
    }

    /** Returns a client's equal part of the arrivals that no client took, as {@link ClientPace#unsent} does. */
    List<Unsent> unsent(int client, NavigableSet<Long> bounds, long until, int entries) {
        if (until != backlogUntil) {
            backlogUntil = until;
            backlog = log.isEmpty()
                    ? source.unsent(bounds, until, entries * clients)
                    : LongStream.range(taken, log.size())
                            .mapToObj(index ->
                                    new Unsent(index, log.get((int) index).at(), ClientPace.NEVER, 1))
                            .toList();
        }
        List<Unsent> part = new ArrayList<>();
        for (int i = client; i < backlog.size(); i += clients) {
            part.add(backlog.get(i));
        }
        return part;
    }
}
