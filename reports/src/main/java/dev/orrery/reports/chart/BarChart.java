package dev.orrery.reports.chart;

import dev.orrery.reports.plot.BarLayout;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.BarPlot.Expected;
import dev.orrery.reports.plot.BarPlot.Group;
import dev.orrery.reports.plot.Hue;
import java.awt.Graphics2D;
import java.awt.Paint;
import java.awt.geom.Rectangle2D;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jfree.chart.annotations.AbstractAnnotation;
import org.jfree.chart.annotations.CategoryAnnotation;
import org.jfree.chart.axis.AxisLocation;
import org.jfree.chart.axis.CategoryAxis;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.PlotOrientation;
import org.jfree.chart.renderer.category.BarRenderer;
import org.jfree.chart.renderer.category.StackedBarRenderer;
import org.jfree.chart.renderer.category.StandardBarPainter;
import org.jfree.chart.text.TextBlock;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.data.category.DefaultCategoryDataset;

/** A bar chart as JFreeChart's {@link CategoryPlot}, with a row for each group and a column for each thing. */
final class BarChart {
    private final BarPlot bars;
    private final BarLayout layout;
    private final Theme theme;
    private final List<String> columns;

    BarChart(BarPlot bars, BarLayout layout, Theme theme) {
        this.bars = bars;
        this.layout = layout;
        this.theme = theme;
        columns = distinct(bars.things());
    }

    /** Numbers repeated names, because a dataset would merge them. */
    private static List<String> distinct(List<String> names) {
        Set<String> keys = new LinkedHashSet<>();
        for (String name : names) {
            String key = name;
            for (int i = 2; !keys.add(key); i++) {
                key = name + " (" + i + ")";
            }
        }
        return List.copyOf(keys);
    }

    CategoryPlot plot() {
        CategoryPlot plot = new CategoryPlot(
                dataset(), names(), new LayoutAxis(bars.y().caption(), layout.axis(), theme), renderer());
        plot.setOrientation(layout.isHorizontal() ? PlotOrientation.HORIZONTAL : PlotOrientation.VERTICAL);
        plot.setRangeAxisLocation(AxisLocation.BOTTOM_OR_LEFT);
        plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
        plot.setFixedDomainAxisSpace(XyCharts.space(layout.left(), XyCharts.AXIS_HEIGHT));
        plot.setFixedRangeAxisSpace(XyCharts.space(layout.left(), XyCharts.AXIS_HEIGHT));
        plot.setRangeGridlinePaint(theme.grid());
        plot.setRangeGridlineStroke(Theme.THIN);
        Expected expected = bars.expected();
        if (expected != null && expected.low() < expected.high()) {
            IntervalMarker band = new IntervalMarker(expected.low(), expected.high(), theme.paint(Expected.BAND));
            band.setAlpha(1);
            band.setOutlinePaint(null);
            plot.addRangeMarker(band, Layer.BACKGROUND);
        }
        plot.addAnnotation(new Overlay());
        return plot;
    }

    private DefaultCategoryDataset dataset() {
        DefaultCategoryDataset dataset = new DefaultCategoryDataset();
        List<String> rows = distinct(bars.groups().stream().map(Group::name).toList());
        for (int row = 0; row < rows.size(); row++) {
            for (int column = 0; column < columns.size(); column++) {
                Double value = bars.groups().get(row).values().get(column);
                dataset.addValue(Double.isFinite(value) ? value : null, rows.get(row), columns.get(column));
            }
        }
        return dataset;
    }

    private BarRenderer renderer() {
        BarRenderer renderer = bars.isStacked()
                ? new StackedBarRenderer()
                : new BarRenderer() {
                    @Override
                    public Paint getItemPaint(int group, int thing) {
                        return bars.groups().get(group).hatched().contains(thing)
                                ? theme.paint(bars.style(group, thing))
                                : super.getItemPaint(group, thing);
                    }
                };
        renderer.setBarPainter(new StandardBarPainter());
        renderer.setShadowVisible(false);
        renderer.setItemMargin(0);
        for (int group = 0; group < bars.groups().size(); group++) {
            renderer.setSeriesPaint(group, theme.paint(bars.style(group)));
        }
        return renderer;
    }

    private CategoryAxis names() {
        CategoryAxis axis = new CategoryAxis() {
            @Override
            @SuppressWarnings("rawtypes") // The overridden method has a raw type.
            protected TextBlock createLabel(Comparable thing, float width, RectangleEdge edge, Graphics2D graphics) {
                int index = columns.indexOf(thing.toString());
                TextBlock label = new TextBlock();
                label.addLine(
                        index < 0 ? thing.toString() : layout.labels().get(index),
                        getTickLabelFont(),
                        getTickLabelPaint());
                return label;
            }
        };
        LayoutAxis.style(axis, String.join("", layout.labels()), theme);
        axis.setCategoryLabelPositionOffset(7);
        double gap = (1 - layout.fill()) / Math.max(1, columns.size());
        axis.setLowerMargin(gap / 2);
        axis.setUpperMargin(gap / 2);
        axis.setCategoryMargin(gap * (columns.size() - 1));
        return axis;
    }

    /** The expected line, and the values on top of it. JFreeChart would draw a marker across its item labels. */
    private final class Overlay extends AbstractAnnotation implements CategoryAnnotation {
        private static final long serialVersionUID = 1;

        @Override
        public void draw(Graphics2D graphics, CategoryPlot plot, Rectangle2D area, CategoryAxis names, ValueAxis axis) {
            Expected expected = bars.expected();
            if (expected != null) {
                plot.getRenderer()
                        .drawRangeLine(
                                graphics,
                                plot,
                                axis,
                                area,
                                expected.value(),
                                theme.paint(Expected.LINE),
                                Theme.stroke(Expected.LINE));
            }
            for (BarLayout.Value value : layout.values(bars)) {
                String text = value.text();
                graphics.setFont(value.isInside() ? Theme.strongFont(10.5f, text) : Theme.font(10.5f, text));
                double width = graphics.getFontMetrics()
                        .getStringBounds(text, graphics)
                        .getWidth();
                double at = axis.valueToJava2D(value.along(), area, plot.getRangeAxisEdge());
                boolean isHorizontal = plot.getOrientation().isHorizontal();
                double x = isHorizontal
                        ? at + (value.isInside() ? -width / 2 : 4)
                        : area.getMinX() + value.across() * area.getWidth() - width / 2;
                double y = isHorizontal ? area.getMinY() + value.across() * area.getHeight() + 3.7 : at - 4;
                graphics.setPaint(theme.background());
                if (!value.isInside()) {
                    graphics.fill(new Rectangle2D.Double(x - 1, y - 9, width + 2, 10.5));
                    graphics.setPaint(theme.colour(Hue.INK));
                }
                graphics.drawString(text, (float) x, (float) y);
            }
        }
    }
}
