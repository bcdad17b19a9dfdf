package dev.orrery.reports.plot;

import java.util.List;

/** The appearance of a series. Series differ in texture, dashes or marks, so that colour is not the only difference. */
public sealed interface Style {

    /**
     * The style of a bar, a band or another filled shape.
     *
     * @param opacity the fill opacity, from 0 to 1
     */
    record Area(Hue hue, Texture texture, double opacity) implements Style {
        /** The style of a period in which a node is down. */
        public static final Area DOWN = new Area(Hue.VERMILION, Texture.HATCHED, 1);

        /** Returns a plain fill without an outline. */
        public static Area plain(Hue hue, double opacity) {
            return new Area(hue, Texture.PLAIN, opacity);
        }
    }

    /** The style of a line and its marks. */
    record Pen(Hue hue, Dashes dashes, Mark mark) implements Style {}

    /**
     * A fill in a fixed colour, for charts with more series than there are named colours.
     *
     * @param rgb the colour as {@code 0xRRGGBB}
     * @param opacity from 0 to 1
     */
    record Tint(int rgb, double opacity) implements Style {}

    /** The fill of an area. All textures except {@link #PLAIN} have an outline. */
    enum Texture {
        PLAIN,
        OUTLINED,
        HATCHED,
        CROSSED
    }

    /** The dash pattern of a line. */
    enum Dashes {
        /** No line, only marks. */
        NONE(0, 0),
        SOLID(0, 0),
        DASHED(6, 4),
        DOTTED(2, 3),
        LONG(12, 4);

        private final int dash;
        private final int gap;

        Dashes(int dash, int gap) {
            this.dash = dash;
            this.gap = gap;
        }

        /** Returns the lengths of a dash and a gap in pixels, or an empty list for an unbroken line. */
        public List<Integer> lengths() {
            return dash == 0 ? List.of() : List.of(dash, gap);
        }
    }

    /** The shape that marks a point. */
    enum Mark {
        NONE,
        /** A small translucent dot, for thousands of points. */
        DOT,
        CIRCLE,
        SQUARE,
        TRIANGLE,
        DIAMOND,
        CROSS
    }
}
