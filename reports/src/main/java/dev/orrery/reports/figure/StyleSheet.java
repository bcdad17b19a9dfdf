package dev.orrery.reports.figure;

import dev.orrery.reports.plot.Hue;
import dev.orrery.reports.plot.Style.Texture;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.text.TextFile;
import java.util.Locale;

/** The style of all pictures: colours for light and dark mode, and patterns. */
public final class StyleSheet {
    private static final String NAME = "figure.css";

    private StyleSheet() {}

    /** Returns the text of the style sheet. */
    public static String text() {
        return TextFile.resource(StyleSheet.class, NAME);
    }

    /** Returns the name of the CSS variable that holds a colour. */
    public static String variable(Hue hue) {
        return "--" + hue.name().toLowerCase(Locale.ROOT);
    }

    static String colour(Hue hue) {
        return "var(" + variable(hue) + ")";
    }

    static String pattern(Texture texture, Hue hue) {
        return (texture + "-" + hue).toLowerCase(Locale.ROOT);
    }

    /** Returns hatch patterns, which distinguish areas without colours. Each page or picture defines them once. */
    public static Markup patterns() {
        Markup svg = new Markup().open("defs");
        for (Hue hue : Hue.values()) {
            define(svg, Texture.HATCHED, hue, "M0 3H6");
            define(svg, Texture.CROSSED, hue, "M0 3H6M3 0V6");
        }
        return svg.close().line();
    }

    private static void define(Markup svg, Texture texture, Hue hue, String lines) {
        svg.open(
                "pattern",
                "id",
                pattern(texture, hue),
                "width",
                "6",
                "height",
                "6",
                "patternUnits",
                "userSpaceOnUse",
                "patternTransform",
                "rotate(-45)");
        svg.empty("path", "style", "stroke-width:1.4;stroke:" + colour(hue), "d", lines)
                .close();
    }
}
