package dev.orrery.reports.latency;

import dev.orrery.sim.request.Request.Outcome;

/** The requests per second that started or ended in a full window's width of time, and the mean number in progress. */
record WindowRates(double ok, double errors, double ended, double concurrency) {
    static WindowRates of(Timeline timeline, long ok, long errors, long ended, double concurrency) {
        double seconds = timeline.fullWidth() / 1e9;
        return new WindowRates(ok / seconds, errors / seconds, ended / seconds, concurrency);
    }

    /** Measures a full width up to the end of a log. The last window may be shorter, which would exaggerate a burst in it. */
    static WindowRates atEnd(Timeline timeline, RequestTable table) {
        long from = timeline.windows.end() - timeline.fullWidth();
        long started = 0;
        long ok = 0;
        long ended = 0;
        double busy = 0;
        for (int request = 0; request < table.size(); request++) {
            long start = timeline.offset(table.start(request));
            long duration = table.duration(request);
            if (start >= from) {
                started++;
                ok += table.outcome(request) == Outcome.OK ? 1 : 0;
            }
            if (duration >= 0 && start + duration >= from) {
                ended++;
                busy += (double) (start + duration - Math.max(start, from));
            }
        }
        return of(timeline, ok, started - ok, ended, busy / timeline.fullWidth());
    }

    double started() {
        return ok + errors;
    }
}
