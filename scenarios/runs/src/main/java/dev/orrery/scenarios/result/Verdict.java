package dev.orrery.scenarios.result;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.check.CheckResult;
import java.util.Locale;
import java.util.stream.Stream;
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

    /** Combines verdicts: a failure outweighs any doubt, and a doubt outweighs a pass. No verdicts give a pass. */
    @API(status = API.Status.INTERNAL)
    public static Verdict worst(Stream<Verdict> verdicts) {
        return verdicts.reduce(PASS, (worst, next) -> next.isWorseThan(worst) ? next : worst);
    }

    /** Returns whether this verdict outweighs another. */
    @API(status = API.Status.INTERNAL)
    public boolean isWorseThan(Verdict other) {
        return this != other && (this == FAIL || other == PASS);
    }

    /** Returns this verdict for a result that may lack a part, which prevents a pass but never hides a failure. */
    @API(status = API.Status.INTERNAL)
    public Verdict inDoubtIf(boolean isIncomplete) {
        return worst(Stream.of(this, isIncomplete ? INCONCLUSIVE : PASS));
    }

    /** Returns the string used in results: {@code pass}, {@code fail} or {@code inconclusive}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
