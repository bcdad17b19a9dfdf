/**
 * The gzip reader, the text decoder and the CSV tokenizer for all files that users bring. To stream a large file, use
 * {@link dev.orrery.reports.input.TextStream}. To read a file into memory, use {@link dev.orrery.reports.text.TextFile}.
 */
@NullMarked
package dev.orrery.reports.input;

import org.jspecify.annotations.NullMarked;
