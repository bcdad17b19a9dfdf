package dev.orrery.scenarios.result;

import static dev.orrery.reports.document.Codec.INDEX;
import static dev.orrery.reports.document.Codec.NUMBER;
import static dev.orrery.reports.document.Codec.TEXT;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Keys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The probability of a failure over time. For each point, the run is repeated with the same events up to that point and other
 * random choices after it; the share of runs that fail estimates the probability. All points use the same seeds, so that they
 * can be compared.
 *
 * @param tries the number of runs for each point
 * @param horizon the virtual time, in nanoseconds, until which a run must fail to count
 * @param points the points in the order of time
 * @param turn the event after which every run fails; null if there is none, or if every run fails from the beginning
 */
public record FailureProbability(
        int tries,
        long horizon,
        List<Point> points,
        @Nullable Turn turn) {

    /** The probability as a part of {@code explanation.json}. */
    public static final Codec<FailureProbability> CODEC = Codec.object(keys -> new FailureProbability(
            keys.key("tries", FailureProbability::tries, INDEX),
            keys.key("horizon", FailureProbability::horizon, NUMBER),
            keys.key("points", FailureProbability::points, Codec.list(Codec.object(FailureProbability::point))),
            keys.nullable("turn", FailureProbability::turn, Codec.object(FailureProbability::turn))));

    /** Keeps a copy of the list. */
    public FailureProbability {
        points = List.copyOf(points);
    }

    /**
     * A moment of the run.
     *
     * @param event the number of the last event that is the same in all tries, as the digest counts events
     * @param at virtual time of that event, in nanoseconds
     * @param failing the number of tries with the same failure
     */
    public record Point(long event, long at, int failing) {}

    /**
     * The event that made the failure inevitable.
     *
     * @param after the first point from which every run failed
     * @param failingBefore the number of tries that failed from the event before it on
     * @param words the description of the event
     */
    public record Turn(Point after, int failingBefore, String words) {}

    private static Point point(Keys<Point> keys) {
        return new Point(
                keys.key("event", Point::event, NUMBER),
                keys.key("t", Point::at, NUMBER),
                keys.key("failing", Point::failing, INDEX));
    }

    private static Turn turn(Keys<Turn> keys) {
        return new Turn(
                keys.part(Turn::after, FailureProbability::point),
                keys.key("failingBefore", Turn::failingBefore, INDEX),
                keys.key("what", Turn::words, TEXT));
    }
}
