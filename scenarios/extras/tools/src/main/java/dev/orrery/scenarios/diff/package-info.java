/**
 * The comparison of two runs, event by event. Events are matched by identity and not by position: a message by its link, kind
 * and number, any other event by its node, name and number. So an additional message in one run is one difference, together
 * with its effects, and not a difference in all events that follow. The idea of comparing executions by their causal structure
 * is that of ShiViz (Beschastnikh et al., Debugging Distributed Systems, CACM 2016).
 *
 * <p>{@code orrery replay} compares two runs that must be identical, so it needs no matching: it compares traces line by line.
 */
@NullMarked
package dev.orrery.scenarios.diff;

import org.jspecify.annotations.NullMarked;
