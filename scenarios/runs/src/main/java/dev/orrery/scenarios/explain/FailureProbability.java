package dev.orrery.scenarios.explain;

import static dev.orrery.reports.document.Codec.INDEX;
import static dev.orrery.reports.document.Codec.NUMBER;
import static dev.orrery.reports.document.Codec.TEXT;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Keys;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.run.observe.RunOptions.Reseeding;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.trace.Trace;
import java.util.List;
import java.util.TreeMap;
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

    /**
     * Measures the probability for a run.
     *
     * @param executed the scenario, with the executed faults
     * @param violated the number of the event at which the run failed, or of its last one
     * @param count the number of points, at least 2
     * @param tries the number of runs for each
     * @param focus the keys and values to show in the description of the decisive event
     */
    static FailureProbability of(
            Scenario executed,
            long violated,
            int count,
            int tries,
            ExplainedRun recorded,
            Focus focus,
            RunVariations variations) {
        return new Estimator(executed, tries, recorded, focus, variations).estimate(violated, count);
    }

    /** The virtual time of the last handler up to an event, in nanoseconds. */
    private static final class StepTime implements Observer {
        private final long event;
        private long at;

        StepTime(long event) {
            this.event = event;
        }

        @Override
        public void enters(Simulation simulation) {
            simulation.onSteps((step, node) -> at = step <= event ? simulation.now() : at);
        }
    }

    private static final class Estimator {
        private final ExplainedRun recorded;
        private final Focus focus;
        private final Scenario executed;
        private final int tries;
        private final RunVariations variations;
        private final TreeMap<Long, Point> known = new TreeMap<>();

        Estimator(Scenario executed, int tries, ExplainedRun recorded, Focus focus, RunVariations variations) {
            this.recorded = recorded;
            this.focus = focus;
            this.executed = executed;
            this.tries = tries;
            this.variations = variations;
        }

        FailureProbability estimate(long violated, int count) {
            long last = Math.max(0, violated - 1);
            for (int point = 0; point < count; point++) {
                point(last * point / (count - 1));
            }
            Turn turn = turn();
            return new FailureProbability(tries, executed.duration(), List.copyOf(known.values()), turn);
        }

        private Point point(long event) {
            return known.computeIfAbsent(event, this::measure);
        }

        private Point measure(long event) {
            StepTime time = new StepTime(event);
            int failing = 0;
            for (int number = 1; number <= tries; number++) {
                Seed seed = new Seed(Mix.combine(variations.seed().value(), number));
                RunOptions options = RunOptions.LEAN.reseeding(new Reseeding(event, seed));
                failing += variations.fails(executed, number == 1 ? options.observer(time) : options) ? 1 : 0;
            }
            return new Point(event, time.at, failing);
        }

        /** Finds the event by bisection between the last point at which some run passed and the next point. */
        private @Nullable Turn turn() {
            Point passing = known.descendingMap().values().stream()
                    .filter(point -> point.failing() < tries)
                    .findFirst()
                    .orElse(null);
            if (passing == null || passing.event() == known.lastKey()) {
                return null;
            }
            Point failing = known.higherEntry(passing.event()).getValue();
            while (failing.event() - passing.event() > 1) {
                Point middle = point(passing.event() + (failing.event() - passing.event()) / 2);
                if (middle.failing() < tries) {
                    passing = middle;
                } else {
                    failing = middle;
                }
            }
            return new Turn(failing, passing.failing(), words(failing));
        }

        private String words(Point point) {
            Trace trace = recorded.readUntil(point.at(), (events, event) -> {});
            Timeline timeline = new Timeline(trace.steps(), List.of(), null, focus, trace.from());
            return timeline.all().stream()
                    .filter(step ->
                            step.number() == point.event() && !step.node().isEmpty())
                    .reduce((earlier, later) -> later)
                    .map(step -> String.join("; ", new StepText(timeline).phrases(List.of(step), Timeline.WIDTH)))
                    .orElse("a step without a recorded effect");
        }
    }
}
