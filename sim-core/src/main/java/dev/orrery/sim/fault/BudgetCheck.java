package dev.orrery.sim.fault;

import dev.orrery.sim.fault.PermanentDamage.Degree;
import dev.orrery.sim.fault.Resolution.Resolved;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The check of a nemesis's faults against its budget, which counts the damage done before. */
final class BudgetCheck {
    private final Budget budget;
    private final FaultContext context;

    BudgetCheck(Budget budget, FaultContext context) {
        this.budget = budget;
        this.context = context;
    }

    /** Returns the reason why a fault exceeds the budget, for people; null if it does not. */
    @Nullable
    String excess(Resolved resolved) {
        Degree done = resolved.fault().action().behaviour().damage();
        List<List<NodeId>> electorates = context.budgeted();
        for (Degree degree : List.of(Degree.WIPED, Degree.DAMAGED, Degree.LOST)) {
            int nodes = context.damage.count(degree, electorates, resolved.nodes());
            int allowed = allowed(degree, electorates);
            if (done.compareTo(degree) >= 0 && nodes > allowed) {
                return nodes + " of "
                        + (context.roster.servers().size()
                                + context.roster.removed().size()) + " servers would be "
                        + degree.name().toLowerCase(Locale.ROOT) + ", and " + allowed
                        + (allowed == 1 ? " is" : " are") + " allowed";
            }
        }
        return null;
    }

    private int allowed(Degree degree, List<List<NodeId>> electorates) {
        int given =
                degree == Degree.WIPED ? budget.wiped() : degree == Degree.DAMAGED ? budget.damaged() : budget.lost();
        return given >= 0
                ? given
                : TargetChoice.minority(
                        electorates.stream().mapToInt(List::size).min().orElse(0));
    }
}
