package dev.orrery.scenarios.seeds;

/**
 * The size of the result of a sweep or a comparison, which decides whether it replaces a stored result for the same inputs.
 *
 * @param seeds the number of seeds that were run
 */
public record ResultSize(long seeds, boolean hasFailure) {
    /** Returns whether this result covers at least as many seeds as an earlier result, or is the first to show a failure. */
    public boolean replaces(ResultSize earlier) {
        return seeds >= earlier.seeds || (hasFailure && !earlier.hasFailure);
    }
}
