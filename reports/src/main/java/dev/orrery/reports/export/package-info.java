/**
 * Exports of runs for other tools. Each is written from a trace or from the history of client operations.
 */
@NullMarked
package dev.orrery.reports.export;

import org.jspecify.annotations.NullMarked;
