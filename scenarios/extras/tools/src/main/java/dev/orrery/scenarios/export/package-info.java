/**
 * Exports runs to the formats of other tools. {@link dev.orrery.scenarios.export.RunFormat} is a format, {@link
 * dev.orrery.scenarios.export.ExportedRun} its input: a run that can be repeated to record what the format needs.
 * Formats of histories are in {@link dev.orrery.scenarios.history}.
 */
@NullMarked
package dev.orrery.scenarios.export;

import org.jspecify.annotations.NullMarked;
