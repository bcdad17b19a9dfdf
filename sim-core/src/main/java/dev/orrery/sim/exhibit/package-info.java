/**
 * The charts that a system contributes to a run's report, as plain data: bar charts, time series, heat maps, circles, and key ownership on
 * a hash ring. The report renders them without any knowledge of the system.
 */
@NullMarked
package dev.orrery.sim.exhibit;

import org.jspecify.annotations.NullMarked;
