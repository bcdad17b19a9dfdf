/**
 * Scenarios as immutable records.
 *
 * <p>The application reads a scenario file and produces a verdict. Data flows in one direction: the text is parsed and validated into a
 * scenario, a simulation is built from it and run, and the result is written to a directory.
 */
@NullMarked
package dev.orrery.scenarios;

import org.jspecify.annotations.NullMarked;
