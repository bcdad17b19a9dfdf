package dev.orrery.scenarios.bench;

/** The units of the figures of a benchmark. */
enum FigureUnit {
    /** Events per second. */
    EVENTS_PER_SECOND("events/s", 1_000),
    /** Operations of clients per second. */
    OPERATIONS_PER_SECOND("operations/s", 100),
    /** States per second that a search visits. */
    STATES_PER_SECOND("states/s", 1_000),
    /** Keys per second that are hashed, and perhaps located. */
    KEYS_PER_SECOND("keys/s", 1_000),
    /** Microseconds per change. */
    MICROSECONDS("us", 2) {
        @Override
        double figure(double perSecond) {
            return 1e6 / perSecond;
        }
    },
    /** Milliseconds per history; some take longer than a round. */
    MILLISECONDS("ms", 1) {
        @Override
        double figure(double perSecond) {
            return 1_000 / perSecond;
        }
    };

    private final String unit;
    private final long firstEvents;

    FigureUnit(String unit, long firstEvents) {
        this.unit = unit;
        this.firstEvents = firstEvents;
    }

    String unit() {
        return unit;
    }

    /** Returns the number of events of the first round, before it is known how many fill a round. */
    long firstEvents() {
        return firstEvents;
    }

    /** Returns the figure in this unit. */
    double figure(double perSecond) {
        return perSecond;
    }
}
