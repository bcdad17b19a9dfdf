/**
 * The runner that executes a scenario with a seed and checks the result.
 *
 * <p>{@link dev.orrery.scenarios.run.Runs} is the entry point. It prints nothing, writes files only on request, and shares no state between
 * runs, so a sweep can call it in parallel on all cores.
 *
 * <p>It calls the stages in the packages {@code observe}, {@code play}, {@code measure}, {@code judge} and {@code advise}. Each stage uses only
 * the earlier stages.
 */
@NullMarked
package dev.orrery.scenarios.run;

import org.jspecify.annotations.NullMarked;
