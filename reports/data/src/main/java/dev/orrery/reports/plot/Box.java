package dev.orrery.reports.plot;

/**
 * A filled rectangle of a chart, in the units of its axes.
 *
 * @param tooltip may be empty
 */
public record Box(double fromX, double toX, double fromY, double toY, Style.Area style, String tooltip) {}
