/**
 * The ledger of all requests that were due, and the definitions of the metrics that follow from it. The package knows neither the simulator
 * nor histories, so any record of requests can fill a ledger.
 */
@NullMarked
package dev.orrery.sim.request;

import org.jspecify.annotations.NullMarked;
