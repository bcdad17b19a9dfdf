package dev.orrery.sim.history.synthetic;

/** Decides when an object gives its single wrong answer: to the first request with an answer after a number of operations. */
final class InjectedError {
    private long after = AtomicObject.NO_ERROR;
    private long served;
    private boolean injected;

    /** Schedules the error after this number of operations. By default, there is no error. */
    void injectAfter(long operations) {
        after = operations;
    }

    /** Counts an operation, before it is executed. */
    void served() {
        served++;
    }

    /** Returns whether this answer must be wrong; true only once. */
    boolean isDue(boolean answered) {
        boolean due = answered && served > after && !injected;
        injected |= due;
        return due;
    }
}
