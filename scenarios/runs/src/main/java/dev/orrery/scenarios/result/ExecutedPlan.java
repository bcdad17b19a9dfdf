package dev.orrery.scenarios.result;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The faults that a run executed, and the planned faults that did not occur.
 *
 * @param steps the executed faults, ordered by start time
 * @param yaml the executed faults as a scenario's {@code faults} key, with absolute times and node names; empty if there were none
 * @param neverFired descriptions of planned faults and named messages that did not happen
 * @param heldBack descriptions of faults that were due but skipped, with the reasons
 * @param warnings the settings that changed the experiment, and the faults that did not take place or had no effect
 */
public record ExecutedPlan(
        List<Step> steps, String yaml, List<String> neverFired, List<String> heldBack, List<FaultWarning> warnings) {

    /** A plan without faults, also used for runs that do not record them. */
    public static final ExecutedPlan NONE = new ExecutedPlan(List.of(), "", List.of(), List.of());

    /** Copies the lists. */
    public ExecutedPlan {
        steps = List.copyOf(steps);
        neverFired = List.copyOf(neverFired);
        heldBack = List.copyOf(heldBack);
        warnings = List.copyOf(warnings);
    }

    /** Creates a plan without warnings. */
    public ExecutedPlan(List<Step> steps, String yaml, List<String> neverFired, List<String> heldBack) {
        this(steps, yaml, neverFired, heldBack, List.of());
    }

    /** Returns the same plan with further warnings before its own. */
    public ExecutedPlan withWarnings(List<FaultWarning> further) {
        return new ExecutedPlan(
                steps,
                yaml,
                neverFired,
                heldBack,
                Stream.concat(further.stream(), warnings.stream()).toList());
    }

    /** Returns the warnings on a topic. */
    public List<FaultWarning> warnings(FaultWarning.Topic topic) {
        return warnings.stream().filter(warning -> warning.topic() == topic).toList();
    }

    /** Returns the warnings that belong beside the verdict: those that name a key of the scenario to change. */
    public List<FaultWarning> caveats() {
        return warnings.stream()
                .filter(warning -> warning.topic() != FaultWarning.Topic.STEP && warning.fired() && !warning.isMinor())
                .toList();
    }

    /** Returns the executed faults that had an effect. */
    public List<Step> effective() {
        Set<String> idle = warnings.stream().map(FaultWarning::key).collect(Collectors.toSet());
        return steps.stream().filter(step -> !idle.contains(step.id())).toList();
    }

    /** Returns the entries of {@link #neverFired} that no warning covers, such as a skipped occurrence of an otherwise effective fault. */
    public List<String> skipped() {
        return neverFired.stream()
                .filter(missed -> warnings(FaultWarning.Topic.FAULT).stream()
                        .noneMatch(warning -> missed.endsWith(warning.reason())))
                .toList();
    }

    /**
     * An executed fault.
     *
     * @param id {@code f1}, {@code f2} and so on
     * @param at the start time in virtual nanoseconds
     * @param until the end time in virtual nanoseconds; equal to {@code at} for an instantaneous fault, and null if it lasted until the end
     *     of the run
     * @param kind its key in a scenario, such as {@code partition}
     * @param nodes the affected nodes
     * @param direction {@code to} or {@code from} for a one-way partition of these nodes; otherwise null
     * @param what a description of its effect
     * @param label its kind and its target as the scenario states it, such as {@code kill n2 (leader)}
     */
    public record Step(
            String id,
            long at,
            @Nullable Long until,
            String kind,
            List<String> nodes,
            @Nullable String direction,
            String what,
            String label) {
        /** Copies the list. */
        public Step {
            nodes = List.copyOf(nodes);
        }
    }
}
