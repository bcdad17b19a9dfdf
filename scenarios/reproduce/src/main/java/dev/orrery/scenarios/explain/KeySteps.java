package dev.orrery.scenarios.explain;

import dev.orrery.sim.trace.TraceKind;
import dev.orrery.sim.trace.TraceStep;
import dev.orrery.sim.trace.TraceStep.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The selection of the steps that explain a violation. Relevance flows backwards from the violation: to the step that triggered a step,
 * and to the earlier steps that changed its node's state or disk. Steps that resemble a better step count less, so heartbeats fade out.
 * DebuggingBenchmarkTest measures the effect of the weights.
 */
final class KeySteps {
    // The fractions of a step's relevance that flow to earlier steps.
    private static final double TO_TRIGGER = 0.95;
    private static final double TO_TIMER = 0.6;
    private static final double TO_STATE = 0.8;
    private static final double ALONG_CHAIN = 0.85;

    // Factors for kinds of steps.
    private static final double CHECKED = 1.3;
    private static final double AFTER_CRASH = 1.5;

    private static final double NO_EFFECT = 0.3;
    private static final double REPETITION = 0.6;

    // Additions to a step's score.
    private static final double SETBACK = 1;
    private static final double RARE_NUMBER = 1;
    private static final double FIRST_OF_SHAPE = 0.5;
    private static final double IN_CHAIN = 1.5;

    /** The number of steps up to which a number that they mention counts as rare. */
    private static final double RARE = 25;

    /** The number of steps in a row, which allows for a handler that waits for two syncs before it responds. */
    private static final int MAX_ROW = 3;

    private final List<TraceStep> steps;
    private final List<StepTraits> traits;
    private final Focus focus;
    private final Predicate<TraceStep> isEvidence;
    private final String message;
    private final Map<String, Integer> mentions = new HashMap<>();
    private final Map<String, Long> lastCrashes = new HashMap<>();
    private final double[] chain;
    private final double[] weights;

    /**
     * Creates a selection.
     *
     * @param isEvidence selects the steps that show the violation
     * @param message the violation's message
     */
    KeySteps(List<TraceStep> steps, Focus focus, Predicate<TraceStep> isEvidence, String message) {
        this.steps = steps;
        this.focus = focus;
        this.isEvidence = isEvidence;
        this.message = message;
        traits = StepTraits.of(steps);
        traits.forEach(step -> step.numbers().forEach(number -> mentions.merge(number, 1, Integer::sum)));
        steps.stream()
                .filter(step -> step.kind() == TraceKind.CRASH)
                .forEach(crash -> lastCrashes.put(crash.node(), crash.number()));
        chain = chain();
        weights = scores();
        double best = Math.max(1, Arrays.stream(weights).max().orElse(0));
        Arrays.setAll(weights, i -> weights[i] / best);
    }

    /** Returns the relevance of the step at a position, up to 1. It is negative if the step is about other keys. */
    double weight(int index) {
        return weights[index];
    }

    StepTraits traits(int index) {
        return traits.get(index);
    }

    /** Returns whether the step at a position is evidence, or leads to some through messages and disk operations alone. */
    boolean isDirectCause(int index) {
        return chain[index] > 0;
    }

    /** Returns up to the given number of steps in the order of the run, each with its continuations. They include some marked steps. */
    List<List<TraceStep>> select(int count, Collection<TraceStep> marked) {
        double[] scores = weights.clone();
        Map<Integer, List<TraceStep>> rows = new HashMap<>();
        int[] starts = new int[steps.size()];
        for (int i = 0; i < steps.size(); i++) {
            TraceStep step = steps.get(i);
            if (isEvidence.test(step) || marked.contains(step)) {
                scores[i] = Double.MAX_VALUE;
            }
            starts[i] = step.isContinuation() ? starts[step.cause()] : i;
            List<TraceStep> row = steps.size() > count ? rows.get(starts[i]) : null;
            if (row != null && row.size() < MAX_ROW && !marked.contains(step)) {
                row.add(step);
                scores[starts[i]] = Math.max(scores[starts[i]], scores[i]);
            } else {
                starts[i] = i;
                rows.put(i, new ArrayList<>(List.of(step)));
            }
        }
        return rows.keySet().stream()
                .filter(i -> scores[i] >= 0 || steps.size() <= count)
                .sorted(bestFirst(scores))
                .limit(count)
                .sorted()
                .map(rows::get)
                .toList();
    }

    private static Comparator<Integer> bestFirst(double[] scores) {
        return Comparator.<Integer>comparingDouble(i -> -scores[i]).thenComparing(Comparator.reverseOrder());
    }

    private double[] scores() {
        double[] scores = relevance();
        Map<String, Double> clues = new HashMap<>();
        StepTraits.numbers(message).forEach(number -> clues.put(number, 1.0));
        IntStream.range(0, chain.length)
                .filter(i -> chain[i] > 0)
                .forEach(i ->
                        traits.get(i).numbers().forEach(number -> clues.merge(number, Math.sqrt(chain[i]), Math::max)));
        clues.replaceAll((number, weight) -> weight * Math.min(1, RARE / mentions.getOrDefault(number, 1)));
        Map<String, List<Integer>> byShape = new HashMap<>();
        for (int i = 0; i < scores.length; i++) {
            StepTraits step = traits.get(i);
            double clue = step.numbers().stream()
                    .mapToDouble(number -> clues.getOrDefault(number, 0.0))
                    .reduce(0, Math::max);
            scores[i] = (scores[i] + RARE_NUMBER * clue) * interest(i) + (step.isSetback() ? SETBACK : 0);
            if (focus.isUnrelated(steps.get(i)) || (steps.get(i).isBoot() && chain[i] == 0)) {
                scores[i] = -1;
            } else {
                byShape.computeIfAbsent(step.shape(), first -> new ArrayList<>())
                        .add(i);
            }
        }
        for (List<Integer> alike : byShape.values()) {
            int first = alike.get(0);
            alike.sort(bestFirst(scores));
            double factor = 1;
            for (int i : alike) {
                scores[i] = (i == first ? scores[i] + FIRST_OF_SHAPE * interest(i) : scores[i] * factor)
                        + IN_CHAIN * chain[i];
                factor *= REPETITION;
            }
        }
        return scores;
    }

    /**
     * Weighs the messages and disk operations that led directly to the evidence. A node may count responses in state that is not recorded, so
     * this includes the messages of the same shape that it received without an effect just before.
     */
    private double[] chain() {
        double[] chain = new double[steps.size()];
        Map<String, Integer> nextActions = new HashMap<>();
        for (int i = steps.size() - 1; i >= 0; i--) {
            TraceStep step = steps.get(i);
            Integer next = nextActions.get(step.node());
            if (hasEffect(i)) {
                nextActions.put(step.node(), i);
            } else if (next != null
                    && step.kind() == TraceKind.RECV
                    && traits.get(next).shape().startsWith(traits.get(i).shape())) {
                chain[i] = chain[next] * ALONG_CHAIN;
            }
            chain[i] = isEvidence.test(step) ? 1 : chain[i];
            if (step.cause() >= 0 && step.kind() != TraceKind.TIMER_FIRE) {
                chain[step.cause()] = Math.max(chain[step.cause()], chain[i] * ALONG_CHAIN);
            }
        }
        return chain;
    }

    private double[] relevance() {
        double[] relevance = new double[steps.size()];
        Map<String, Double> ofNodes = new HashMap<>();
        Map<String, Double> ofValues = new HashMap<>();
        for (int i = steps.size() - 1; i >= 0; i--) {
            TraceStep step = steps.get(i);
            double ofNode = ofNodes.getOrDefault(step.node(), 0.0);
            boolean changes = traits.get(i).changesNode();
            double own = isEvidence.test(step) || step.isFault() ? 1 : Math.max(relevance[i], changes ? ofNode : 0);
            for (Change change : step.changes()) {
                // The last change of a checked value matters, however long ago it was.
                own = Math.max(
                        own,
                        ofValues.getOrDefault(step.node() + " " + change.name(), focus.isChecked(change) ? 1.0 : 0.0));
            }
            for (Change change : step.changes()) {
                ofValues.put(step.node() + " " + change.name(), own * TO_STATE);
            }
            ofNodes.put(step.node(), Math.max(own * TO_STATE, changes ? 0 : ofNode));
            if (step.cause() >= 0) {
                double flow = own * (step.kind() == TraceKind.TIMER_FIRE ? TO_TIMER : TO_TRIGGER);
                relevance[step.cause()] = Math.max(relevance[step.cause()], flow);
            }
            relevance[i] = own;
        }
        return relevance;
    }

    private double interest(int index) {
        TraceStep step = steps.get(index);
        double factor = step.number() >= lastCrashes.getOrDefault(step.node(), Long.MAX_VALUE) ? AFTER_CRASH : 1;
        if (step.node().isEmpty()) {
            // The list of faults already says when they start and end.
            return NO_EFFECT;
        } else if (hasEffect(index)) {
            return factor * (step.isFault() || step.changes().stream().anyMatch(focus::isChecked) ? CHECKED : 1);
        }
        return factor * NO_EFFECT;
    }

    private boolean hasEffect(int index) {
        return traits.get(index).changesNode() || !steps.get(index).effects().isEmpty();
    }
}
