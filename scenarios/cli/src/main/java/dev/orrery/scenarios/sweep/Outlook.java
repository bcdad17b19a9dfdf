package dev.orrery.scenarios.sweep;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates about the seeds that were not run, as sentences.
 *
 * <p>A state consists of an event, the number of servers in each role, whether the event's server lags, and the active fault kinds. The fraction of
 * runs that reached a unique state estimates the fraction of further runs that will reach a new state (Good-Turing).
 */
public final class Outlook {
    /** The assumptions of the estimates. */
    public static final String ASSUMPTION =
            "This assumes that further seeds are sampled like these: runs are independent, and the scenario and the"
                    + " version stay the same. It says nothing about faults, workloads and states that this scenario"
                    + " cannot produce.";

    private static final MathContext DIGITS = new MathContext(2, RoundingMode.UP);

    private Outlook() {}

    /** Returns one sentence for each estimate. */
    public static List<String> sentences(Summary summary) {
        List<String> sentences = new ArrayList<>();
        if (summary.seeds() == 0) {
            return sentences;
        }
        if (summary.situations() > 0) {
            sentences.add("about " + percent(summary.newShare()) + " of further seeds would reach a new state");
        }
        if (summary.failed() == 0 && summary.failureBound().compareTo(BigDecimal.ONE) < 0) {
            String condition = summary.seedsWithoutFaults() > 0
                    ? " with an effective fault"
                    : summary.inconclusive() == 0 ? "" : " with a verdict";
            sentences.add("none of " + summary.tested() + " seeds" + condition + " failed, so at most "
                    + percent(summary.failureBound()) + " of " + (summary.seedsWithoutFaults() > 0 ? "such" : "all")
                    + " seeds fail, with 95% confidence");
        }
        return sentences;
    }

    private static String percent(BigDecimal share) {
        return share.movePointRight(2).round(DIGITS).stripTrailingZeros().toPlainString() + "%";
    }
}
