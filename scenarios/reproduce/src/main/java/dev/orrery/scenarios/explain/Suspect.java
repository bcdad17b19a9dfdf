package dev.orrery.scenarios.explain;

import dev.orrery.sim.trace.TraceKind;
import dev.orrery.sim.trace.TraceStep;
import dev.orrery.sim.trace.TraceStep.Effect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A step in which the system has probably made the mistake that caused a violation.
 *
 * @param line the line that separates failing from passing runs; null if the step has none
 * @param part the part that the step played in the explained run
 */
public record Suspect(TraceStep step, SuspectLines.@Nullable Line line, Part part) {
    private static final int MAX_SUSPECTS = 3;

    // The weights of the evidence, beside a step's relevance of up to 1. They were fitted to DebuggingBenchmarkTest's
    // first 86 cases.
    private static final double LINE = 0.5;
    private static final double PATH = 0.5;
    private static final double UNIQUE = 0.125;
    private static final double BEFORE_CRASH = 0.75;

    /** The contrast from which a line is worth reading. */
    private static final double MIN_CONTRAST = 0.2;

    /** The ways in which a step is connected to a violation. */
    public enum Part {
        VIOLATION("the violation shows in this step"),
        OPERATION("this step ends an operation that the violation is about"),
        LAST_PROGRESS("the system made no progress after this step"),
        REPEATS("the node keeps receiving this message during the stall"),
        BEFORE_CRASH("this is the last change that the node announced before it crashed"),
        SETBACK("a value goes back, or the node acts on an outdated message"),
        CAUSE("this step leads directly to the failure"),
        STATE("this step is in the causal past of the failure");

        final String text;

        Part(String text) {
            this.text = text;
        }
    }

    /**
     * Ranks the steps up to the last evidence. Steps of the same node and shape count once.
     *
     * @param evidence the steps that show the violation, by their numbers
     */
    static List<Suspect> among(
            List<TraceStep> steps, Map<Long, Part> evidence, KeySteps relevance, SuspectLines lines) {
        record Ranked(Suspect suspect, String shape, double score) {}

        long last = Collections.max(evidence.keySet());
        long announced = announcedBeforeCrash(steps, last);
        List<Ranked> ranked = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            TraceStep step = steps.get(i);
            SuspectLines.Step code = lines.bySteps().get(step.number());
            if (code == null || step.isFault() || step.number() > last) {
                continue;
            }
            Part part = evidence.getOrDefault(
                    step.number(), step.number() == announced ? Part.BEFORE_CRASH : part(relevance, i));
            double score = (part == Part.REPEATS ? 1 : relevance.weight(i))
                    + LINE * code.line().contrast()
                    + PATH * code.pathContrast()
                    + UNIQUE * StrictMath.log1p((double) code.unique())
                    + (part == Part.BEFORE_CRASH ? BEFORE_CRASH : 0);
            ranked.add(new Ranked(
                    new Suspect(step, code.line().contrast() < MIN_CONTRAST ? null : code.line(), part),
                    step.node() + " " + relevance.traits(i).shape(),
                    score));
        }
        Set<String> shapes = new HashSet<>();
        return ranked.reversed().stream()
                .sorted(Comparator.comparingDouble(each -> -each.score()))
                .filter(each -> shapes.add(each.shape()))
                .limit(MAX_SUSPECTS)
                .map(Ranked::suspect)
                .toList();
    }

    private static Part part(KeySteps relevance, int index) {
        if (relevance.traits(index).isSetback()) {
            return Part.SETBACK;
        }
        return relevance.isDirectCause(index) ? Part.CAUSE : Part.STATE;
    }

    /** Returns the last step that both changed a node and sent a message before the latest crash; 0 if there is none. No line shows a missing sync. */
    private static long announcedBeforeCrash(List<TraceStep> steps, long last) {
        Map<String, Long> announcements = new HashMap<>();
        long announced = 0;
        for (TraceStep step : steps) {
            if (step.kind() == TraceKind.CRASH && step.number() <= last) {
                announced = announcements.getOrDefault(step.node(), 0L);
            } else if ((!step.changes().isEmpty() || has(step, Effect.Kind.WRITE))
                    && (has(step, Effect.Kind.SEND) || has(step, Effect.Kind.LOST_SEND))) {
                announcements.put(step.node(), step.number());
            }
        }
        return announced;
    }

    private static boolean has(TraceStep step, Effect.Kind kind) {
        return step.effects().stream().anyMatch(effect -> effect.kind() == kind);
    }
}
