package dev.orrery.reports.latency;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Consecutive windows in which no request started, although traffic is otherwise continuous. {@code until} is exclusive. */
record Silence(int from, int until, long missed) {
    /** More pauses of a similar length are the rhythm of the traffic. */
    private static final int MAX_SILENCES = 3;

    /**
     * Returns the silences, the longest first. Only whole windows count as missed, because the last window may be a sliver between two requests.
     *
     * @param continues whether the log has requests after the last window; otherwise, empty windows at the end only await the last responses
     */
    static List<Silence> in(List<RequestGroup> windows, Timeline timeline, boolean continues) {
        List<Silence> pauses = new ArrayList<>();
        int count = windows.size();
        int from = 0;
        for (int until = 0; until <= count; until++) {
            if (until == count ? continues : windows.get(until).requests() > 0) {
                if (until > from) {
                    // The adjacent windows may be partly silent.
                    long before = windows.get(Math.max(0, from - 2)).requests();
                    long after = windows.get(Math.min(count - 1, until + 1)).requests();
                    long usual = from == 0 ? after : until == count ? before : Math.min(before, after);
                    long whole = timeline.end(until - 1) / timeline.windows.width() - from;
                    pauses.add(new Silence(from, until, usual * whole));
                }
                from = until + 1;
            }
        }
        pauses.sort(Comparator.comparingInt(pause -> -pause.length()));
        int usual = pauses.size() > MAX_SILENCES ? pauses.get(MAX_SILENCES).length() : 0;
        return pauses.stream()
                .filter(pause -> pause.length() > 3 * usual && pause.missed >= LogFindings.MIN_REQUESTS)
                .toList();
    }

    private int length() {
        return until - from;
    }
}
