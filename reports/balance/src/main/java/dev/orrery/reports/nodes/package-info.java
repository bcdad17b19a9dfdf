/** Readers for the node lists and load balancer configurations that {@code place} and {@code balance} accept. */
@NullMarked
package dev.orrery.reports.nodes;

import org.jspecify.annotations.NullMarked;
