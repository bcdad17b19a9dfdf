/**
 * JUnit support for deterministic simulation testing of distributed systems. A test method builds a {@link dev.orrery.junit.Trial}, and
 * {@link dev.orrery.junit.SimulationTest} runs it with many seeds, in the style of FoundationDB and madsim:
 *
 * <pre>{@code
 * @SimulationTest(seeds = 200)
 * void aReadSeesTheLastWrite(Trial trial) {
 *     trial.servers(3, Store::new).clients(4, StoreClient::new).run(Duration.ofSeconds(20));
 * }
 * }</pre>
 *
 * <p>A trial is a scenario whose system is supplied by the test, so it supports every key of the scenario language.
 */
@NullMarked
package dev.orrery.junit;

import org.jspecify.annotations.NullMarked;
