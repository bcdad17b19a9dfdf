package dev.orrery.scenarios.explore;

import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.version.Version;
import dev.orrery.sim.explore.Counterexample;
import dev.orrery.sim.explore.Model;
import dev.orrery.sim.explore.PathReplay;
import dev.orrery.sim.explore.Step;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.trace.TraceHeader;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The trace of one path of an exhaustive search. Its header contains everything needed to execute the path again. */
public final class PathTrace {
    private final Subject subject;
    private final Seed seed;
    private final ClientBounds bounds;
    private final List<Step> steps;
    private final Model model;
    private final PathReplay replay;

    /**
     * Executes a path.
     *
     * @param steps the steps after all nodes have booted
     * @throws IllegalArgumentException if a step is impossible
     */
    public PathTrace(Subject subject, Seed seed, ClientBounds bounds, List<Step> steps) {
        this.subject = subject;
        this.seed = seed;
        this.bounds = bounds;
        this.steps = List.copyOf(steps);
        model = ScenarioModel.of(subject.scenario(), seed, bounds);
        replay = new PathReplay(model);
        replay.boot();
        steps.forEach(replay::execute);
    }

    /** Returns the executed path. */
    public PathReplay replay() {
        return replay;
    }

    /**
     * Returns the path as the result of a run.
     *
     * @param violated the violation at the end of the path
     * @param wallNanos the duration of the search in real time, in nanoseconds
     */
    public RunResult result(Counterexample violated, long wallNanos) {
        return new PathResult(this, violated).result(wallNanos);
    }

    /** Returns the scenario. */
    public Subject subject() {
        return subject;
    }

    Seed seed() {
        return seed;
    }

    List<NodeId> nodes() {
        return model.nodes();
    }

    /** Returns the violation at the end of the path; null if there is none. */
    public @Nullable Counterexample violation() {
        PathReplay.Violation violation = replay.violation();
        return violation == null ? null : new Counterexample(violation.invariant(), violation.message(), steps);
    }

    /** Writes the trace. */
    public void write(OutputStream out) {
        replay.trace()
                .write(
                        header(),
                        out,
                        replay.now(),
                        replay.digest().events(),
                        replay.digest().value());
    }

    private TraceHeader header() {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("keepGoing", false);
        settings.put("scheduler", Schedule.EXHAUSTIVE.name());
        settings.put("clients", bounds.clients());
        settings.put("operations", bounds.operations());
        settings.put("way", steps.stream().map(Step::text).toList());
        return new TraceHeader(
                Version.current().stamp(),
                subject.scenario().name(),
                subject.sha256(),
                seed,
                model.nodes().stream().map(NodeId::name).toList(),
                settings,
                subject.text());
    }
}
