package dev.orrery.reports.chart;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** The mode of a screen for which a chart is drawn. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public enum ChartMode {
    /** Dark shapes on a white ground. */
    LIGHT(""),
    /** Light shapes on a dark ground. */
    DARK("-dark");

    private final String suffix;

    ChartMode(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the name of the picture of a chart. */
    public String file(String chart) {
        return chart + suffix + ".png";
    }
}
