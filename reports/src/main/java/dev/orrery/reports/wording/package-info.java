/** The sentences about a run that the terminal, the HTML report and JUnit share. */
@NullMarked
package dev.orrery.reports.wording;

import org.jspecify.annotations.NullMarked;
