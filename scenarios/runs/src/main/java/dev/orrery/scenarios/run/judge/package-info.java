/**
 * The fourth stage of a run: {@link dev.orrery.scenarios.run.judge.JudgedRun} decides the checks, the thresholds and the verdict. A new rule
 * for passing or failing belongs here.
 */
@NullMarked
package dev.orrery.scenarios.run.judge;

import org.jspecify.annotations.NullMarked;
