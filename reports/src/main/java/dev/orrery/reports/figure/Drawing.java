package dev.orrery.reports.figure;

import static dev.orrery.reports.text.Markup.number;

import dev.orrery.reports.plot.Style;
import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.plot.Style.Mark;
import dev.orrery.reports.plot.Style.Pen;
import dev.orrery.reports.plot.Style.Tint;
import dev.orrery.reports.text.Markup;
import java.util.HexFormat;
import java.util.stream.Collectors;

/**
 * Draws shapes. Each has a style, which is a CSS class or the style of a plot, and a tooltip, which may be empty. Further attributes are names and values in
 * turn.
 */
final class Drawing {
    private final Markup svg = new Markup();

    void rect(String style, double x, double y, double width, double height, String tooltip, String... more) {
        shape(
                "rect",
                tooltip,
                more,
                "class",
                style,
                "x",
                number(x),
                "y",
                number(y),
                "width",
                number(width),
                "height",
                number(height));
    }

    void line(String style, double x1, double y1, double x2, double y2, String tooltip) {
        shape(
                "line",
                tooltip,
                new String[0],
                "class",
                style,
                "x1",
                number(x1),
                "y1",
                number(y1),
                "x2",
                number(x2),
                "y2",
                number(y2));
    }

    void path(String style, CharSequence form, String tooltip, String... more) {
        shape("path", tooltip, more, "class", style, "d", form.toString());
    }

    void rect(Style style, double x, double y, double width, double height, String tooltip) {
        String[] size = {"width", number(width), "height", number(height)};
        shape("rect", tooltip, size, "style", css(style), "x", number(x), "y", number(y));
    }

    /** Draws a path as an area or as a line, depending on its style. */
    void path(Style style, CharSequence form, String tooltip) {
        shape("path", tooltip, new String[0], "style", css(style), "d", form.toString());
    }

    /** Draws the marks of a pen. The path has an {@linkplain #outline outline} at each point. */
    void marks(Pen pen, CharSequence form) {
        String colour = StyleSheet.colour(pen.hue());
        String css = switch (pen.mark()) {
            case DOT -> "stroke:" + colour + ";stroke-width:2.6;stroke-opacity:.5;stroke-linecap:round";
            case CROSS -> "stroke:" + colour + ";stroke-width:1.5";
            default -> "fill:" + colour;
        };
        shape("path", "", new String[0], "style", css, "d", form.toString());
    }

    /** Returns the path of a mark, relative to its centre. */
    static String outline(Mark mark) {
        return switch (mark) {
            case NONE -> "";
            case DOT -> "h0";
            case CIRCLE -> "m-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0";
            case SQUARE -> "m-3-3h6v6h-6z";
            case TRIANGLE -> "m0-4l4 7h-8z";
            case DIAMOND -> "m0-4l4 4l-4 4l-4-4z";
            case CROSS -> "m-3-3l6 6m0-6l-6 6";
        };
    }

    private static String css(Style style) {
        return switch (style) {
            case Pen pen -> {
                String dashes =
                        pen.dashes().lengths().stream().map(String::valueOf).collect(Collectors.joining(" "));
                yield "fill:none;stroke:" + StyleSheet.colour(pen.hue()) + ";stroke-width:1.8;stroke-linejoin:round"
                        + (dashes.isEmpty() ? "" : ";stroke-dasharray:" + dashes);
            }
            case Tint tint -> "fill:#" + HexFormat.of().toHexDigits(tint.rgb(), 6) + opacity(tint.opacity());
            case Area area -> {
                String colour = StyleSheet.colour(area.hue());
                String outline = ";stroke:" + colour + ";stroke-width:.8";
                yield switch (area.texture()) {
                    case PLAIN -> "fill:" + colour + opacity(area.opacity());
                    case OUTLINED -> "fill:" + colour + opacity(area.opacity()) + outline;
                    case HATCHED, CROSSED ->
                        "fill:url(#" + StyleSheet.pattern(area.texture(), area.hue()) + ")" + outline;
                };
            }
        };
    }

    private static String opacity(double opacity) {
        return opacity < 1 ? ";fill-opacity:" + Math.round(100 * opacity) / 100.0 : "";
    }

    void circle(String style, double x, double y, double radius) {
        shape("circle", "", new String[0], "class", style, "cx", number(x), "cy", number(y), "r", number(radius));
    }

    void text(String style, double x, double y, String words, String... more) {
        svg.open("text", joined(more, "class", style, "x", number(x), "y", number(y)))
                .text(words)
                .close()
                .line();
    }

    private void shape(String name, String tooltip, String[] more, String... attributes) {
        if (tooltip.isEmpty()) {
            svg.empty(name, joined(more, attributes)).line();
        } else {
            svg.open(name, joined(more, attributes))
                    .element("title", tooltip)
                    .close()
                    .line();
        }
    }

    private static String[] joined(String[] more, String... attributes) {
        String[] all = new String[attributes.length + more.length];
        System.arraycopy(attributes, 0, all, 0, attributes.length);
        System.arraycopy(more, 0, all, attributes.length, more.length);
        return all;
    }

    /** Begins a group of shapes with a common tooltip. */
    void open(String tooltip) {
        svg.open("g").element("title", tooltip);
    }

    /** Ends the group. */
    void close() {
        svg.close().line();
    }

    /** Returns the shapes drawn. */
    Markup shapes() {
        return svg;
    }
}
