package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.time.Durations;

/** Range checks of durations and points in time. */
public final class Limits {
    private Limits() {}

    /** Reports a duration, positive or negative, that is longer than a maximum in nanoseconds. */
    public static void atMost(Values values, Scope scope, Key<?, Long> key, long most) {
        Long length = values.find(key);
        if (length != null && Math.abs(length) > most) {
            scope.problem(
                    ProblemCode.NOT_A_DURATION,
                    values.at(key),
                    "'" + key + "' must be at most " + Durations.format(most) + ", not " + Durations.format(length));
        }
    }

    /** Reports a duration that is shorter than a minimum in nanoseconds. */
    static void atLeast(Values values, Scope scope, Key<?, Long> key, long least) {
        Long length = values.find(key);
        if (length != null && length < least) {
            scope.problem(
                    ProblemCode.NOT_A_DURATION,
                    values.at(key),
                    "'" + key + "' must be at least " + Durations.format(least) + ", not " + Durations.format(length));
        }
    }

    /** Reports a time after the end of the run. */
    static void beforeTheEnd(Values values, Scope scope, Key<?, Long> key) {
        Long time = values.find(key);
        Long end = scope.known(Facts.END).orElse(Long.MAX_VALUE);
        if (time != null && time >= end) {
            scope.problem(
                    ProblemCode.TOO_LATE,
                    values.at(key),
                    Durations.format(time) + " is not before the end of the run at " + Durations.format(end));
        }
    }
}
