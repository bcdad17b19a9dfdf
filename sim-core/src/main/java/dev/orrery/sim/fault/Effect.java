package dev.orrery.sim.fault;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.network.Block;
import dev.orrery.sim.network.Imposed;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.network.LinkSet;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The lasting effect of a fault. It can end as a whole, or only where the heal reaches. */
@FunctionalInterface
interface Effect {
    /** The effect of a fault that is over at once. */
    Effect DONE = core -> {};

    /** Ends the whole effect. */
    default void end() {
        heal(node -> true);
    }

    /** Ends the effect on the nodes of the core and on the links between them. It continues for others. */
    void heal(Predicate<NodeId> core);

    /** An effect on single nodes, which can be undone on each separately. */
    final class OnNodes implements Effect {
        private final List<NodeId> nodes;
        private final Consumer<NodeId> undo;

        OnNodes(List<NodeId> nodes, Consumer<NodeId> undo) {
            this.nodes = new ArrayList<>(nodes);
            this.undo = undo;
        }

        /** Returns the nodes on which the effect continues. */
        List<NodeId> nodes() {
            return nodes;
        }

        @Override
        public void heal(Predicate<NodeId> core) {
            for (NodeId node : List.copyOf(nodes)) {
                if (core.test(node)) {
                    nodes.remove(node);
                    undo.accept(node);
                }
            }
        }
    }

    /** A condition imposed on links. */
    final class OnLinks implements Effect {
        private final Simulation simulation;
        private final Roster roster;
        private final LinkCondition condition;
        private final LinkSet links;
        private final String label;
        private Imposed imposed;
        /** The condition as it was first imposed; a heal replaces {@link #imposed}. */
        private final Imposed original;

        /**
         * Imposes the condition at once.
         *
         * @param label name of the condition in the trace when it loses a message
         */
        OnLinks(FaultContext context, LinkCondition condition, LinkSet links, String label) {
            this.simulation = context.simulation;
            this.roster = context.roster;
            this.condition = condition;
            this.links = links;
            this.label = label;
            imposed = impose(links);
            original = imposed;
        }

        private Imposed impose(LinkSet some) {
            return simulation.impose(
                    condition, (from, to) -> some.contains(roster.principal(from), roster.principal(to)), label);
        }

        /** Returns why the condition has changed no message so far; null if it has changed a message. */
        @Nullable
        String whyIneffective() {
            if (original.hasHit() || imposed.hasHit()) {
                return null;
            }
            long sent = original.messages() + (imposed == original ? 0 : imposed.messages());
            if (sent == 0) {
                return "no message was sent over its links during the fault"
                        + (condition instanceof LinkCondition.Cut
                                ? "; a client or a test keeps its links unless you list it, as in between: [n1, [c1, c2]]"
                                : "; it affects clients only with peers: all");
            }
            return condition instanceof LinkCondition.Cut cut && cut.block() == Block.DELIVER_AND_TIME_OUT
                    ? "deliver-and-time-out drops only replies to Host.request, and its links carried none; use direction instead"
                    : "it affected none of the messages on its links (" + sent + " sent)";
        }

        @Override
        public void end() {
            simulation.lift(imposed);
        }

        @Override
        public void heal(Predicate<NodeId> core) {
            // The condition for the remaining links comes first, so that messages held there are not released.
            LinkSet outside = (from, to) -> !(core.test(from) && core.test(to)) && links.contains(from, to);
            Imposed rest = impose(outside);
            simulation.lift(imposed);
            imposed = rest;
        }
    }
}
