/** The latency report of a request log, and the comparison of two logs. */
@NullMarked
package dev.orrery.reports.latency;

import org.jspecify.annotations.NullMarked;
