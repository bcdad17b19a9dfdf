/**
 * The conversion of stored data to the current formats. Readers pass what they have parsed through {@link
 * dev.orrery.scenarios.migration.Migration}, so no other code knows the age of a file. The names and patterns here describe old files, and
 * never follow a change of wording.
 */
@NullMarked
package dev.orrery.scenarios.migration;

import org.jspecify.annotations.NullMarked;
