package dev.orrery.sim.check.transaction.log;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** Thrown if an operation is not a transaction, or does not fit the {@code TransactionModel} of its history. */
@API(status = STABLE, since = "0.1.0")
public final class MalformedTransaction extends Exception {
    private static final long serialVersionUID = 1;

    /**
     * Creates an exception for the given operation.
     *
     * @param operation the index of the operation in its history
     * @param what how the operation differs from the expected form, phrased to follow "operation N"
     */
    public MalformedTransaction(int operation, String what) {
        super("operation " + operation + " " + what);
    }
}
