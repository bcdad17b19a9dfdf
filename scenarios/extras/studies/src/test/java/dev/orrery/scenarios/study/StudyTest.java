package dev.orrery.scenarios.study;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.scenarios.study.trials.ParallelSteps;
import dev.orrery.sim.Progress;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class StudyTest {
    /** The numbers of the plot would overwrite those of the table. */
    @Test
    void tableAndPlotWithTheSameNameAreRefused() {
        Table table = new Table("shares", "Shares", List.of("member", "share"), List.of());
        Plot plot = new LinePlot("shares", "Shares", Axis.linear("member"), Axis.linear("share"), List.of(), List.of());
        assertThrows(IllegalArgumentException.class, () -> new Study(List.of(), List.of(table), List.of(plot)));
    }

    @Test
    void cancelledStudyExecutesNoFurtherStep() {
        AtomicBoolean cancelled = new AtomicBoolean();
        Progress progress = Progress.NONE.cancelledWhen(cancelled::get);
        ParallelSteps steps = new ParallelSteps(2, progress);
        assertEquals(List.of(0), steps.map(1, number -> number));
        cancelled.set(true);
        assertThrows(CancellationException.class, () -> steps.map(1, number -> number));
    }
}
