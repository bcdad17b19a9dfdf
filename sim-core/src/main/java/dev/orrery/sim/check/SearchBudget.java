package dev.orrery.sim.check;

/**
 * The step and memory limits of a search, with advice on how to raise them. A limit below 1 causes an {@link IllegalArgumentException}.
 *
 * @param steps the maximum number of steps for the whole history
 * @param bytes the approximate memory limit, in bytes
 * @param moreSteps how to raise the step limit, such as {@code --budget}; empty if it cannot be raised
 * @param moreBytes how to raise the memory limit; empty if it cannot be raised
 */
public record SearchBudget(long steps, long bytes, String moreSteps, String moreBytes) {
    /** The default memory limit, in bytes. */
    public static final long DEFAULT_BYTES = 256L << 20;

    public SearchBudget {
        if (steps < 1 || bytes < 1) {
            throw new IllegalArgumentException(
                    "a budget must have at least 1 step and 1 byte, not " + steps + " steps and " + bytes + " bytes");
        }
    }

    /** Creates a budget with the default memory limit and no advice. */
    public static SearchBudget of(long steps) {
        return new SearchBudget(steps, DEFAULT_BYTES, "", "");
    }

    /** Returns the start of the message for a search that reached the step limit. */
    public String stepsSpent() {
        return "the budget of " + steps + " steps was exhausted";
    }

    /** Returns the start of the message for a search that reached the memory limit. */
    public String bytesSpent() {
        return "the search reached its memory limit of " + (bytes >> 20) + " MB";
    }

    /** Returns the advice for a search that reached the step limit. */
    public String adviceForSteps() {
        return "A larger step budget may give a verdict" + (moreSteps.isEmpty() ? "" : ": " + moreSteps);
    }

    /** Returns the advice for a search that reached the memory limit, or an empty string if there is none. */
    public String adviceForBytes() {
        return moreBytes.isEmpty() ? "" : "More memory may give a verdict: " + moreBytes;
    }
}
