/**
 * Charts as JFreeChart objects and as files. JFreeChart draws every PNG. The content and layout of each chart come from
 * {@link dev.orrery.reports.plot}, so a PNG matches the SVG in the HTML report.
 *
 * <p>This is the only package that uses AWT. Charts do not depend on the machine's locale or time zone. They depend on its fonts only for
 * writing systems that the bundled font lacks. Pixels may differ between Java releases.
 */
@NullMarked
package dev.orrery.reports.chart;

import org.jspecify.annotations.NullMarked;
