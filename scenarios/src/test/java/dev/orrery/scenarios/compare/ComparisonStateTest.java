package dev.orrery.scenarios.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.Progress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ComparisonStateTest {
    private static final SeedRange SEEDS = SeedRange.parse("8");

    private static Subject scenario(String latency) {
        return Brittle.read("""
                name: slow
                system: {name: brittle, nodes: 3, options: {flaw: none}}
                duration: 1s
                warm-up: 500ms
                network: {latency: %s}
                workload: {name: register, clients: 3, rate: 100/s, mix: {read: 1}}
                """.formatted(latency));
    }

    private final List<Variant> variants =
            List.of(new Variant("fast", scenario("1ms")), new Variant("slow", scenario("4ms..9ms")));

    private static Comparison run(ComparisonState state, Progress progress) {
        return PairedRuns.compare(state, 1, Long.MAX_VALUE, progress, () -> {});
    }

    @Test
    void resumedComparisonEqualsAnUninterruptedOne() throws FolderException {
        ComparisonState begun = new ComparisonState(variants, SEEDS);
        ComparisonState interrupted = new ComparisonState(variants, SEEDS);
        run(interrupted, Progress.NONE.cancelledWhen(() -> interrupted.done() == 3));
        assertEquals(3, interrupted.done());

        ComparisonState resumed = ComparisonState.read(interrupted.text(), begun);
        Comparison whole = run(begun, Progress.NONE);
        Comparison continued = run(resumed, Progress.NONE);
        assertEquals(List.of(whole.results(), whole.plots()), List.of(continued.results(), continued.plots()));
    }

    @Test
    void stateOfAnotherComparisonIsRefused() {
        String text = new ComparisonState(variants, SEEDS).text();
        ComparisonState other = new ComparisonState(variants, SeedRange.parse("9"));
        String message = assertThrows(IllegalArgumentException.class, () -> ComparisonState.read(text, other))
                .getMessage();
        assertEquals("'seeds' was 0x0..0x7 before, but is 0x0..0x8 now", message);
    }

    @Test
    void latencyChartShowsTheSlowestOperations() {
        VariantCurves curves = new VariantCurves(0, 1);
        curves.add(new VariantCurves.Sums(
                1,
                List.of(1_000_000L, 9_980L, 500_000_000L, 19L, 900_000_000L, 1L),
                curves.sums().completed()));
        List<Point> points = curves.latency("baseline").points();
        assertEquals(
                List.of("p99: 1ms", "p99.9: 500ms", "p99.99: 900ms"),
                Stream.of(250, 375, 500)
                        .map(points::get)
                        .map(point -> "p" + Format.number(point.x()) + ": " + Math.round(point.y()) + "ms")
                        .toList());
    }

    @Test
    void chartsBeginAfterTheWarmUp() throws FolderException {
        Comparison comparison = run(new ComparisonState(variants, SEEDS), Progress.NONE);
        LinePlot throughput = (LinePlot) comparison.plots().get(1);
        List<Point> points = throughput.lines().get(0).points();
        assertEquals(0.5, points.get(0).x());
        assertTrue(points.size() > 10);
    }
}
