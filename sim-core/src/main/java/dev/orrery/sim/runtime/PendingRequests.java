package dev.orrery.sim.runtime;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.Response;
import org.jspecify.annotations.Nullable;

/** The requests of one incarnation that wait for an answer: a hash table by ticket, with open addressing. */
final class PendingRequests {
    private static final int FIRST_CAPACITY = 8;

    private @Nullable PendingRequest[] table = new @Nullable PendingRequest[FIRST_CAPACITY];
    private int size;

    void add(PendingRequest request) {
        if (2 * ++size > table.length) {
            grow();
        }
        put(table, request);
    }

    /** Removes a request and returns it; null if it no longer waits. */
    @Nullable
    PendingRequest take(int ticket) {
        int place = placeOf(ticket);
        if (place < 0) {
            return null;
        }
        PendingRequest found = table[place];
        close(place);
        size--;
        return found;
    }

    /** Returns a request; null if it no longer waits. */
    @Nullable
    PendingRequest get(int ticket) {
        int place = placeOf(ticket);
        return place < 0 ? null : table[place];
    }

    /** Returns the index of a request in the table; -1 if it no longer waits. */
    int placeOf(int ticket) {
        for (int place = home(table, ticket); ; place = next(table, place)) {
            PendingRequest found = table[place];
            if (found == null || found.ticket == ticket) {
                return found == null ? -1 : place;
            }
        }
    }

    /** Fills a gap with a later entry that may be stored there, then that entry's gap, and so on (Knuth 6.4, algorithm R). */
    private void close(int gap) {
        int mask = table.length - 1;
        table[gap] = null;
        for (int place = next(table, gap); ; place = next(table, place)) {
            PendingRequest moved = table[place];
            if (moved == null) {
                return;
            }
            int distance = (place - home(table, moved.ticket)) & mask;
            if (distance >= ((place - gap) & mask)) {
                table[gap] = moved;
                table[place] = null;
                gap = place;
            }
        }
    }

    private void grow() {
        @Nullable PendingRequest[] larger = new @Nullable PendingRequest[2 * table.length];
        for (PendingRequest request : table) {
            if (request != null) {
                put(larger, request);
            }
        }
        table = larger;
    }

    private static void put(@Nullable PendingRequest[] table, PendingRequest request) {
        int place = home(table, request.ticket);
        while (table[place] != null) {
            place = next(table, place);
        }
        table[place] = request;
    }

    /** Tickets are dense, so their lowest bits spread well. */
    private static int home(@Nullable PendingRequest[] table, int ticket) {
        return ticket & (table.length - 1);
    }

    private static int next(@Nullable PendingRequest[] table, int place) {
        return (place + 1) & (table.length - 1);
    }

    /** A request that waits for its answer; run by its own timer when it times out. */
    static final class PendingRequest implements Runnable {
        /** Linux's maximum retransmission timeout. */
        private static final long MAX_RESEND_NANOS = 120_000_000_000L;

        final int ticket;
        private final PendingRequests pending;
        private final Response response;
        private final HostTimer timeout;

        /** The nanoseconds after which a lost request is resent; 0 if it is not resent. */
        private long requestResendNanos;

        /** The same for the response, whose sender has a separate backoff. */
        private long responseResendNanos;

        PendingRequest(int ticket, PendingRequests pending, Incarnation sender, Response response) {
            this.ticket = ticket;
            this.pending = pending;
            this.response = response;
            this.timeout = new HostTimer(sender, "request", this);
        }

        void startTimeout(long timeoutNanos) {
            timeout.set(timeoutNanos);
        }

        void resendIfLost(long firstNanos) {
            requestResendNanos = firstNanos;
            responseResendNanos = firstNanos;
        }

        /** Returns the nanoseconds until a lost message is resent, and doubles them for the next loss. Returns 0 if it is not resent. */
        long backOff(boolean isResponse) {
            long nanos = isResponse ? responseResendNanos : requestResendNanos;
            long doubled = Math.min(2 * nanos, MAX_RESEND_NANOS);
            if (isResponse) {
                responseResendNanos = doubled;
            } else {
                requestResendNanos = doubled;
            }
            return nanos;
        }

        /** Times out. A request that ends in another way cancels its timer before this. */
        @Override
        public void run() {
            pending.take(ticket);
            response.failed(Response.Failure.TIMED_OUT);
        }

        void answered(Message answer) {
            timeout.cancel();
            response.answered(answer);
        }

        void refused() {
            timeout.cancel();
            response.failed(Response.Failure.REFUSED);
        }
    }
}
