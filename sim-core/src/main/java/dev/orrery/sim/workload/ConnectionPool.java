package dev.orrery.sim.workload;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The connections that some clients share, as the threads of a process do. A client without one waits in line. */
final class ConnectionPool {
    private final int size;
    private final Predicate<LoadGenerator> isRunning;
    /** By node index: the clients with a connection. */
    private final Map<Integer, LoadGenerator> busy = new LinkedHashMap<>();
    /** By node index: those that wait for one, in order. */
    private final Map<Integer, LoadGenerator> waiting = new LinkedHashMap<>();

    /**
     * Creates a pool.
     *
     * @param size the number of connections, at least 1
     * @param isRunning whether the incarnation of a client still runs; otherwise its connection is free again
     */
    ConnectionPool(int size, Predicate<LoadGenerator> isRunning) {
        this.size = size;
        this.isRunning = isRunning;
    }

    /** Returns whether a client has a connection now; if not, it is woken when it gets one. */
    boolean take(int client, LoadGenerator generator) {
        if (busy.get(client) != generator) {
            waiting.putIfAbsent(client, generator);
            busy.values().removeIf(holder -> !isRunning.test(holder));
            assign(generator);
        }
        return busy.get(client) == generator;
    }

    /** Ends the use of a connection, or the wait for one. */
    void release(int client) {
        busy.remove(client);
        waiting.remove(client);
        assign(null);
    }

    /** Assigns free connections, and wakes their clients except the one that asks. */
    private void assign(@Nullable LoadGenerator asking) {
        Iterator<Map.Entry<Integer, LoadGenerator>> next = waiting.entrySet().iterator();
        while (busy.size() < size && next.hasNext()) {
            Map.Entry<Integer, LoadGenerator> first = next.next();
            next.remove();
            if (isRunning.test(first.getValue())) {
                busy.put(first.getKey(), first.getValue());
                if (first.getValue() != asking) {
                    first.getValue().wake();
                }
            }
        }
    }
}
