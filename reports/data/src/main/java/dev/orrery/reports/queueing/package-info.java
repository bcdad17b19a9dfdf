/** The inference of a server's capacity from the times at which its requests started and ended. */
@NullMarked
package dev.orrery.reports.queueing;

import org.jspecify.annotations.NullMarked;
