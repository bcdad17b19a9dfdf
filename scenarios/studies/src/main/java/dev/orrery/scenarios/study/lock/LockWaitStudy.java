package dev.orrery.scenarios.study.lock;

import dev.orrery.algorithms.transaction.lock.DeadlockPolicy;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.study.ParallelSteps;
import dev.orrery.scenarios.study.Study;
import dev.orrery.scenarios.study.StudyProvider;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The study {@code lock-waits}: how often transactions wait and deadlock, beside two estimates.
 *
 * <p>The first one follows a transaction with a share x of its k locks that waits for another, which has a share y of its own. They
 * deadlock if one of the (1-y)·k requests that the other still makes is for a lock of the first. The mean over all x and y is
 * n·k⁴/12D². Gray, Helland, O'Neil and Shasha, <i>The Dangers of Replication and a Solution</i>, 1996, count all k requests of the
 * other transaction, and so estimate three times as many deadlocks, n·k⁴/4D².
 */
public final class LockWaitStudy implements StudyProvider {
    private static final Option<List<Long>> LOCKS = Option.several(
            Option.count("locks", 8, 1, 100, "Numbers of items that a transaction locks."), "4, 5, 6, 7, 8");
    private static final Option<Long> TRANSACTIONS =
            Option.count("transactions", 50, 2, 10_000, "Number of concurrent transactions.");
    private static final Option<Long> ITEMS =
            Option.count("items", 5000, 100, 10_000_000, "Number of items, all equally popular.");
    private static final Option<Long> LENGTH =
            Option.count("length", 30_000, 100, 10_000_000, "Length of each trial, measured in transaction actions.");

    @Override
    public String name() {
        return "lock-waits";
    }

    @Override
    public String description() {
        return "Measures how often transactions wait for locks and how often they deadlock, compared with" + " theory.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(LOCKS, TRANSACTIONS, ITEMS, LENGTH);
    }

    /** The measured figures for a number of locks, each beside its estimate. */
    private record Row(
            long locks,
            double waits,
            double expectedWaits,
            double deadlocks,
            double expectedDeadlocks,
            double deadlocksByGray) {
        static Row of(long locks, long transactions, double items, ContentionTrial.Outcome outcome) {
            double squared = (double) locks * locks;
            double deadlocksByGray = transactions * squared * squared / (4 * items * items);
            return new Row(
                    locks,
                    outcome.waits(),
                    (transactions - 1) * (squared + locks) / (2 * items),
                    outcome.aborts(),
                    deadlocksByGray / 3,
                    deadlocksByGray);
        }

        List<String> cells() {
            return List.of(
                    String.valueOf(locks),
                    Format.finePercent(waits),
                    Format.finePercent(expectedWaits),
                    perMillion(deadlocks),
                    perMillion(expectedDeadlocks),
                    perMillion(deadlocksByGray));
        }

        private static String perMillion(double share) {
            return String.format(Locale.ROOT, "%.0f", 1e6 * share);
        }
    }

    @Override
    public Study run(Options options, Seed seed, Progress progress) {
        List<Long> locks = options.get(LOCKS).stream().sorted().toList();
        long transactions = options.get(TRANSACTIONS);
        long items = options.get(ITEMS);
        List<Row> rows = new ParallelSteps(locks.size(), progress)
                .map(
                        locks.size(),
                        i -> Row.of(
                                locks.get(i),
                                transactions,
                                (double) items,
                                new ContentionTrial(
                                                DeadlockPolicy.DETECT,
                                                Math.toIntExact(transactions),
                                                Math.toIntExact(locks.get(i)),
                                                Math.toIntExact(items),
                                                seed.key("waits"))
                                        .measure(options.get(LENGTH))));
        return new Study(
                List.of(
                        transactions + " concurrent transactions, each of which locks some of " + items
                                + " items, one at a time",
                        "in theory (n-1)·k·(k+1)/2D of them wait and n·k⁴/12D² deadlock, for n transactions with k locks each on D"
                                + " items, while waits are rare",
                        "Gray et al. (1996) estimate n·k⁴/4D² deadlocks, three times as many: they count requests that the other"
                                + " transaction has already made"),
                List.of(new Table(
                        "waits",
                        "Transaction waits and deadlocks",
                        List.of(
                                "locks",
                                "waits",
                                "in theory",
                                "deadlocks per million",
                                "deadlocks in theory",
                                "by Gray et al."),
                        rows.stream().map(Row::cells).toList())),
                List.of(new LinePlot(
                        "waits-by-locks",
                        "Waits and deadlocks by number of locks",
                        Axis.logarithmic("locks per transaction"),
                        Axis.logarithmic("a transaction"),
                        List.of(
                                line("waits", LinePlot.Stroke.MEASURED, rows, Row::waits),
                                line("waits in theory", LinePlot.Stroke.EXPECTED, rows, Row::expectedWaits),
                                line("deadlocks", LinePlot.Stroke.MEASURED, rows, Row::deadlocks),
                                line("deadlocks in theory", LinePlot.Stroke.EXPECTED, rows, Row::expectedDeadlocks),
                                line("deadlocks by Gray et al.", LinePlot.Stroke.EXPECTED, rows, Row::deadlocksByGray)),
                        List.of())));
    }

    private static LinePlot.Line line(
            String name, LinePlot.Stroke stroke, List<Row> rows, ToDoubleFunction<Row> figure) {
        return new LinePlot.Line(
                name,
                stroke,
                IntStream.range(0, rows.size())
                        .filter(i -> figure.applyAsDouble(rows.get(i)) > 0)
                        .mapToObj(i -> new LinePlot.Point(rows.get(i).locks(), figure.applyAsDouble(rows.get(i))))
                        .toList());
    }
}
