/** The files of a finished study. */
@NullMarked
package dev.orrery.scenarios.study.report;

import org.jspecify.annotations.NullMarked;
