package dev.orrery.sim.check;

import org.jspecify.annotations.Nullable;

/**
 * An invariant that names the kind of its violation. If it can fail in only one way, the kind is its name. Otherwise, it returns each
 * message through {@link #violated}.
 */
public abstract class BundledInvariant implements Invariant {
    private @Nullable ViolationKind kind;

    /** A violation that a process finds in its own state. */
    public record Flaw(String kind, String message) {}

    /** Records the kind of a violation, in lower case with hyphens, and returns the message. */
    protected final String violated(String kind, String message) {
        this.kind = new ViolationKind(kind);
        return message;
    }

    /** Records the kind of a flaw, and returns its message; null if there is no flaw. */
    protected final @Nullable String violated(@Nullable Flaw flaw) {
        return flaw == null ? null : violated(flaw.kind(), flaw.message());
    }

    @Override
    public final ViolationKind violationKind() {
        return kind == null ? new ViolationKind(name()) : kind;
    }
}
