package dev.orrery.sim.random;

/** Checks of the parameters of distributions. */
final class Parameters {
    private Parameters() {}

    static void atLeast(long least, String name, long value) {
        if (value < least) {
            throw new IllegalArgumentException(name + " must be at least " + least + ", not " + value);
        }
    }

    static void inOrder(String lowerName, long lower, String upperName, long upper) {
        if (lower > upper) {
            throw new IllegalArgumentException(
                    lowerName + " must not exceed " + upperName + ": " + lower + " is greater than " + upper);
        }
    }
}
