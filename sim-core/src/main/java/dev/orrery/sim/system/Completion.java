package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.Response;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The callback for the result of an operation. Exactly one of {@link #ok}, {@link #fail} and {@link #info} is called, once. */
@API(status = STABLE, since = "0.1.0")
public interface Completion {

    /**
     * Sets the system's own name for this operation, for {@code ClusterHooks.placeOf}. You may call this before completing the operation. The
     * default implementation does nothing.
     *
     * @param name a value with {@code equals} and {@code hashCode}
     */
    @API(status = API.Status.INTERNAL)
    default void goesBy(Object name) {}

    /** Reports that the client starts its own work, such as a critical section, during which it does not wait for the system. */
    @API(status = API.Status.INTERNAL)
    default void workStarts() {}

    /** Completes an operation that took effect. The result is null if the operation only changes state. */
    void ok(@Nullable Object answer);

    /** Completes an operation that definitely has no effect, now or later, or a read that got no response. */
    void fail(String why);

    /** Completes an operation with an unknown result: it may have taken effect, or may still do so. */
    void info(String why);

    /**
     * Returns a callback for a request that completes this operation: with {@link #ok} if a response arrives, with {@link #fail} if the
     * request was refused, and with {@link #info} after a timeout.
     *
     * @param result extracts the operation's result from the response
     */
    default Response fromAnswer(Function<Message, @Nullable Object> result) {
        return new Response() {
            @Override
            public void answered(Message answer) {
                ok(result.apply(answer));
            }

            @Override
            public void failed(Failure failure) {
                if (failure == Failure.REFUSED) {
                    fail("the connection was refused");
                } else {
                    info("no answer before the timeout");
                }
            }
        };
    }
}
