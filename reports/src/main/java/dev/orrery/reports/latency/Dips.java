package dev.orrery.reports.latency;

import static dev.orrery.reports.latency.ChangeTest.PERIOD_COST;
import static dev.orrery.reports.latency.ChangeTest.SIGNIFICANT;

import dev.orrery.reports.series.TimeWindows;
import dev.orrery.sim.request.Request.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The search for periods in which the traffic or the hit rate suddenly fell by half or more. Both also vary with the time of day, so a
 * period is compared with the time around it. Positions are the {@link Timeline#moments}.
 */
final class Dips {
    private static final double FACTOR = 2;

    /** The time around a period is at least this fraction of the log, and has about this many requests on each side. */
    private static final int FLANKS_PER_LOG = 48;

    private static final int FLANK_REQUESTS = 100;

    /** Two periods with a smaller count differ mostly by rounding. */
    private static final int MIN_COUNT = 10;

    /** More dips of a similar length are the rhythm of the traffic. */
    private static final int MAX_ALIKE = 3;

    /** A number of requests per nanoseconds, or of hits per misses. */
    record Level(double count, double per) {
        Level plus(Level other) {
            return new Level(count + other.count, per + other.per);
        }

        /** Returns whether this is far above another level. A level without any time or requests is never comparable. */
        boolean exceeds(Level other) {
            return count * other.per > 0 && count * other.per >= FACTOR * other.count * per;
        }

        double share() {
            return count / (count + per);
        }
    }

    /** A period with its level and the level around it. {@code until} is exclusive. */
    record Dip(int from, int until, Level inside, Level around, double evidence) {
        int length() {
            return until - from;
        }
    }

    // The sums before each position.
    private final double[] counts;
    private final double[] pers;

    private final boolean isShare;
    private final int size;
    private final int flank;

    /** By the length of a period, from 1 up to a flank. */
    private final double[] dispersions;

    private Dips(long[] count, long[] per, boolean isShare) {
        this.isShare = isShare;
        size = count.length;
        counts = new double[size + 1];
        pers = new double[size + 1];
        for (int i = 0; i < size; i++) {
            counts[i + 1] = counts[i] + (double) count[i];
            pers[i + 1] = pers[i] + (double) per[i];
        }
        double requests = counts[size] + (isShare ? pers[size] : 0);
        flank = (int) Math.ceil(size * Math.min(1, Math.max(1.0 / FLANKS_PER_LOG, FLANK_REQUESTS / requests)));
        dispersions = new double[flank + 1];
        for (int length = 1; length <= flank; length++) {
            dispersions[length] = Math.max(dispersions[length - 1], dispersion(Math.min(length, 1 + size / 12)));
        }
    }

    /** Returns the dips in the rate of all requests. A load generator's rate follows its script, so only a silence counts there. */
    static List<Dip> inTraffic(RequestTable table, Timeline timeline) {
        TimeWindows moments = timeline.moments;
        long[] requests = new long[moments.count()];
        table.forEach(request -> requests[moments.of(timeline.offset(table.start(request)))]++);
        int used = requests.length;
        // Unless the log continues, its end only awaits the last responses.
        while (!table.continues() && requests[used - 1] == 0) {
            used--;
        }
        long[] nanos = new long[used];
        Arrays.setAll(nanos, i -> Math.min(moments.width(), moments.end() - moments.start(i)));
        boolean isScripted = table.sources.get(0).isLoadTest();
        return new Dips(Arrays.copyOf(requests, used), nanos, false)
                .find().stream()
                        .filter(dip -> dip.inside.count == 0 || (dip.from > 0 && !isScripted))
                        .toList();
    }

    /**
     * Returns whether a dip is a silence in which the clients waited for the server. Their last request is then in progress for most of
     * it. Any other long request may be a download or a stream, which holds back no client.
     */
    static boolean isStall(Dip dip, RequestTable table, Timeline timeline) {
        long middle = timeline.time((timeline.moments.start(dip.from) + timeline.moments.start(dip.until)) / 2);
        return dip.inside.count == 0
                && IntStream.range(0, table.size())
                        .filter(request -> table.start(request) < middle)
                        .boxed()
                        .max(Comparator.comparingLong(table::start).thenComparingLong(table::duration))
                        .filter(last -> table.start(last) + table.duration(last) > middle)
                        .isPresent();
    }

    /** Returns the dips in the hit rate of the endpoints that have both hits and misses. */
    static List<Dip> inHitRate(RequestTable table, Timeline timeline) {
        if (table.ownAnswers() == 0) {
            return List.of();
        }
        IntPredicate isHit = request -> table.isOwnAnswer(request) && table.outcome(request) == Outcome.OK;
        BitSet withHits = new BitSet();
        BitSet withMisses = new BitSet();
        table.forEach(request -> (isHit.test(request) ? withHits : withMisses).set(table.endpoint(request)));
        withHits.and(withMisses);
        long[] hits = new long[timeline.moments.count()];
        long[] misses = new long[hits.length];
        table.forEach(request -> {
            if (withHits.get(table.endpoint(request))) {
                (isHit.test(request) ? hits : misses)[timeline.moments.of(timeline.offset(table.start(request)))]++;
            }
        });
        return new Dips(hits, misses, true).find();
    }

    private List<Dip> find() {
        List<Dip> candidates = new ArrayList<>();
        for (int from = 0; from < size; from++) {
            for (int until = from + 1; until <= size; until++) {
                Dip dip = test(from, until);
                if (dip != null) {
                    candidates.add(dip);
                }
            }
        }
        candidates.sort(Comparator.comparingDouble(dip -> -dip.evidence));
        List<Dip> found = new ArrayList<>();
        for (Dip dip : candidates) {
            if (found.stream().allMatch(other -> dip.until < other.from || dip.from > other.until)) {
                found.add(dip);
            }
        }
        int rhythm = Math.max(usualLength(found.stream().mapToInt(Dip::length)), usualLength(pauses()));
        return found.stream().filter(dip -> dip.length() > MAX_ALIKE * rhythm).toList();
    }

    private static int usualLength(IntStream lengths) {
        int[] sorted = lengths.sorted().toArray();
        return sorted.length > MAX_ALIKE ? sorted[sorted.length - 1 - MAX_ALIKE] : 0;
    }

    /** Returns the length of each pause in the traffic, however insignificant. */
    private IntStream pauses() {
        int[] busy =
                IntStream.range(0, size).filter(i -> counts[i + 1] > counts[i]).toArray();
        return IntStream.range(1, busy.length).map(i -> busy[i] - busy[i - 1] - 1);
    }

    /** Returns the period as a dip if each of its edges is a step, unlike the slopes of a quiet night. */
    private @Nullable Dip test(int from, int until) {
        int edge = Math.min(flank, until - from);
        int reach = Math.max(flank, until - from);
        Level inside = level(from, until);
        Level before = level(from - flank, from);
        Level after = level(until, until + flank);
        Level first = level(from, from + edge);
        Level last = level(until - edge, until);
        boolean isStep = (from == 0 || (before.exceeds(first) && before.exceeds(inside)))
                && (until == size || (after.exceeds(last) && after.exceeds(inside)));
        Level farther = level(from - flank - reach, from - flank).plus(level(until + flank, until + flank + reach));
        boolean isBetweenBursts = farther.count > 0 && !farther.exceeds(inside);
        if (!isStep
                || isBetweenBursts
                || missesASilence(from, until)
                || until - from == size
                || (until == size && returnsToAnEarlierLevel(from, inside))) {
            return null;
        }
        Level around = before.plus(after);
        double atEdges = until - from <= flank
                ? evidence(inside, around)
                : (from == 0 ? 0 : evidence(first, before)) + (until == size ? 0 : evidence(last, after));
        return atEdges > dispersions[edge] * (SIGNIFICANT + PERIOD_COST)
                ? new Dip(from, until, inside, around, evidence(inside, around))
                : null;
    }

    /** Returns whether a period is only a part of a silence, or a silence with its edges. */
    private boolean missesASilence(int from, int until) {
        return level(from, until).count == 0
                ? (from > 0 && level(from - 1, from).count == 0) || (until < size && level(until, until + 1).count == 0)
                : until - from > 2 && level(from + 1, until - 1).count == 0;
    }

    /** Returns whether the end of the log is merely the end of a surge or of a working day. */
    private boolean returnsToAnEarlierLevel(int from, Level inside) {
        return IntStream.range(0, from / flank)
                .anyMatch(i -> !level(i * flank, (i + 1) * flank).exceeds(inside));
    }

    private double dispersion(int length) {
        return ChangeTest.dispersion(IntStream.range(1, size / length)
                .map(i -> i * length)
                .filter(at -> level(at - length, at + length).count >= MIN_COUNT)
                .mapToDouble(at -> evidence(level(at - length, at), level(at, at + length))));
    }

    private double evidence(Level one, Level other) {
        return isShare
                ? ChangeTest.shares(one.count, one.count + one.per, other.count, other.count + other.per)
                : ChangeTest.rates(one.count, one.per, other.count, other.per);
    }

    private Level level(int from, int until) {
        int start = Math.max(0, Math.min(size, from));
        int end = Math.max(0, Math.min(size, until));
        return new Level(counts[end] - counts[start], pers[end] - pers[start]);
    }
}
