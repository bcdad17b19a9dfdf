package dev.orrery.algorithms.proxy;

import dev.orrery.sim.network.TcpRequest;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.workload.shared.Requests;
import java.util.List;

/** The messages between clients, proxies and backends. */
sealed interface ProxyMessage extends Message {
    /**
     * A client's request.
     *
     * @param key empty if the request has no key
     * @param argument the argument of the {@link Requests} workload
     */
    record Get(String key, List<Long> argument) implements ProxyMessage {
        /** Returns the request's own service time in nanoseconds if it has one, and otherwise the given time. */
        long workOr(long nanos) {
            return argument.size() > 1 ? argument.get(1) : nanos;
        }

        /** Returns the request's own service time for a cache miss if it has one, and otherwise the given time. */
        long missOr(long nanos) {
            return describesEntry() ? argument.get(2) : nanos;
        }

        /** Returns the name of the response in a cache. */
        String entry() {
            return describesEntry() ? LruCache.name(argument.get(3)) : key;
        }

        /** Returns the space that the response needs in a cache; 0 if it is never cached. */
        long entrySize() {
            return describesEntry() ? argument.get(4) : key.isEmpty() ? 0 : 1;
        }

        private boolean describesEntry() {
            return argument.size() > 4;
        }
    }

    /** A TCP handshake over a partitioned link, and the response to it. Other handshakes take no time and need no message. */
    record Connect() implements ProxyMessage, TcpRequest {
        /** Returns TCP's initial retransmission timeout, which applies until a round trip has been measured. */
        @Override
        public long firstResendNanos() {
            return 1_000_000_000;
        }
    }

    /** A request from a proxy to a backend, with its index among the attempts on that backend. */
    record Forward(int attempt, Get request) implements ProxyMessage, TcpRequest {
        @Override
        public String operation() {
            return Requests.OPERATION;
        }
    }

    /** The result of a cache lookup. There is none without a cache or without a key. */
    enum Lookup {
        NONE,
        HIT,
        MISS
    }

    /** A backend's response, which the proxy passes on. */
    record Served(List<Long> argument, Lookup lookup) implements ProxyMessage {}

    /** An error response of a proxy or a backend. */
    record Unavailable(String reason) implements ProxyMessage {}

    /** An active health check, and the response to it. */
    record Probe() implements ProxyMessage, TcpRequest {}

    /** The end of a backend's connections, which fails all attempts before the given index. */
    record Reset(int before) implements ProxyMessage {}
}
