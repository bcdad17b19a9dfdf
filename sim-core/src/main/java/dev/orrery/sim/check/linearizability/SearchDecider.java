package dev.orrery.sim.check.linearizability;

import dev.orrery.sim.check.explain.Decider;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.unambiguous.FastPath;
import dev.orrery.sim.check.unambiguous.FastPath.Result;
import dev.orrery.sim.history.Interval;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides subsets of a history: by a fast path if one applies, else by a search. */
public final class SearchDecider<S> implements Decider {
    private final Model<S> model;
    private final long steps;

    /** Shared by all searches, since the subsets have most operations in common. */
    private final InternedModel<S> internedModel;

    /** @param steps the budget of each search */
    public SearchDecider(Model<S> model, long steps) {
        this.model = model;
        this.steps = steps;
        this.internedModel = new InternedModel<>(model);
    }

    @Override
    public Answer decide(List<Interval> operations) {
        return switch (FastPath.decide(model, operations)) {
            case Result.Legal _ -> Answer.LEGAL;
            case Result.Illegal _ -> Answer.ILLEGAL;
            case Result.NotApplicable _ -> {
                Search<S> search = search(operations);
                yield search == null
                        ? Answer.UNKNOWN
                        : switch (search.verdict()) {
                            case LINEARIZABLE -> Answer.LEGAL;
                            case NOT_LINEARIZABLE -> Answer.ILLEGAL;
                            case UNDECIDED -> Answer.UNKNOWN;
                        };
            }
        };
    }

    @Override
    public @Nullable List<Interval> legalOrder(List<Interval> operations) {
        return switch (FastPath.decide(model, operations)) {
            case Result.Legal legal -> legal.order();
            case Result.Illegal _ -> null;
            case Result.NotApplicable _ -> {
                Search<S> search = search(operations);
                yield search != null && search.verdict() == Search.Verdict.LINEARIZABLE ? search.order() : null;
            }
        };
    }

    /** Searches for a legal order; null if that takes too much memory. */
    private @Nullable Search<S> search(List<Interval> operations) {
        Search<S> search = new Search<>(new Timeline(operations, internedModel), internedModel);
        return search.advance(steps, LinearizabilityCheck.DEFAULT_MEMORY) ? search : null;
    }
}
