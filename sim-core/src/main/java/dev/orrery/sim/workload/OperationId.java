package dev.orrery.sim.workload;

/**
 * An operation's identifier, which consists of its client and its ordinal for that client. It determines the operation, and in an open loop
 * also its time, independently of other clients.
 *
 * @param client name of the client, such as {@code c1}
 * @param number ordinal among the operations of this client, from 1
 */
public record OperationId(String client, long number) {

    /** Creates an identity after checking the number. */
    public OperationId {
        if (number < 1) {
            throw new IllegalArgumentException("operation number must be at least 1, not " + number);
        }
    }

    /**
     * Parses the form returned by {@link #toString}.
     *
     * @throws IllegalArgumentException if the text does not have this form
     */
    public static OperationId parse(String text) {
        if (!text.matches("c[1-9][0-9]{0,5}/[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an operation ID: use a client and a number, such as c1/3 for the third"
                            + " operation of c1");
        }
        int slash = text.indexOf('/');
        return new OperationId(text.substring(0, slash), Long.parseLong(text.substring(slash + 1)));
    }

    /** Returns the identifier as a string, such as {@code c1/3}. */
    @Override
    public String toString() {
        return client + "/" + number;
    }
}
