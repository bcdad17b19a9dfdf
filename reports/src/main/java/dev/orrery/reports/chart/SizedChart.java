package dev.orrery.reports.chart;

import dev.orrery.reports.plot.BarLayout;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.CirclePlot;
import dev.orrery.reports.plot.HeatPlot;
import dev.orrery.reports.plot.Hue;
import dev.orrery.reports.plot.LaneLayout;
import dev.orrery.reports.plot.LineLayout;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.SpanPlot;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import javax.imageio.ImageIO;
import org.jfree.chart.ChartUtils;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.block.RectangleConstraint;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.title.LegendTitle;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.ui.HorizontalAlignment;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.data.Range;

/** A plot as a JFreeChart object, with the size in pixels for which it was laid out. */
record SizedChart(JFreeChart chart, int width, int height) {
    /** PNG files have double resolution. */
    private static final int SCALE = 2;

    private static final double MARGIN = 10;

    static SizedChart of(Plot plot, String title, ChartMode mode, double width) {
        Theme theme = new Theme(mode);
        return switch (plot) {
            case BarPlot bars -> {
                BarLayout layout = BarLayout.of(bars, width);
                CategoryPlot drawn = new BarChart(bars, layout, theme).plot();
                Legend legend = new Legend(
                        plot.legend(),
                        bars.groups().size(),
                        i -> drawn.getRenderer().getSeriesPaint(i),
                        theme);
                yield of(title, legend, drawn, width, layout.height() + XyCharts.AXIS_HEIGHT);
            }
            case LinePlot lines -> {
                LineLayout layout = LineLayout.of(lines, width);
                XYPlot drawn = XyCharts.lines(layout, theme);
                Legend legend = new Legend(
                        plot.legend(),
                        lines.lines().size(),
                        i -> drawn.getRenderer(i).getItemPaint(0, 0),
                        theme);
                yield of(title, legend, drawn, width, layout.height() + XyCharts.AXIS_HEIGHT);
            }
            case CirclePlot circles ->
                of(
                        title,
                        new Legend(plot.legend(), theme),
                        XyCharts.circles(circles, width, theme),
                        width,
                        CirclePlot.HEIGHT);
            case HeatPlot heat -> lanes(plot, title, LaneLayout.of(heat, width), theme, width);
            case SpanPlot spans -> lanes(plot, title, LaneLayout.of(spans, width), theme, width);
        };
    }

    private static SizedChart lanes(Plot plot, String title, LaneLayout layout, Theme theme, double width) {
        Legend legend = new Legend(plot.legend(), theme);
        return of(title, legend, XyCharts.lanes(layout, theme), width, layout.height() + XyCharts.AXIS_HEIGHT);
    }

    private static SizedChart of(
            String title, Legend items, org.jfree.chart.plot.Plot plot, double width, double plotHeight) {
        Theme theme = items.theme();
        plot.setBackgroundPaint(null);
        plot.setOutlineVisible(false);
        plot.setInsets(new RectangleInsets(MARGIN, 0, 0, LineLayout.RIGHT));
        JFreeChart chart = new JFreeChart(title, Theme.strongFont(15, title), plot, false);
        chart.setBackgroundPaint(theme.background());
        chart.getRenderingHints().put(RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
        chart.setTextAntiAlias(true);

        TextTitle heading = chart.getTitle();
        heading.setPaint(theme.colour(Hue.INK));
        heading.setHorizontalAlignment(HorizontalAlignment.LEFT);
        heading.setTextAlignment(HorizontalAlignment.LEFT);
        heading.setPadding(MARGIN, 14, 4, 14);

        LegendTitle legend = new LegendTitle(items);
        legend.setPosition(RectangleEdge.TOP);
        legend.setHorizontalAlignment(HorizontalAlignment.LEFT);
        legend.setItemPaint(theme.colour(Hue.INK));
        legend.setItemLabelPadding(new RectangleInsets(2, 4, 2, 12));
        legend.setPadding(2, 12, 0, 12);
        chart.addLegend(legend);

        // The title and the legend may wrap, so the height depends on them.
        Graphics2D graphics = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB).createGraphics();
        graphics.addRenderingHints(chart.getRenderingHints());
        RectangleConstraint room = new RectangleConstraint(new Range(0, width), new Range(0, Short.MAX_VALUE));
        double above = heading.arrange(graphics, room).height + legend.arrange(graphics, room).height;
        graphics.dispose();
        return new SizedChart(chart, (int) width, (int) Math.ceil(above + MARGIN + plotHeight));
    }

    byte[] png() {
        BufferedImage image = new BufferedImage(SCALE * width, SCALE * height, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        graphics.scale(SCALE, SCALE);
        chart.draw(graphics, new Rectangle2D.Double(0, 0, width, height));
        graphics.dispose();
        // Otherwise ImageIO buffers the image in a file, and needs a writable temporary directory.
        ImageIO.setUseCache(false);
        try {
            return ChartUtils.encodeAsPNG(image);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
