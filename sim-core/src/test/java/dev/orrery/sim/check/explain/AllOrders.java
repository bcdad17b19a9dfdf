package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.explain.Decider.Answer;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.Interval;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The brute-force search without a step limit, as the reference for faster searches. */
public final class AllOrders {
    private AllOrders() {}

    /**
     * A legal order of the operations on one object, or null if there is none.
     *
     * @throws IllegalArgumentException if there are more than {@link BruteForceSearch#MAX_OPERATIONS} operations
     */
    public static <S> @Nullable List<Interval> legalOrder(Model<S> model, List<Interval> object) {
        if (object.size() > BruteForceSearch.MAX_OPERATIONS) {
            throw new IllegalArgumentException("cannot try all orders of " + object.size()
                    + " operations; the limit is " + BruteForceSearch.MAX_OPERATIONS);
        }
        BruteForceSearch.Finding finding = BruteForceSearch.find(model, object, Long.MAX_VALUE);
        return finding.answer() == Answer.LEGAL ? finding.order() : null;
    }
}
