/** What Orrery says about a run, in the same words in the terminal, in the HTML report and in JUnit. */
@NullMarked
package dev.orrery.reports.wording;

import org.jspecify.annotations.NullMarked;
