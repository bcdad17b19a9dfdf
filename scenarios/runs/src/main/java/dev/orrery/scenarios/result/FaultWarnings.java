package dev.orrery.scenarios.result;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The warnings of many runs: for each fault and setting of a scenario, the number of runs that warned about it. */
public final class FaultWarnings {
    /** Chooses the warning to keep, so that the order of the runs does not matter. */
    private static final Comparator<FaultWarning> PREFERRED = Comparator.comparing(FaultWarning::reason);

    /** Sorts shorter keys first, so that {@code faults.9} comes before {@code faults.10}. */
    private final Map<String, Row> rows =
            new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));

    /**
     * The warnings about one fault.
     *
     * @param warning the warning of one of the runs
     * @param runs the number of runs with a warning about this fault
     * @param smallest the smallest seed of these runs; null if it is unknown
     */
    public record Row(
            FaultWarning warning, long runs, @Nullable Seed smallest) {}

    /** Adds the warnings of one run, whose seed is null if it is unknown. */
    public void add(List<FaultWarning> warnings, @Nullable Seed seed) {
        Set<String> keys = new HashSet<>();
        warnings.stream().filter(warning -> keys.add(warning.key())).forEach(warning -> add(new Row(warning, 1, seed)));
    }

    /** Adds the warnings of other runs about one key. */
    public void add(Row row) {
        rows.merge(row.warning().key(), row, FaultWarnings::merged);
    }

    private static Row merged(Row one, Row other) {
        FaultWarning preferred =
                PREFERRED.compare(one.warning(), other.warning()) <= 0 ? one.warning() : other.warning();
        if (one.smallest() == null || other.smallest() == null) {
            return new Row(preferred, one.runs() + other.runs(), null);
        }
        Row first =
                Long.compareUnsigned(one.smallest().value(), other.smallest().value()) <= 0 ? one : other;
        // A finding names nodes and times, which must be those in the run of the seed beside it.
        return new Row(
                preferred.topic() == FaultWarning.Topic.FAULT ? preferred : first.warning(),
                one.runs() + other.runs(),
                first.smallest());
    }

    /** Returns a row for each key. */
    public List<Row> rows() {
        return List.copyOf(rows.values());
    }

    /** Returns the warnings about faults that applied to every run, given the number of runs. */
    public List<FaultWarning> inAll(long runs) {
        return rows.values().stream()
                .filter(row -> row.runs() == runs && row.warning().topic() == FaultWarning.Topic.FAULT)
                .map(Row::warning)
                .toList();
    }

    /** Describes the faults and checks that took place in none of a number of runs. */
    public List<String> omitted(long runs) {
        return rows.values().stream()
                .filter(row -> row.runs() == runs && !row.warning().fired())
                .map(row -> row.warning().textForAllSeeds())
                .toList();
    }

    /** Names the faults and checks that did not take place in some of a number of runs, each with its number of seeds. */
    public List<String> sometimesOmitted(long runs) {
        return rows.values().stream()
                .filter(row -> row.runs() < runs && !row.warning().fired())
                .map(row -> row.warning().fault() + " in " + Counted.of(row.runs(), "seed"))
                .toList();
    }

    /** Returns the warnings for a number of runs, which are about the settings that any run warned about. */
    public List<String> lines(long runs) {
        return rows.values().stream()
                .filter(row -> row.warning().topic() == FaultWarning.Topic.SETTING)
                .map(row -> "in " + Counted.grouped(row.runs()) + " of " + Counted.of(runs, "seed")
                        + (row.smallest() == null
                                ? ""
                                : (row.runs() > 1 ? " (the smallest is " : " (")
                                        + row.smallest().brief() + ")")
                        + (row.runs() > 1 ? ", for example: " : ", ")
                        + row.warning().text())
                .toList();
    }
}
