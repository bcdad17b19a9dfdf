/** Text for people: numbers, times and operations, independent of the machine's locale and time zone; and HTML and SVG. */
@NullMarked
package dev.orrery.reports.text;

import org.jspecify.annotations.NullMarked;
