package dev.orrery.sim.fault;

import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.time.DurationRange;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The random script of a nemesis. It consists of episodes: a quiet window, then one to three overlapping faults.
 *
 * <p>By default, an episode lasts from 100 ms to 6.4 s. Each doubling has the same probability. Failure detectors often wait longer,
 * so a long run spends half of its time with faults in a few long episodes. The quiet windows follow from the intensity.
 */
final class NemesisScript {
    private static final long SHORTEST = 100_000_000;
    private static final int DOUBLINGS = 6;
    private static final long MEAN_LENGTH = mean(SHORTEST, DOUBLINGS);
    private static final long LONGEST_USUAL = SHORTEST << DOUBLINGS;

    /** The limit for long episodes: 51.2 s. */
    private static final long LONGEST = LONGEST_USUAL << 3;

    private static final long MILLION = 1_000_000;

    private final Mixture mixture;
    private final @Nullable DurationRange lengths;
    private final boolean keepsDowntimes;
    private final int longDoublings;
    private final long active;
    private final long key;

    /** The last start of a long episode, counted from the origin, so that the run can show what follows the episode. */
    private final long lastLongStart;

    private long origin;
    private long episodes;

    /** The quiet time that makes up for the last episode, if that was long. */
    private long owedQuiet;

    /**
     * Creates a script.
     *
     * @param key random key of the run's nemesis
     * @param horizon the nanoseconds during which faults may occur. A long episode takes at most half of them
     * @param special the faults that this system supports beyond the usual ones
     * @param shortensCrashes whether a server may be down for less than the nemesis's own lengths
     */
    NemesisScript(Nemesis nemesis, long key, long horizon, List<RandomFault> special, boolean shortensCrashes) {
        this.key = Mix.combine(key, 1);
        keepsDowntimes = nemesis.lengths() != null && !shortensCrashes;
        // A rolling restart divides its time among the servers.
        List<RandomFault> kinds = RandomFault.of(nemesis.profile(), special).stream()
                .filter(kind -> !keepsDowntimes || !kind.name().equals("ROLLING"))
                .toList();
        mixture = nemesis.swarm() ? Mixture.drawn(kinds, key) : Mixture.even(kinds);
        active = nemesis.swarm() ? drawn(millionths(nemesis), Mix.combine(key, 2)) : millionths(nemesis);
        lengths = nemesis.lengths();
        int doublings = 0;
        long room = Math.min(horizon / 2, LONGEST);
        lastLongStart = horizon - room;
        while (LONGEST_USUAL << (doublings + 1) <= room) {
            doublings++;
        }
        longDoublings = doublings;
    }

    /** Returns the quiet time that gives a time with faults the intensity. */
    private long quietFor(long length) {
        return BigInteger.valueOf(length)
                .multiply(BigInteger.valueOf(MILLION - active))
                .divide(BigInteger.valueOf(active))
                .min(BigInteger.valueOf(Long.MAX_VALUE / 8))
                .longValue();
    }

    private static long mean(long shortest, int doublings) {
        return shortest * 3 / 2 * ((1 << doublings) - 1) / doublings;
    }

    private static long length(RandomStream random, long shortest, int doublings) {
        long scale = shortest << random.below(doublings);
        return random.between(scale, 2 * scale - 1);
    }

    /** Draws a default length. Long episodes have their own stream, so that runs of any duration are equal until the first long episode. */
    private long scaledLength(RandomStream random, long begin) {
        long usual = length(random, SHORTEST, DOUBLINGS);
        RandomStream rare = new RandomStream(Mix.combine(key, -episodes));
        boolean isLong = longDoublings > 0
                && begin - origin <= lastLongStart
                && rare.below(MEAN_LENGTH + mean(LONGEST_USUAL, longDoublings)) < MEAN_LENGTH;
        long length = isLong ? length(rare, LONGEST_USUAL, longDoublings) : usual;
        owedQuiet = quietFor(length - usual);
        return length;
    }

    private static long millionths(Nemesis nemesis) {
        return Math.max(1, nemesis.intensity().inPercent().movePointRight(4).longValue());
    }

    /** Draws a share from 25 % to 175 % of the mean, at most all of the time, so that each run has faults. */
    private static long drawn(long mean, long key) {
        long spread = 3 * mean / 4;
        return Math.min(MILLION, new RandomStream(key).between(mean - spread, mean + spread));
    }

    /**
     * A period with faults. Times are in virtual nanoseconds.
     *
     * @param faults faults with their times; their targets are not chosen yet
     * @param begin end of the quiet window before it
     * @param end end of the last fault
     */
    record Episode(List<PlannedFault> faults, long begin, long end) {}

    /**
     * Returns the next episode, whose quiet window begins now.
     *
     * @param quietLimit the quiet window is shorter than this many nanoseconds. A longer window wraps around, and others do not change
     */
    Episode next(long now, long quietLimit) {
        origin = episodes == 0 ? now : origin;
        RandomStream random = new RandomStream(Mix.combine(key, episodes++));
        long meanLength = lengths == null ? MEAN_LENGTH : (lengths.min() + lengths.max()) / 2;
        long begin = now + (owedQuiet + random.between(0, 2 * quietFor(meanLength))) % quietLimit;
        long length = lengths == null ? scaledLength(random, begin) : random.between(lengths.min(), lengths.max());
        long more = Math.max(0, random.below(4) - 1);
        List<PlannedFault> faults =
                new ArrayList<>(mixture.pick(random).generator().faults(random, begin, length));
        long overrun = 0;
        for (; more > 0; more--) {
            long later = random.below(length);
            RandomFault kind = mixture.pick(random);
            long extra = keepsDowntimes && kind.profile() == Nemesis.Profile.CRASHES ? later : 0;
            faults.addAll(kind.generator().faults(random, begin + later, length - later + extra));
            overrun = Math.max(overrun, extra);
        }
        if (keepsDowntimes) {
            owedQuiet = quietFor(overrun);
        }
        return new Episode(faults, begin, begin + length + overrun);
    }
}
