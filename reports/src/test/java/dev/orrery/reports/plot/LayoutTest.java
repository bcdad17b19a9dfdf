package dev.orrery.reports.plot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.plot.BarPlot.Expected;
import dev.orrery.reports.plot.BarPlot.Group;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the layouts and legends that both renderers draw. */
final class LayoutTest {
    private static final double WIDTH = 1080;

    @ParameterizedTest
    @ValueSource(ints = {2, 12, 200})
    void longLabelsGetHorizontalBarsWithAReadableRowEach(int count) {
        BarLayout layout = BarLayout.of(bars(hosts(count)), WIDTH);

        assertTrue(layout.isHorizontal());
        assertEquals(hosts(count), layout.labels());
        assertTrue(layout.height() / count >= 14, "rows of " + layout.height() / count + " pixels");
    }

    @Test
    void shortLabelsGetVerticalBars() {
        assertFalse(
                BarLayout.of(bars(List.of("n1", "n2", "n3", "n4", "n5")), WIDTH).isHorizontal());
    }

    @Test
    void shortenedLabelsStayDistinct() {
        String filler = "x".repeat(200);
        List<String> labels =
                BarLayout.of(bars(List.of(filler + "1", filler + "2")), WIDTH).labels();

        assertEquals(2, labels.stream().distinct().count());
        assertTrue(Labels.widest(labels) < WIDTH / 2, labels::toString);
    }

    @Test
    void expectedValueWithoutARangeIsADashedLineInTheLegend() {
        assertEquals(
                List.of(new LegendEntry("fair share", Expected.LINE)),
                bars(hosts(2)).legend().stream().skip(1).toList());
    }

    @Test
    void labelThatTheExpectedLineWouldCrossFollowsTheLine() {
        BarPlot plot = new BarPlot(
                "load",
                "Load",
                Axis.linear("load"),
                List.of("n1", "n2", "n3", "n4"),
                List.of(new Group("keys", List.of(0.5, 0.96, 1.0, 1.2))),
                new Expected("fair share", 1, 1, 1));

        assertEquals(
                List.of(0.5, 1.0, 1.0, 1.2),
                BarLayout.of(plot, WIDTH).values(plot).stream()
                        .map(BarLayout.Value::along)
                        .toList());
    }

    @Test
    void stackShowsItsPartsAndItsTotal() {
        List<Group> parts = List.of(new Group("disk", List.of(30.0)), new Group("network", List.of(12.0)));
        BarPlot stack = new BarPlot("time", "Time", Axis.linear("ms"), List.of("p50"), parts, null).stacked();

        assertEquals(
                List.of("30", "12", "42"),
                BarLayout.of(stack, WIDTH).values(stack).stream()
                        .map(BarLayout.Value::text)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 200})
    void heatMapNamesEveryRow(int count) {
        List<AxisLayout.Tick> names =
                LaneLayout.of(heat(Axis.linear("requests"), count, 7), WIDTH).names();

        assertEquals(hosts(count), names.stream().map(AxisLayout.Tick::label).toList());
    }

    @Test
    void heatMapLegendHasRoundNumbers() {
        assertEquals(
                List.of("0", "100", "200", "300", "400 requests"), legend(heat(Axis.linear("requests"), 2, 369.7)));
    }

    @Test
    void heatMapOfPercentagesRunsFrom0To100() {
        assertEquals(List.of("0", "20", "40", "60", "80", "100 percent"), legend(heat(Axis.percent("percent"), 2, 51)));
    }

    private static List<String> legend(Plot plot) {
        return plot.legend().stream().map(LegendEntry::label).toList();
    }

    private static HeatPlot heat(Axis unit, int rows, double value) {
        return new HeatPlot(
                "heat",
                "Heat",
                Axis.linear("time"),
                unit,
                List.of(0.0, 1.0),
                2,
                hosts(rows).stream()
                        .map(host -> new HeatPlot.Row(host, List.of(0.0, value)))
                        .toList());
    }

    private static BarPlot bars(List<String> things) {
        Group keys = new Group("keys", Collections.nCopies(things.size(), 1.2));
        return new BarPlot(
                "load", "Load", Axis.linear("load"), things, List.of(keys), new Expected("fair share", 1, 1, 1));
    }

    private static List<String> hosts(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> "cache-" + i + ".eu-west-1.internal:11211")
                .toList();
    }
}
