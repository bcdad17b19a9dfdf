package dev.orrery.scenarios.explore;

/**
 * The limits of the clients in an exhaustive search.
 *
 * @param clients the maximum number of clients of the scenario that take part
 * @param operations the number of operations of each client, one after the other
 */
public record ClientBounds(int clients, int operations) {
    /** Two clients with one operation each. */
    public static final ClientBounds DEFAULT = new ClientBounds(2, 1);

    /** Checks the numbers. */
    public ClientBounds {
        if (clients < 0 || operations < 0) {
            throw new IllegalArgumentException("clients and operations must not be negative");
        }
    }
}
