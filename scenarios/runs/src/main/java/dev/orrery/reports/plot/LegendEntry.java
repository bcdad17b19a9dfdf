package dev.orrery.reports.plot;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** An entry of a chart's legend: a sample in a style, and what it means. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record LegendEntry(String label, Style style) {}
