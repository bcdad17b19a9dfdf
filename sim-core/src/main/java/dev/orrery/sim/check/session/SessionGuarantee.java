package dev.orrery.sim.check.session;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The session guarantees of Terry et al. (Session guarantees for weakly consistent replicated data, PDIS 1994), and causal
 * consistency.
 */
public enum SessionGuarantee {
    /** Reads see the session's last write, or a newer write. */
    READ_YOUR_WRITES(
            "read-your-writes", "A client that reads a key after writing it sees its own last write or a later one."),
    /** A read never returns an older version than an earlier read did. */
    MONOTONIC_READS("monotonic-reads", "A client that reads a key twice never sees an older version the second time."),
    /** Writes take effect in the order in which the session issued them. */
    MONOTONIC_WRITES(
            "monotonic-writes", "A client's writes to a key take effect in the order in which it issued them."),
    /** Writes are ordered after the versions that the session has read. */
    WRITES_FOLLOW_READS(
            "writes-follow-reads",
            "A client's write to a key is ordered after the versions of that key that it has read."),
    /** A client that sees an effect also sees its causes. */
    CAUSAL(
            "causal",
            "A client that sees a write also sees everything that the writer had read or written before,"
                    + " on any key. A read never returns a value that was overwritten in its causal past. It implies the four session guarantees.");

    private final String text;
    private final String description;

    SessionGuarantee(String text, String description) {
        this.text = text;
        this.description = description;
    }

    /** Returns the guarantee with the given name, ignoring case, or empty if there is none. */
    public static Optional<SessionGuarantee> named(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(guarantee -> guarantee.text.equals(lowerCase))
                .findFirst();
    }

    /** Returns the names of all guarantees. */
    public static List<String> names() {
        return Arrays.stream(values()).map(SessionGuarantee::text).toList();
    }

    /** Returns the name used in the literature, in lower case with hyphens. */
    public String text() {
        return text;
    }

    /** Returns a short description of the guarantee. */
    public String description() {
        return description;
    }
}
