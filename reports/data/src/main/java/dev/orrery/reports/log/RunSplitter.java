package dev.orrery.reports.log;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The division of a file into the test runs that were appended to it, at pauses that are not think time. */
public final class RunSplitter {
    // All times are nanoseconds.
    private static final long SLICE = 10_000_000_000L;
    private static final long MAX_THINK_TIME = 60 * SLICE;

    /** The number of times that a pause must occur to be think time. */
    private static final int REPETITIONS = 4;

    /** A run from its first start to its last end. */
    public record Run(long from, long to, long requests, long errors) {
        Run plus(Run other) {
            return new Run(
                    Math.min(from, other.from),
                    Math.max(to, other.to),
                    requests + other.requests,
                    errors + other.errors);
        }

        public boolean contains(long start) {
            return start >= from && start <= to;
        }
    }

    private final Map<Long, Run> slices = new TreeMap<>();

    /** Adds a request, in any order. */
    public void add(long start, long duration, boolean isOk) {
        slices.merge(start / SLICE, new Run(start, start + Math.max(0, duration), 1, isOk ? 0 : 1), Run::plus);
    }

    /** Returns the runs in order of time. */
    public List<Run> runs() {
        List<Run> bursts = splitAt(SLICE);
        long thinkTime = IntStream.range(1, bursts.size())
                .mapToObj(i -> bursts.get(i).from - bursts.get(i - 1).to)
                .filter(pause -> pause <= MAX_THINK_TIME)
                .sorted(Comparator.reverseOrder())
                .skip(REPETITIONS - 1)
                .findFirst()
                .orElse(SLICE);
        List<Run> runs = splitAt(3 * thinkTime);
        // Single requests between long pauses are a slow test.
        return runs.stream().mapToLong(Run::requests).sum() < 2L * runs.size() ? splitAt(Long.MAX_VALUE) : runs;
    }

    private List<Run> splitAt(long pause) {
        Deque<Run> runs = new ArrayDeque<>();
        for (Run next : slices.values()) {
            boolean isNew = runs.isEmpty() || next.from - runs.getLast().to > pause;
            runs.add(isNew ? next : runs.removeLast().plus(next));
        }
        return List.copyOf(runs);
    }
}
