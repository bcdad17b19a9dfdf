package dev.orrery.supervisor;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** An exception that reports that this machine cannot run native programs, with the reason and the fix. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class SupervisorUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SupervisorUnavailableException(String reason) {
        super("native programs cannot run on this machine: " + reason);
    }
}
