package dev.orrery.reports.plot;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** An entry in a chart's legend, which consists of a label and a style sample. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record LegendEntry(String label, Style style) {}
