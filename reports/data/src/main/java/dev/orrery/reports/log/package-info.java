/**
 * The request logs of web servers, load balancers and load generators. {@link dev.orrery.reports.log.RequestReader}
 * streams the requests of a file in any {@link dev.orrery.reports.log.Dialect}.
 *
 * <p>Lines and fields are strings with one character per byte, because a balancer hashes bytes.
 */
@NullMarked
package dev.orrery.reports.log;

import org.jspecify.annotations.NullMarked;
