package dev.orrery.programs;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** A fault that lasts until you close it, or until {@link Sim#heal}. Use it in a try-with-resources statement, or ignore it to keep the fault. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public interface ActiveFault extends AutoCloseable {
    /** Ends the fault. A node that it took down boots again. Further calls have no effect. */
    @Override
    void close();
}
