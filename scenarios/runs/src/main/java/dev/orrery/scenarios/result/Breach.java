package dev.orrery.scenarios.result;

import java.util.List;
import java.util.stream.Stream;

/**
 * A check that failed in a run, or a threshold that it missed.
 *
 * @param name the name of the check or the metric
 * @param title the words by which runs are counted, such as {@code linearizable failed}
 * @param detail what happened in this run
 */
public record Breach(boolean isCheck, String name, String title, String detail) {
    /** Returns the failed checks of a run, followed by its missed thresholds. */
    public static List<Breach> in(RunResult result) {
        Stream<Breach> checks = result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL)
                .map(check -> new Breach(true, check.name(), title(check.name()), check.brief()));
        Stream<Breach> thresholds = result.thresholds().stream()
                .filter(threshold -> threshold.verdict() == Verdict.FAIL)
                .map(missed -> of(missed, result));
        return Stream.concat(checks, thresholds).toList();
    }

    private static Breach of(RunResult.Threshold missed, RunResult result) {
        String detail = result.details().valueOf(missed) + ", not " + missed.limit();
        return new Breach(false, missed.name(), title(missed), detail);
    }

    /** Returns the title that a check has if it fails. */
    public static String title(String check) {
        return check + " failed";
    }

    /** Returns the title that a threshold has if it is missed. */
    public static String title(RunResult.Threshold threshold) {
        return title(threshold.name(), threshold.limit());
    }

    /** Returns that title for a metric's label and its limit. */
    public static String title(String metric, String limit) {
        return metric + " " + limit + " missed";
    }
}
