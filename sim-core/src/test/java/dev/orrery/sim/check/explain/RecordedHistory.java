package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.history.History;
import org.jspecify.annotations.Nullable;

/** A history in which each operation takes one nanosecond, and the verdict of the linearizability check on it. */
final class RecordedHistory {
    private static final long AMPLE = 1_000_000;

    private final History history = new History();
    private long now;

    /** Records an operation that returns before the next one is invoked. */
    void ok(int client, String f, @Nullable Object input, @Nullable Object output) {
        end(begin(client, f, input), output);
    }

    int begin(int client, String f, @Nullable Object input) {
        return history.invoke(client, f, null, input, now, now);
    }

    void end(int operation, @Nullable Object output) {
        history.ok(operation, output, ++now);
    }

    void giveUp(int operation) {
        history.info(operation, "given up", ++now);
    }

    void fail(int operation) {
        history.fail(operation, "refused", ++now);
    }

    /** The first line of the check's message, which names the violation. */
    String sentence(String model) {
        return sentence(new Models().named(model));
    }

    String sentence(Model<?> model) {
        return message(model).lines().findFirst().orElse("");
    }

    /** The whole message of the check. */
    String message(Model<?> model) {
        return new LinearizabilityCheck(model, AMPLE).check(history).message();
    }
}
