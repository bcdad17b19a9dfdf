package dev.orrery.scenarios.sweep;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts of the kinds of faults in the runs of a sweep, and of each pair of kinds, with the number of failed runs. */
public final class FaultTable {
    private final Map<String, Map<String, Row>> cells = new TreeMap<>();

    /**
     * The counts of one kind of fault, or of two kinds in the same run.
     *
     * @param kind the kind, or the alphabetically first of two
     * @param other the second kind; the same as the first for a single kind
     * @param times the number of occurrences; for a pair, the number of runs with both
     * @param runs the number of runs
     * @param failed the number of failed runs among them
     */
    public record Row(String kind, String other, long times, long runs, long failed) {
        /** Returns whether this row is about two kinds. */
        public boolean isPair() {
            return !kind.equals(other);
        }

        private Row plus(Row more) {
            return new Row(kind, other, times + more.times, runs + more.runs, failed + more.failed);
        }
    }

    /** Adds a run, given by the kinds of all its faults. */
    void add(Collection<String> faults, boolean failed) {
        Map<String, Long> times = new TreeMap<>();
        faults.forEach(kind -> times.merge(kind, 1L, Long::sum));
        times.forEach((kind, count) -> add(new Row(kind, kind, count, 1, failed ? 1 : 0)));
        List<String> kinds = new ArrayList<>(times.keySet());
        for (int i = 0; i < kinds.size(); i++) {
            for (String other : kinds.subList(i + 1, kinds.size())) {
                add(new Row(kinds.get(i), other, 1, 1, failed ? 1 : 0));
            }
        }
    }

    /** Adds counts of other runs. */
    void add(Row row) {
        cells.computeIfAbsent(row.kind(), kind -> new TreeMap<>()).merge(row.other(), row, Row::plus);
    }

    /** Adds the runs of another table. */
    void add(FaultTable others) {
        others.rows().forEach(this::add);
    }

    /** Returns all kinds and pairs that occurred, in alphabetical order. */
    List<Row> rows() {
        return cells.values().stream().flatMap(row -> row.values().stream()).toList();
    }
}
