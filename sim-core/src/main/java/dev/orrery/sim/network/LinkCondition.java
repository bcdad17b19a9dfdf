package dev.orrery.sim.network;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;
import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import org.apiguardian.api.API;

/** A temporary fault of a link. Conditions of one link combine, and each ends independently of the others. */
@API(status = STABLE, since = "0.1.0")
public sealed interface LinkCondition {

    /**
     * A cut. Of several cuts on one link the strictest applies, in the order of {@link Block}.
     *
     * @param block treatment of the messages
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    record Cut(Block block) implements LinkCondition {}

    /** A condition of a link that still delivers messages. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    sealed interface Impairment extends LinkCondition {
        /** Returns the name of the fault in the scenario language, such as {@code loss}. */
        String kind();

        /**
         * Returns a sentence for people.
         *
         * @param where the links, such as {@code at n1} or {@code to n1 and n2}
         */
        String describe(String where);
    }

    /**
     * Random loss. Overlapping losses combine as independent ones.
     *
     * @param chance probability that a message is lost
     * @param correlation probability that a message shares the fate of the one before it, of its kind on its link, at most 99 %; losses
     *     then come in bursts
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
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
     * Random duplication. The copy has a latency of its own.
     *
     * @param chance probability that a message is duplicated
     * @param correlation as for {@link Lossy}
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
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
     * Random reordering: single messages are delayed, so that later ones overtake them.
     *
     * @param chance probability that a message is delayed
     * @param correlation as for {@link Lossy}
     * @param by delay, uniformly distributed
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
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
     * @param chance probability that a message is damaged
     * @param correlation as for {@link Lossy}
     * @param detected whether the receiver detects the damage and discards the message; else it gets it with a bit flipped
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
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
     * @param jitter upper bound of a further, uniformly distributed delay, in nanoseconds, by which messages overtake each other; at least 0
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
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
            return "messages " + where + " are late by " + by
                    + (jitter == 0 ? "" : " and up to " + Durations.format(jitter) + " more");
        }
    }

    /**
     * Limited bandwidth: messages are sent one after the other, each for a time that depends on its size, and wait in a queue. Of several
     * limits the lowest rate applies.
     *
     * @param rate bytes per second, at least 1
     * @param queue capacity of the queue in bytes, at least 0; the message being sent does not count
     * @param overflow choice of the message to drop when the queue is full
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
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
    @API(status = EXPERIMENTAL, since = "0.3.0")
    sealed interface Chancy permits Lossy, Doubling, Reordering, Corrupting {
        /** Returns the probability that a message is affected. */
        Probability chance();

        /** Returns the probability that a message shares the draw of the one before it. */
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
