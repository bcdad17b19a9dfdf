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
     * A fill from the colour wheel, for charts with more series than there are named colours.
     *
     * @param degrees the hue, from 0 to 360
     * @param opacity from 0 to 1
     */
    record Tint(double degrees, double opacity) implements Style {
        /** Returns the colour as {@code 0xRRGGBB}. It is readable on light and dark backgrounds. */
        public int rgb() {
            return channel(0) << 16 | channel(8) << 8 | channel(4);
        }

        /** Converts from the HSL model, with a saturation of 52 % and a lightness of 56 %. */
        private int channel(int offset) {
            double sector = (offset + degrees / 30) % 12;
            double level = Math.max(-1, Math.min(1, Math.min(sector - 3, 9 - sector)));
            return (int) Math.round(255 * (0.56 - 0.52 * 0.44 * level));
        }
    }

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
