package dev.orrery.reports.latency;

import dev.orrery.reports.log.RunSplitter;
import dev.orrery.reports.log.RunSplitter.Run;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.request.Request.Outcome;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The runs in a JMeter file, to which JMeter appends by default, and the choice of the run to report.
 *
 * @param all in order of time; empty if the whole input is reported
 * @param number the reported run, from 1
 * @param isAssumed whether there are several runs, and the user did not choose
 */
record AppendedRuns(List<Run> all, int number, boolean isAssumed) {
    /** Removes the other runs from a table. The choice is a number, {@code last}, {@code all} or null. */
    static AppendedRuns select(RequestTable table, @Nullable String choice) {
        RunSplitter splitter = new RunSplitter();
        if (table.sources.size() == 1 && table.sources.get(0).appendsRuns() && !"all".equals(choice)) {
            table.forEach(i -> splitter.add(table.start(i), table.duration(i), table.outcome(i) == Outcome.OK));
        }
        List<Run> runs = splitter.runs();
        int count = Math.max(1, runs.size());
        int number = choice == null || choice.matches("last|all")
                ? count
                : choice.matches("\\d{1,9}") ? Integer.parseInt(choice) : 0;
        if (number < 1 || number > count) {
            throw new IllegalArgumentException("--run must be last, all or a run's number, not '" + choice + "'; found "
                    + Format.count(count, "run"));
        }
        if (count == 1) {
            return new AppendedRuns(List.of(), 1, false);
        }
        table.retain(runs.get(number - 1));
        return new AppendedRuns(runs, number, choice == null);
    }

    /** Returns a sentence about the omitted runs, if there are any. */
    Stream<String> finding(String file) {
        return all.isEmpty()
                ? Stream.empty()
                : Stream.of("This report covers only run " + number + " of the " + all.size() + " runs in " + file
                        + (isAssumed ? ". Choose with --run NUMBER, last or all." : "."));
    }
}
