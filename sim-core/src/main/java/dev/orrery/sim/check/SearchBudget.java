package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/**
 * The limits of a search, with advice on how to raise them.
 *
 * @param steps the limit of steps for the whole history; at least 1, or an {@link IllegalArgumentException}
 * @param bytes the approximate limit of memory in bytes; at least 1, or an {@link IllegalArgumentException}
 * @param moreSteps the way to allow more steps, such as {@code --budget}; empty if there is none
 * @param moreBytes the way to allow more memory; empty if there is none
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record SearchBudget(long steps, long bytes, String moreSteps, String moreBytes) {
    /** The default limit of memory in bytes. */
    public static final long DEFAULT_BYTES = 256L << 20;

    public SearchBudget {
        if (steps < 1 || bytes < 1) {
            throw new IllegalArgumentException(
                    "a budget must have at least 1 step and 1 byte, not " + steps + " steps and " + bytes + " bytes");
        }
    }

    /** Creates a budget with the default memory and without advice. */
    public static SearchBudget of(long steps) {
        return new SearchBudget(steps, DEFAULT_BYTES, "", "");
    }

    /** The beginning of a message when the steps were spent. */
    public String stepsSpent() {
        return "the budget of " + steps + " steps was exhausted";
    }

    /** The beginning of a message when the memory was spent. */
    public String bytesSpent() {
        return "the search reached its memory limit of " + (bytes >> 20) + " MB";
    }

    /** The advice when the steps were spent. */
    public String adviceForSteps() {
        return "A larger step budget may give a verdict" + (moreSteps.isEmpty() ? "" : ": " + moreSteps);
    }

    /** The advice when the memory was spent; empty if there is none. */
    public String adviceForBytes() {
        return moreBytes.isEmpty() ? "" : "More memory may give a verdict: " + moreBytes;
    }
}
