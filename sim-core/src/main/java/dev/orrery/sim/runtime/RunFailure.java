package dev.orrery.sim.runtime;

import dev.orrery.sim.check.ViolationKind;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/** The end of a run that cannot continue. The exception that users see extends it. */
public abstract class RunFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private @Nullable String thrower;
    private @Nullable String limit;

    /** Creates a failure; the cause is null if no exception led to it. */
    protected RunFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns the name of the node whose handler threw the cause, or null if the run ended for another reason. */
    public @Nullable String thrower() {
        return thrower;
    }

    /** Returns the kind of the limit on events that was exceeded, or null if the run ended for another reason. */
    public @Nullable ViolationKind limit() {
        return limit == null ? null : new ViolationKind(limit);
    }

    /** A factory for the exceptions that end a run. */
    @FunctionalInterface
    public interface Factory {
        /**
         * Creates the exception for a failure at the present time.
         *
         * @param what the node and its problem
         * @param cause what a handler threw; null if a limit on events was exceeded
         */
        RunFailure create(String what, @Nullable Throwable cause);

        /** Creates the exception for an exceeded limit on events, whose name is the kind of the violation. */
        default RunFailure exceeded(String limit, String what) {
            RunFailure failure = create(what, null);
            failure.limit = limit;
            return failure;
        }

        /** Creates the exception for a node whose handler of an event threw another one. */
        default RunFailure thrown(NodeId node, String event, Throwable cause) {
            RunFailure failure = create(node + " threw an exception while handling " + event, cause);
            failure.thrower = node.name();
            return failure;
        }
    }
}
