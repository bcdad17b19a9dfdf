package dev.orrery.scenarios.result;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.check.CheckResult;
import java.util.Locale;
import org.apiguardian.api.API;

/** The verdict of a check, or of a run as a whole. */
@API(status = STABLE, since = "0.3.0")
public enum Verdict {
    /** No violation was found. */
    PASS,
    /** A property was violated. */
    FAIL,
    /** The result is unknown: there was nothing to check, or the check gave up. */
    INCONCLUSIVE;

    /** Returns the verdict for the outcome of a check. */
    public static Verdict of(CheckResult.Outcome outcome) {
        return switch (outcome) {
            case PASS -> PASS;
            case FAIL -> FAIL;
            case INCONCLUSIVE -> INCONCLUSIVE;
        };
    }

    /** Returns the string used in results: {@code pass}, {@code fail} or {@code inconclusive}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
