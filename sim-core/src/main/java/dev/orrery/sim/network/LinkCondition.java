package dev.orrery.sim.network;

import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;

/** A temporary fault of a link. Conditions on the same link combine, and each ends independently of the others. */
public sealed interface LinkCondition {

    /**
     * A blocked link. If several cuts apply to one link, the strictest wins, in the order of {@link Block}.
     *
     * @param block treatment of the messages
     */
    record Cut(Block block) implements LinkCondition {}

    /** A condition of a link that still delivers messages. */
    sealed interface Impairment extends LinkCondition {
        /** Returns the name of the fault in the scenario language, such as {@code loss}. */
        String kind();

        /**
         * Returns a human-readable description.
         *
         * @param where the links, such as {@code at n1} or {@code to n1 and n2}
         */
        String describe(String where);
    }

    /**
     * Random message loss. Overlapping loss conditions apply independently.
     *
     * @param chance probability that a message is lost
     * @param correlation probability that a message has the same outcome as the previous message of its type on its link, at most 99%; this
     *     causes bursts of loss
     */
    record Lossy(Probability chance, Probability correlation) implements Impairment, Chancy {
        /** Creates a condition after checking the correlation. */
        public Lossy {
            checkCorrelation(correlation);
        }

        @Override
        public String kind() {
            return "loss";
        }

        @Override
        public String describe(String where) {
            return chance + " of the messages " + where + " are lost";
        }
    }

    /**
     * Random duplication. The duplicate has its own latency.
     *
     * @param chance probability that a message is duplicated
     * @param correlation as for {@link Lossy}
     */
    record Doubling(Probability chance, Probability correlation) implements Impairment, Chancy {
        /** Creates a condition after checking the correlation. */
        public Doubling {
            checkCorrelation(correlation);
        }

        @Override
        public String kind() {
            return "duplicate";
        }

        @Override
        public String describe(String where) {
            return chance + " of the messages " + where + " arrive twice";
        }
    }

    /**
     * Random reordering: individual messages are delayed, so that later messages overtake them.
     *
     * @param chance probability that a message is delayed
     * @param correlation as for {@link Lossy}
     * @param by delay, uniformly distributed
     */
    record Reordering(Probability chance, Probability correlation, DurationRange by) implements Impairment, Chancy {
        /** Creates a condition after checking the correlation. */
        public Reordering {
            checkCorrelation(correlation);
        }

        @Override
        public String kind() {
            return "reorder";
        }

        @Override
        public String describe(String where) {
            return chance + " of the messages " + where + " are held back by " + by;
        }

        long sample(long draw) {
            return Distribution.uniform(by.min(), by.max()).sample(draw);
        }
    }

    /**
     * Random corruption.
     *
     * @param chance probability that a message is corrupted
     * @param correlation as for {@link Lossy}
     * @param detected whether the receiver detects the corruption and discards the message; otherwise it receives the message with a bit
     *     flipped
     */
    record Corrupting(Probability chance, Probability correlation, boolean detected) implements Impairment, Chancy {
        /** Creates a condition after checking the correlation. */
        public Corrupting {
            checkCorrelation(correlation);
        }

        @Override
        public String kind() {
            return "corrupt";
        }

        @Override
        public String describe(String where) {
            return chance + " of the messages " + where + " are damaged" + (detected ? "" : " and nobody notices");
        }
    }

    /**
     * Additional latency. Overlapping delays add up.
     *
     * @param by delay added to each message, in nanoseconds
     * @param jitter upper bound of an additional, uniformly distributed delay, in nanoseconds, by which messages overtake each other; at
     *     least 0
     */
    record Late(Distribution by, long jitter) implements Impairment {
        /** Creates a condition after checking the jitter. */
        public Late {
            check(jitter >= 0, "jitter must be at least 0, not " + Durations.format(jitter));
        }

        @Override
        public String kind() {
            return "delay";
        }

        @Override
        public String describe(String where) {
            return "messages " + where + " are late by "
                    + (by.equals(Distribution.constant(by.mean())) ? Durations.format(by.mean()) : by)
                    + (jitter == 0 ? "" : " and up to " + Durations.format(jitter) + " more");
        }
    }

    /**
     * Limited bandwidth: messages are sent one after the other, each for a time that depends on its size, and wait in a queue. If there are
     * several limits, the lowest rate applies.
     *
     * @param rate bytes per second, at least 1
     * @param queue capacity of the queue in bytes, at least 0; the message being sent does not count
     * @param overflow choice of the message to drop when the queue is full
     */
    record Narrow(long rate, long queue, Overflow overflow) implements Impairment {
        private static final long SECOND = 1_000_000_000;

        /** Creates a condition after checking its numbers. */
        public Narrow {
            check(rate >= 1 && rate <= 1L << 40, "rate must be from 1 to 2^40 bytes per second, not " + rate);
            check(queue >= 0 && queue <= 1L << 40, "queue size must be from 0 to 2^40 bytes, not " + queue);
        }

        @Override
        public String kind() {
            return "bandwidth";
        }

        @Override
        public String describe(String where) {
            return "links " + where + " carry " + rate + " bytes a second";
        }

        long nanosFor(int bytes) {
            return bytes * SECOND / rate;
        }
    }

    /** A condition that affects only some messages, at random. */
    sealed interface Chancy permits Lossy, Doubling, Reordering, Corrupting {
        /** Returns the probability that a message is affected. */
        Probability chance();

        /** Returns the probability that a message reuses the random value of the previous message. */
        Probability correlation();
    }

    private static void checkCorrelation(Probability correlation) {
        if (!correlation.isNever()) {
            check(
                    correlation.compareTo(Probability.percent(99)) <= 0,
                    "correlation must be at most 99%, not " + correlation);
        }
    }

    private static void check(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
