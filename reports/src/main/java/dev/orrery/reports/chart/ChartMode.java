package dev.orrery.reports.chart;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** The colour scheme of a chart. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public enum ChartMode {
    /** Dark shapes on a white background. */
    LIGHT(""),
    /** Light shapes on a dark background. */
    DARK("-dark");

    private final String suffix;

    ChartMode(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the name of the chart's PNG file in this mode. */
    public String file(String chart) {
        return chart + suffix + ".png";
    }
}
