package dev.orrery.algorithms.procedure;

import dev.orrery.sim.system.Completion;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The completion of one command of a transaction. If the command does not succeed, the transaction ends.
 *
 * @param hasWrites whether the command changes the store; otherwise an unknown outcome counts as a failure
 * @param then receives the results of the command's steps
 */
record CommandCompletion(Completion transaction, boolean hasWrites, Consumer<List<?>> then) implements Completion {
    @Override
    public void goesBy(Object name) {
        transaction.goesBy(name);
    }

    @Override
    public void ok(@Nullable Object answer) {
        if (answer instanceof List<?> results) {
            then.accept(results);
        } else {
            transaction.fail(Procedure.CONFLICT);
        }
    }

    @Override
    public void fail(String why) {
        transaction.fail(why);
    }

    @Override
    public void info(String why) {
        if (hasWrites) {
            transaction.info(why);
        } else {
            transaction.fail(why);
        }
    }
}
