package dev.orrery.scenarios.explore;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.judge.Inputs;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.explore.Bounds;
import dev.orrery.sim.explore.Counterexample;
import dev.orrery.sim.explore.Exploration;
import dev.orrery.sim.explore.Exploration.Ending;
import dev.orrery.sim.explore.Model;
import dev.orrery.sim.explore.Search;
import dev.orrery.sim.explore.Search.Order;
import dev.orrery.sim.explore.Step;
import dev.orrery.sim.random.Seed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * A finished exhaustive search of a scenario's states.
 *
 * @param nanos the duration of the search on this machine
 */
public record ScenarioSearch(Subject subject, Bounds bounds, Exploration found, long nanos) {
    /**
     * Returns the model of a scenario.
     *
     * @throws UsageException if the scenario cannot be searched
     */
    public static Model model(Subject subject, Seed seed, ClientBounds extent, boolean withoutSymmetry) {
        if (subject.scenario().checks().stream().noneMatch(Check.OnNodes.class::isInstance)) {
            throw new UsageException(
                    "an exhaustive search supports only invariants on node state, and the scenario has none; see:"
                            + " orrery list checks");
        }
        try {
            Model model = ScenarioModel.of(subject.scenario(), seed, extent);
            return withoutSymmetry ? model.withoutSymmetry() : model;
        } catch (IllegalArgumentException tooLarge) {
            throw new UsageException(tooLarge);
        }
    }

    /**
     * Visits all states of a model within the bounds.
     *
     * @param depth receives the current depth before each report of progress
     */
    public static ScenarioSearch run(
            Subject subject, Model model, Bounds bounds, Order order, Progress progress, LongConsumer depth) {
        long startedAt = System.nanoTime();
        Search search = new Search(model, bounds, order);
        Progress withDepth = (states, maxStates) -> {
            depth.accept(search.depth());
            progress.report(states, maxStates);
        };
        Exploration found = search.run(withDepth.cancelledWhen(progress::isCancelled));
        return new ScenarioSearch(subject, bounds, found, System.nanoTime() - startedAt);
    }

    /** Returns {@code PASS} if the result is the one that the scenario expects, and the search tested what the scenario asks for. */
    public Verdict verdict() {
        Counterexample counterexample = found.counterexample();
        Optional<String> expected = subject.scenario().expectedFailure();
        if (counterexample != null) {
            return expected.equals(Optional.of(counterexample.invariant())) ? Verdict.PASS : Verdict.FAIL;
        } else if (!isComplete() || !notTested().isEmpty()) {
            return Verdict.INCONCLUSIVE;
        }
        return expected.isPresent() ? Verdict.FAIL : Verdict.PASS;
    }

    private boolean isComplete() {
        return found.ending() == Ending.EXHAUSTED || found.ending() == Ending.DEPTH;
    }

    /**
     * Returns the checks and thresholds that the scenario asks for but a complete search did not test, each with the reason and the
     * fix. If the scenario expects a failure, only that failure counts.
     */
    public Map<String, String> notTested() {
        Map<String, String> notTested = new LinkedHashMap<>();
        for (String name : isComplete() ? required() : List.<String>of()) {
            if (found.notExercised().contains(name)) {
                notTested.put(
                        name,
                        "no state exercised it; raise bounds such as --timers and --clients, or remove it from the scenario");
            } else if (!isChecked(name)) {
                notTested.put(
                        name,
                        "a search checks only invariants on node state; remove it from the scenario, and test it with `orrery sweep`");
            }
        }
        Inputs.doubt(subject.scenario()).ifPresent(doubt -> notTested.put(doubt.name(), doubt.message()));
        return notTested;
    }

    private List<String> required() {
        Stream<String> thresholds = subject.scenario().thresholds().stream()
                .map(threshold -> threshold.metric().label());
        return subject.scenario()
                .expectedFailure()
                .map(List::of)
                .orElseGet(() -> Stream.concat(subject.scenario().listedChecks().stream(), thresholds)
                        .toList());
    }

    private boolean isChecked(String name) {
        return found.pathInvariants().contains(name)
                || found.stateInvariants().contains(name)
                || StandingCheck.named(name) == StandingCheck.NO_EXCEPTION;
    }

    /**
     * Returns the result as a JSON document.
     *
     * @param reproduce the command that repeats the search
     */
    public String json(Seed seed, String reproduce) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-exploration");
        json.put("v", 2);
        json.put("scenario", subject.scenario().name());
        json.put("scenarioSha256", subject.sha256());
        json.put("seed", seed.toString());
        json.put("verdict", verdict().word());
        json.put("notTested", notTested());
        json.put("ending", found.ending().name().toLowerCase(Locale.ROOT));
        json.put("states", found.states());
        json.put("steps", found.steps());
        json.put("depth", found.depth());
        json.put("complete", found.complete());
        json.put("nodeStates", found.nodeStates());
        json.put("messages", found.messages());
        json.put("symmetries", found.symmetries());
        json.put("beyond", found.beyond());
        json.put("omission", found.omission());
        json.put("wallNanos", nanos);
        json.put("bounds", json(bounds));
        json.put("pathInvariants", found.pathInvariants());
        json.put("notExercised", found.notExercised());
        json.put("stateInvariants", found.stateInvariants());
        Counterexample counterexample = found.counterexample();
        if (counterexample != null) {
            json.put("counterexample", json(counterexample));
        }
        json.put("reproduce", reproduce);
        return JsonText.of(json);
    }

    private static Map<String, Object> json(Bounds bounds) {
        Map<String, Object> json = new LinkedHashMap<>();
        if (bounds.depth() < Integer.MAX_VALUE) {
            json.put("depth", bounds.depth());
        }
        json.put("crashes", bounds.crashes());
        json.put("timers", bounds.timers());
        json.put("drops", bounds.drops());
        json.put("duplicates", bounds.duplicates());
        json.put("states", bounds.maxStates());
        json.put("highest", bounds.states());
        return json;
    }

    private static Map<String, Object> json(Counterexample counterexample) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("check", counterexample.invariant());
        json.put("message", counterexample.message());
        json.put("way", counterexample.way().stream().map(Step::text).toList());
        return json;
    }
}
