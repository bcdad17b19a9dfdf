/**
 * Key files as people have them: plain lists, CSV and TSV tables, and access logs, in any common encoding and with or
 * without gzip. {@link dev.orrery.reports.keys.KeyReader} streams the keys of a file, and
 * {@link dev.orrery.reports.keys.KeyCounts} counts the requests for each distinct key.
 *
 * <p>A key is a sequence of bytes. Inside this package, lines and keys are strings with one character per byte.
 */
@NullMarked
package dev.orrery.reports.keys;

import org.jspecify.annotations.NullMarked;
