package dev.orrery.scenarios.study.lock;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.study.lock.LockIncident.Damage;
import dev.orrery.scenarios.study.trials.ParallelSteps;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * The frequency with which incidents of one kind violate mutual exclusion, by their size.
 *
 * @param name the name of the table
 * @param title the title of table and chart
 * @param what the quantity whose size varies, such as {@code jump}
 * @param all the risks, by size
 */
record IncidentRisks(String name, String title, String what, List<Risk> all) {
    private static final double MS = 1e6;

    /**
     * The frequency of violations for one size, in percent.
     *
     * @param size the size of the jump or the pause, in nanoseconds
     * @param holder the trials in which two clients held the lock at the same time
     * @param resource the trials in which the resource lost an update
     * @param fenced the trials with fencing in which the resource lost an update
     */
    record Risk(long size, double holder, double resource, double fenced) {}

    /** Measures the risks, with the same number of trials with and without fencing for each size. */
    static IncidentRisks measure(
            String name,
            String title,
            String what,
            LockIncident incident,
            List<Long> sizes,
            int trials,
            Seed seed,
            ParallelSteps steps) {
        List<Risk> all = new ArrayList<>();
        for (long size : sizes) {
            List<Damage> unfenced = steps.map(trials, trial -> incident.damage(trialSeed(seed, trial), false, size));
            List<Damage> fenced = steps.map(trials, trial -> incident.damage(trialSeed(seed, trial), true, size));
            all.add(new Risk(
                    size,
                    percent(unfenced, Damage::holder),
                    percent(unfenced, Damage::resource),
                    percent(fenced, Damage::resource)));
        }
        return new IncidentRisks(name, title, what, all);
    }

    private static Seed trialSeed(Seed seed, int trial) {
        return new Seed(seed.key("incident " + trial));
    }

    private static double percent(List<Damage> damages, Predicate<Damage> violated) {
        return 100.0 * damages.stream().filter(violated).count() / damages.size();
    }

    Table table() {
        return new TableBuilder<>(all)
                .column(what, risk -> Durations.format(risk.size()))
                .column("two holders", risk -> Format.oneDecimal(risk.holder()))
                .column("lost update", risk -> Format.oneDecimal(risk.resource()))
                .column("lost update with fencing", risk -> Format.oneDecimal(risk.fenced()))
                .build(name, title + " (% of trials)");
    }

    LinePlot plot() {
        return new LinePlot(
                name + "-risk",
                title,
                Axis.linear(what + " (ms)"),
                Axis.percent("trials (%)"),
                List.of(
                        line("two holders", Risk::holder),
                        line("lost update", Risk::resource),
                        line("lost update with fencing", Risk::fenced)));
    }

    private Line line(String label, ToDoubleFunction<Risk> share) {
        return Line.of(label, Stroke.MEASURED, all, risk -> risk.size() / MS, share);
    }
}
