/** Compares simulated products with measurements of the real ones. */
@NullMarked
package dev.orrery.scenarios.study.calibration;

import org.jspecify.annotations.NullMarked;
