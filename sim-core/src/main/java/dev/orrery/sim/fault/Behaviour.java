package dev.orrery.sim.fault;

import dev.orrery.sim.fault.PermanentDamage.Degree;
import dev.orrery.sim.fault.Resolution.Resolved;
import dev.orrery.sim.node.NodeId;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The behaviour of a fault.
 *
 * @param kind name of the fault in the scenario language, in lower case with hyphens, such as {@code clock-skew}
 * @param lasts whether the fault lasts for a time that a plan can set
 * @param sentence description for people, such as {@code n1 is paused}, which is part of traces
 * @param effect begins the fault, and returns what of its effect lasts
 * @param damage permanent damage of its nodes
 */
record Behaviour(
        String kind,
        boolean lasts,
        Function<Resolved, String> sentence,
        Function<Occurrence, Effect> effect,
        Degree damage) {

    /** Returns a fault that lasts. */
    static Behaviour lasting(String kind, Function<Resolved, String> sentence, Function<Occurrence, Effect> effect) {
        return new Behaviour(kind, true, sentence, effect, Degree.NONE);
    }

    /** Returns a fault that does something to each of its nodes and undoes it at the end. */
    static Behaviour lasting(
            String kind,
            Function<Resolved, String> sentence,
            BiConsumer<Occurrence, NodeId> action,
            BiConsumer<Occurrence, NodeId> undo) {
        return lasting(kind, sentence, fault -> {
            fault.nodes.forEach(node -> action.accept(fault, node));
            return new Effect.OnNodes(fault.nodes, node -> undo.accept(fault, node));
        });
    }

    /**
     * Returns a fault that has a combined effect with others of its kind on the same node.
     *
     * @param change applies the combined effect whenever one of them has begun or ended
     */
    static Behaviour overlapping(
            FaultAction self, String kind, Function<Resolved, String> sentence, Consumer<ActiveFaults> change) {
        return overlapping(self, kind, sentence, change, change);
    }

    /** Returns a fault as {@link #overlapping} does, whose beginning and end change different things. */
    static Behaviour overlapping(
            FaultAction self,
            String kind,
            Function<Resolved, String> sentence,
            Consumer<ActiveFaults> begun,
            Consumer<ActiveFaults> ended) {
        return lasting(
                kind,
                sentence,
                (fault, node) -> begun.accept(fault.context.active(node).with(self)),
                (fault, node) -> ended.accept(fault.context.active(node).without(self)));
    }

    /** Returns a fault that does something to each of its nodes and is over. */
    static Behaviour once(String kind, Function<Resolved, String> sentence, BiConsumer<Occurrence, NodeId> action) {
        return new Behaviour(
                kind,
                false,
                sentence,
                fault -> {
                    fault.nodes.forEach(node -> action.accept(fault, node));
                    return Effect.DONE;
                },
                Degree.NONE);
    }

    /** Returns the same behaviour for a fault that touches nothing unless this happens. */
    Behaviour needing(Impact impact) {
        return watched(fault -> fault.ineffectiveIf(impact.watch(fault)));
    }

    /** Returns the same behaviour for a fault that the system ignores unless this happens. It takes place either way. */
    Behaviour ignoredWithout(Impact impact) {
        return watched(fault -> fault.ignoredIf(impact.watch(fault)));
    }

    /** Returns the same behaviour with a step that runs first, and sets up {@link Occurrence#ineffectiveIf}. */
    Behaviour watched(Consumer<Occurrence> watch) {
        return new Behaviour(
                kind,
                lasts,
                sentence,
                fault -> {
                    watch.accept(fault);
                    return effect.apply(fault);
                },
                damage);
    }

    Behaviour damaging(Degree degree) {
        return new Behaviour(kind, lasts, sentence, effect, degree);
    }
}
