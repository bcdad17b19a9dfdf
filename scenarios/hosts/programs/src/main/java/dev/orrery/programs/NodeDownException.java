package dev.orrery.programs;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** An exception thrown when a test calls into a node that is down, or whose process ends during the call. In that case, the call may have had an effect. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class NodeDownException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    NodeDownException(String message) {
        super(message);
    }
}
