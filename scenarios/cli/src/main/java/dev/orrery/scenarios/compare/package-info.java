/**
 * Comparisons of variants of a scenario, which answer "is option A better than B?".
 *
 * <p>All variants run with the same seeds. So they meet the same requests and the same random faults, and the difference in
 * each seed is due to the variant alone: far fewer seeds show a difference than with independent runs (common random numbers;
 * A. M. Law, <em>Simulation Modeling and Analysis</em>, chapter 11).
 *
 * <p>The interval of a difference is that of the bootstrap over seeds (Efron and Tibshirani, <em>An Introduction to the
 * Bootstrap</em>, 1993). Whether a difference was found is decided by a randomization test, which exchanges the variants of
 * randomly chosen seeds (R. A. Fisher, <em>The Design of Experiments</em>, 1935). As many measures are compared at once, its
 * result is corrected by Holm's method (<em>A simple sequentially rejective multiple test procedure</em>, 1979).
 */
@NullMarked
package dev.orrery.scenarios.compare;

import org.jspecify.annotations.NullMarked;
