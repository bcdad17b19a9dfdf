package dev.orrery.sim.check.unambiguous;

import dev.orrery.sim.check.model.AppendModel;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.check.model.LockModels.LockModel;
import dev.orrery.sim.check.model.LockModels.MutexModel;
import dev.orrery.sim.check.model.LockModels.SemaphoreModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.QueueModels.QueueModel;
import dev.orrery.sim.check.model.QueueModels.StackModel;
import dev.orrery.sim.check.model.SetModel;
import dev.orrery.sim.history.Interval;
import java.util.List;

/** An algorithm that decides one kind of history without a search, in about the time that it takes to sort it. */
@FunctionalInterface
public interface FastPath {

    /**
     * Decides whether the operations on one object are linearizable, or reports that it cannot. It never guesses.
     *
     * @param object in the order of invocation, as {@link Interval#of} lists them
     */
    Result decide(List<Interval> object);

    /** Decides with the fast path of a model, and for a register also by values that were never written. */
    static Result decide(Model<?> model, List<Interval> object) {
        Result result = of(model).decide(object);
        return result instanceof Result.NotApplicable && model instanceof KeyValueModel
                ? new UnwrittenReads().decide(object)
                : result;
    }

    /** The fast path for the histories of a model; one that never applies if there is none. */
    static FastPath of(Model<?> model) {
        return switch (model) {
            case KeyValueModel _ -> new RegisterFastPath();
            case QueueModel _ -> new QueueFastPath();
            case StackModel _ -> new StackFastPath();
            case AppendModel _ -> new ListAndSetFastPath("append", true);
            case SetModel _ -> new ListAndSetFastPath("add", false);
            case MutexModel mutex -> new LockFastPath(mutex);
            case LockModel lock -> new LockFastPath(lock);
            case SemaphoreModel semaphore -> new SemaphoreFastPath(semaphore);
            default -> object -> new Result.NotApplicable(model.getClass().getSimpleName() + " has no fast path");
        };
    }

    /** The answer of a fast path, with its proof. */
    sealed interface Result {

        /**
         * The fast path cannot decide: the operations are not of the kind that it supports.
         *
         * @param reason the operation or situation that is not supported, in plain words
         */
        record NotApplicable(String reason) implements Result {}

        /**
         * The operations are linearizable.
         *
         * @param order the proof: a legal order that contains every answered operation
         */
        record Legal(List<Interval> order) implements Result {}

        /**
         * The operations are not linearizable.
         *
         * @param conflict the proof: a subset that is not linearizable by itself, in the order of invocation
         */
        record Illegal(List<Interval> conflict) implements Result {}
    }
}
