package dev.orrery.sim.network;

import dev.orrery.sim.network.Chances.Chance;
import dev.orrery.sim.network.LinkCondition.Chancy;
import dev.orrery.sim.network.LinkCondition.Corrupting;
import dev.orrery.sim.network.LinkCondition.Cut;
import dev.orrery.sim.network.LinkCondition.Doubling;
import dev.orrery.sim.network.LinkCondition.Late;
import dev.orrery.sim.network.LinkCondition.Lossy;
import dev.orrery.sim.network.LinkCondition.Narrow;
import dev.orrery.sim.network.LinkCondition.Reordering;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The conditions of one link, combined. */
final class LinkState {
    final List<Imposed> imposed;
    private final List<Delay> delays = new ArrayList<>();
    private final @Nullable Imposed cut;
    private final @Nullable Imposed narrow;
    final Chances losses;
    final Chances duplicates;
    final Chances reorderings;
    final Chances corruptions;

    /**
     * Combines conditions.
     *
     * @param config the loss and duplication that all links always have
     * @param imposed the conditions that hold on the link now
     */
    LinkState(NetworkConfig config, List<Imposed> imposed) {
        this.imposed = imposed;
        cut = strongest(Cut.class, Comparator.comparing(Cut::block));
        narrow = strongest(Narrow.class, Comparator.comparingLong(Narrow::rate));
        for (Imposed each : imposed) {
            if (each.condition instanceof Late late) {
                delays.add(Delay.of(late));
            }
        }
        losses = chances(MessageDraw.LOSS, Lossy.class, new Lossy(config.loss(), Probability.NEVER));
        duplicates =
                chances(MessageDraw.DUPLICATE, Doubling.class, new Doubling(config.duplicate(), Probability.NEVER));
        reorderings = chances(MessageDraw.REORDER, Reordering.class, null);
        corruptions = chances(MessageDraw.CORRUPTION, Corrupting.class, null);
    }

    private Chances chances(MessageDraw choice, Class<? extends Chancy> kind, @Nullable Chancy always) {
        List<Chance> chances = new ArrayList<>();
        if (always != null) {
            chances.add(new Chance(always, null));
        }
        for (Imposed each : imposed) {
            if (kind.isInstance(each.condition)) {
                chances.add(new Chance(kind.cast(each.condition), each));
            }
        }
        return new Chances(choice, chances);
    }

    /** Counts a message that is sent over the link. */
    void countMessage() {
        for (Imposed each : imposed) {
            each.messages++;
        }
    }

    /** Records that the conditions of one kind have affected a message. Overlapping conditions share the hit. */
    void hit(Class<? extends LinkCondition> kind) {
        for (Imposed each : imposed) {
            each.hasHit |= kind.isInstance(each.condition);
        }
    }

    /** Returns the block that a message on the link meets now; null if it passes. */
    @Nullable
    Block block() {
        Block block = cut == null ? null : ((Cut) cut.condition).block();
        return block == Block.DELIVER_AND_TIME_OUT ? null : block;
    }

    /** Returns the label of the condition that cuts the link or makes answers time out; empty if there is none. */
    String blockedBy() {
        return cut == null ? "" : cut.label;
    }

    /** Returns whether the answers to requests sent over this link are lost. */
    boolean timesOut() {
        return cut != null && ((Cut) cut.condition).block() == Block.DELIVER_AND_TIME_OUT;
    }

    /** Returns the lowest bandwidth imposed on the link; null if it is unlimited. */
    @Nullable
    Narrow bandwidth() {
        return narrow == null ? null : (Narrow) narrow.condition;
    }

    /** Returns the label of the condition that limits the bandwidth; empty if it is unlimited. */
    String bandwidthLimitedBy() {
        return narrow == null ? "" : narrow.label;
    }

    /**
     * Returns the delay in nanoseconds that is added to a message's latency.
     *
     * @param key random key of this copy of the message
     */
    long delay(long key) {
        long sum = 0;
        for (Delay delay : delays) {
            long own = Mix.combine(key, delay.salt);
            sum = Durations.plus(sum, delay.by.sample(MessageDraw.DELAY.draw(own)));
            sum = Durations.plus(sum, delay.jitter.sample(MessageDraw.JITTER.draw(own)));
        }
        return sum;
    }

    /**
     * One imposed delay.
     *
     * @param salt salt of its random choices. It depends only on the delay itself, so that neither its start nor other delays
     *     change them
     */
    private record Delay(Distribution by, Distribution jitter, long salt) {
        static Delay of(Late late) {
            return new Delay(
                    late.by(),
                    Distribution.uniform(0, late.jitter()),
                    Mix.hash(late.by().toString()));
        }
    }

    /** Returns the condition of a kind that comes first in an order; null if there is none. */
    private <C> @Nullable Imposed strongest(Class<C> kind, Comparator<C> order) {
        Imposed strongest = null;
        for (Imposed each : imposed) {
            if (kind.isInstance(each.condition)
                    && (strongest == null
                            || order.compare(kind.cast(each.condition), kind.cast(strongest.condition)) < 0)) {
                strongest = each;
            }
        }
        return strongest;
    }
}
