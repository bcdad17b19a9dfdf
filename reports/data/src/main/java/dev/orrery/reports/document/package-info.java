/**
 * JSON documents: one description of each record's keys writes it and reads it back, so a new fact needs one line. Uses no
 * reflection, since the simulator in the browser writes documents too.
 */
@NullMarked
package dev.orrery.reports.document;

import org.jspecify.annotations.NullMarked;
