package dev.orrery.reports.chart;

import dev.orrery.reports.figure.StyleSheet;
import dev.orrery.reports.plot.Hue;
import dev.orrery.reports.plot.Style;
import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.plot.Style.Mark;
import dev.orrery.reports.plot.Style.Pen;
import dev.orrery.reports.plot.Style.Texture;
import dev.orrery.reports.plot.Style.Tint;
import dev.orrery.scenarios.invocation.Invocation;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.Paint;
import java.awt.Polygon;
import java.awt.RenderingHints;
import java.awt.Shape;
import java.awt.Stroke;
import java.awt.TexturePaint;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jfree.chart.util.ShapeUtils;

/** The styles of plots as AWT paints, strokes, shapes and fonts. The colours come from the style sheet of the HTML reports. */
final class Theme {
    static final Color TRANSPARENT = new Color(0, 0, 0, 0);
    static final Stroke THIN = new BasicStroke(0.8f);

    private static final List<MatchResult> DECLARATIONS = Pattern.compile("(--[a-z-]+): (#[0-9a-f]{6})")
            .matcher(StyleSheet.text())
            .results()
            .toList();

    /** The side of a hatch pattern's tile in pixels, at double resolution. */
    private static final int TILE = 16;

    private final Map<String, Color> colours = new HashMap<>();
    private final Map<Area, Paint> hatches = new HashMap<>();

    Theme(ChartMode mode) {
        // The style sheet declares each colour for light mode first, and for dark mode last.
        for (MatchResult declaration : DECLARATIONS) {
            colours.merge(
                    declaration.group(1),
                    Color.decode(declaration.group(2)),
                    (first, later) -> mode == ChartMode.LIGHT ? first : later);
        }
    }

    /** Returns the bundled font, or a font of the machine if the bundled font lacks a character of the text. */
    static Font font(float size, String text) {
        Font regular = Fonts.get().regular();
        return (regular.canDisplayUpTo(text) < 0 ? regular : systemFont(Font.PLAIN, text)).deriveFont(size);
    }

    static Font strongFont(float size, String text) {
        Font strong = Fonts.get().strong();
        return (strong.canDisplayUpTo(text) < 0 ? strong : systemFont(Font.BOLD, text)).deriveFont(size);
    }

    private static Font systemFont(int style, String text) {
        Font font = new Font(Font.SANS_SERIF, style, 1);
        if (text.codePoints().anyMatch(each -> Character.isLetterOrDigit(each) && !font.canDisplay(each))) {
            Invocation.report(
                    "warning: some labels in the PNG charts are incomplete, because no font has their characters;"
                            + " use the SVG files, or install fontconfig and fonts-noto");
        }
        return font;
    }

    Color background() {
        return colour("--card");
    }

    Color grid() {
        return colour("--grid");
    }

    Color colour(Hue hue) {
        return colour(StyleSheet.variable(hue));
    }

    private Color colour(String variable) {
        return Objects.requireNonNull(colours.get(variable), variable);
    }

    /** Returns the fill of an area, or the colour of a pen. */
    Paint paint(Style style) {
        return switch (style) {
            case Pen pen -> translucent(colour(pen.hue()), pen.mark() == Mark.DOT ? 0.5 : 1);
            case Tint tint -> translucent(new Color(tint.rgb()), tint.opacity());
            case Area area ->
                switch (area.texture()) {
                    case PLAIN, OUTLINED -> translucent(colour(area.hue()), area.opacity());
                    case HATCHED, CROSSED -> hatches.computeIfAbsent(area, this::hatch);
                };
        };
    }

    /** Returns the colour of an area's outline, which is transparent if it has none. */
    Color outline(Style style) {
        return style instanceof Area area && area.texture() != Texture.PLAIN ? colour(area.hue()) : TRANSPARENT;
    }

    private static Color translucent(Color colour, double opacity) {
        return new Color(colour.getRed(), colour.getGreen(), colour.getBlue(), (int) Math.round(255 * opacity));
    }

    private Paint hatch(Area area) {
        BufferedImage tile = new BufferedImage(TILE, TILE, BufferedImage.TYPE_INT_ARGB);
        Graphics2D graphics = tile.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setColor(colour(area.hue()));
        graphics.setStroke(new BasicStroke(2.8f));
        for (int x = -TILE; x <= TILE; x += TILE) {
            graphics.drawLine(x, TILE, x + TILE, 0);
            if (area.texture() == Texture.CROSSED) {
                graphics.drawLine(x, 0, x + TILE, TILE);
            }
        }
        graphics.dispose();
        return new TexturePaint(tile, new Rectangle2D.Double(0, 0, TILE / 2.0, TILE / 2.0));
    }

    static Stroke stroke(Pen pen) {
        List<Integer> lengths = pen.dashes().lengths();
        float[] dashes = lengths.isEmpty() ? null : new float[] {lengths.get(0), lengths.get(1)};
        return new BasicStroke(1.8f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, dashes, 0);
    }

    static Shape shape(Mark mark) {
        return switch (mark) {
            case DOT -> new Ellipse2D.Double(-1.3, -1.3, 2.6, 2.6);
            case NONE, CIRCLE -> new Ellipse2D.Double(-3, -3, 6, 6);
            case SQUARE -> new Rectangle2D.Double(-3, -3, 6, 6);
            case TRIANGLE -> new Polygon(new int[] {0, 4, -4}, new int[] {-4, 3, 3}, 3);
            case DIAMOND -> ShapeUtils.createDiamond(4);
            case CROSS -> ShapeUtils.createDiagonalCross(3, 0.55f);
        };
    }
}
