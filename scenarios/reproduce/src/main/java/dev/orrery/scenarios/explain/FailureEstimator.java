package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.FailureProbability;
import dev.orrery.scenarios.result.FailureProbability.Point;
import dev.orrery.scenarios.result.FailureProbability.Turn;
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

/** The reruns that measure the probability of a failure over time. */
final class FailureEstimator {
    private final ExplainedRun recorded;
    private final Focus focus;
    private final Scenario executed;
    private final int tries;
    private final RunVariations variations;
    private final TreeMap<Long, Point> known = new TreeMap<>();

    /**
     * Creates an estimator for a run.
     *
     * @param executed the scenario, with the executed faults
     * @param tries the number of runs for each point
     * @param focus the keys and values to show in the description of the decisive event
     */
    FailureEstimator(Scenario executed, int tries, ExplainedRun recorded, Focus focus, RunVariations variations) {
        this.recorded = recorded;
        this.focus = focus;
        this.executed = executed;
        this.tries = tries;
        this.variations = variations;
    }

    /**
     * Measures the probability.
     *
     * @param violated the number of the event at which the run failed, or of its last event
     * @param count the number of points, at least 2
     */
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
        return trace.steps().stream()
                .filter(step -> step.number() == point.event() && !step.node().isEmpty())
                .reduce((earlier, later) -> later)
                .map(step -> String.join("; ", new StepText(focus).phrases(List.of(step), Timeline.WIDTH)))
                .orElse("a step without a recorded effect");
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
}
