package dev.orrery.reports.plot;

import java.util.List;

/** A named colour. The chart style sheet defines its light-mode and dark-mode values under the same name. */
public enum Hue {
    BLUE,
    ORANGE,
    GREEN,
    PURPLE,
    VERMILION,
    SKY,
    YELLOW,
    GRAY,
    /** The colour of text. */
    INK,
    /** A neutral colour for things that need no attention. */
    REST,
    /** The colour of secondary text. */
    MUTED,
    /** A colour close to the background. */
    FAINT;

    private static final List<Hue> SERIES = List.of(BLUE, ORANGE, GREEN, PURPLE, VERMILION, SKY, YELLOW, GRAY, INK);

    /** Returns the colour of the series with this index. Colours repeat after nine series. */
    public static Hue ofSeries(int index) {
        return SERIES.get(index % SERIES.size());
    }
}
