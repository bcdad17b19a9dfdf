package dev.orrery.reports.plot;

/** An entry in a chart's legend, which consists of a label and a style sample. */
public record LegendEntry(String label, Style style) {}
