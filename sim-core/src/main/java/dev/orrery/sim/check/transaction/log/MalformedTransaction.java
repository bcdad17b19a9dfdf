package dev.orrery.sim.check.transaction.log;

/** Thrown if an operation is not a transaction, or does not fit the {@code TransactionModel} of its history. */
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
