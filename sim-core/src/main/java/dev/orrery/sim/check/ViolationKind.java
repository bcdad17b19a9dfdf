package dev.orrery.sim.check;

/**
 * The way in which a check was violated, without nodes, keys or numbers. Sweeps group failures by it, and shrinking preserves it.
 *
 * @param name the name of the kind, such as {@code stale-read}
 * @param reason the system's own explanation, which distinguishes failures of the same name once its details are removed; may be empty
 */
public record ViolationKind(String name, String reason) {
    /** Creates a kind without a reason. */
    public ViolationKind(String name) {
        this(name, "");
    }
}
