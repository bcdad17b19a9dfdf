package dev.orrery.sim.workload;

import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.time.Durations;
import java.math.BigInteger;
import java.util.List;

/** The number of clients and the times of their operations. Each client has at most one open operation. */
public sealed interface Load {

    /** The maximum number of clients. */
    int MAX_CLIENTS = 100_000;

    /** The number of clients if a scenario specifies none. */
    int DEFAULT_CLIENTS = 5;

    /** The number of clients at which an {@linkplain #isElastic elastic} load stops adding clients. */
    int MAX_ELASTIC_CLIENTS = 10_000;

    /** Returns the number of clients at the start, from 1 to {@value #MAX_CLIENTS}. */
    int clients();

    /** Returns whether further clients send the requests of busy clients, so that each request is sent when it is due. */
    default boolean isElastic() {
        return false;
    }

    /**
     * A closed loop: each client invokes an operation, waits for the response, pauses, and continues with the next one.
     *
     * @param think pause between a response and the next operation, in nanoseconds
     */
    record Closed(int clients, Distribution think) implements Load {
        public Closed {
            requireClients(clients);
        }
    }

    /**
     * An open loop: operations arrive at a given rate, independent of the responses, and are assigned to the clients round-robin. If a
     * client is still busy and the load is not elastic, its operation is delayed, and the latency is measured from the intended time.
     *
     * @param arrival spacing of the operations
     * @param stages stages in order, at least one; the rate of the last stage applies until the end
     * @param inPairs whether constant arrivals come two at a time, so that clients contend even at a low rate
     * @param isShared whether any idle client takes the next arrival, so that an arrival is delayed only if all clients are busy
     * @param isElastic whether further clients send the requests of busy clients
     */
    record Open(int clients, Arrival arrival, List<Stage> stages, boolean inPairs, boolean isShared, boolean isElastic)
            implements Load {
        /** The maximum time between two operations, in nanoseconds: more than 100 years. */
        private static final long MAX_GAP = Long.MAX_VALUE / 2;

        public Open {
            requireClients(clients);
            stages = List.copyOf(stages);
            if (stages.isEmpty()) {
                throw new IllegalArgumentException("an open loop needs at least one stage");
            }
        }

        /** Returns this load as an elastic load that starts with the same clients. */
        public Open elastic() {
            return new Open(clients, arrival, stages, inPairs, isShared, true);
        }

        /** Returns this load with the same total rate and a fixed number of clients. */
        public Open withClients(int other) {
            return new Open(other, arrival, stages, inPairs, isShared, false);
        }

        /** Returns this load with other stages. */
        public Open withStages(List<Stage> other) {
            return new Open(clients, arrival, other, inPairs, isShared, isElastic);
        }

        /** Returns whether all stages have ended at a time, in nanoseconds since the beginning. */
        boolean isOver(long time) {
            return time >= stages.stream().mapToLong(Stage::length).reduce(0, Durations::plus);
        }

        /** Returns the stage at a time, in nanoseconds since the beginning. */
        Stage at(long time) {
            long ends = 0;
            for (Stage stage : stages) {
                ends += stage.length();
                if (time < ends) {
                    return stage;
                }
            }
            return stages.get(stages.size() - 1);
        }

        /**
         * Returns the time of the next operation. If a stage ends before it, the rest of the gap is scaled to the rate of the next
         * stage, so that a rate applies from the beginning of its stage.
         *
         * @param from time of the previous operation, in nanoseconds since the beginning
         * @param gap time between the two in nanoseconds, at the rate of {@code from}
         */
        long after(long from, long gap) {
            long time = from;
            long left = gap;
            long ends = 0;
            for (int i = 0; i + 1 < stages.size(); i++) {
                Stage stage = stages.get(i);
                ends += stage.length();
                if (time < ends) {
                    if (left <= ends - time) {
                        return time + left;
                    }
                    left = scaled(left - (ends - time), stage, stages.get(i + 1));
                    time = ends;
                }
            }
            return time + left;
        }

        private static long scaled(long gap, Stage from, Stage to) {
            return BigInteger.valueOf(gap)
                    .multiply(BigInteger.valueOf(to.rate().gap()))
                    .divide(BigInteger.valueOf(from.rate().gap()))
                    .min(BigInteger.valueOf(MAX_GAP))
                    .longValueExact();
        }
    }

    /**
     * A stage of an open loop, with its own rate.
     *
     * @param rate total rate of all clients
     * @param length duration in nanoseconds, greater than 0
     */
    record Stage(Rate rate, long length) {
        public Stage {
            if (length <= 0) {
                throw new IllegalArgumentException(
                        "stage duration must be greater than 0, not " + Durations.format(length));
            }
        }
    }

    /** The spacing of operations that arrive at a rate. */
    enum Arrival {
        /** Evenly spaced. */
        CONSTANT,
        /** Independent of each other, with exponentially distributed gaps. */
        POISSON,
        /**
         * As {@link #POISSON}, but like Jepsen's {@code stagger}. A busy client builds no backlog, latency is measured from the actual start
         * of an operation, and the load ends with the last stage.
         */
        STAGGER
    }

    private static void requireClients(int clients) {
        if (clients < 1 || clients > MAX_CLIENTS) {
            throw new IllegalArgumentException(
                    "number of clients must be from 1 to " + MAX_CLIENTS + ", not " + clients);
        }
    }
}
