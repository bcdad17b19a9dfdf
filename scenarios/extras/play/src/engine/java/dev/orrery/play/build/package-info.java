/**
 * Builds the page {@code play.html}: adapts the classes of the program to TeaVM's class library, compiles them to WebAssembly and JavaScript, and
 * has {@link dev.orrery.play.site} pack the result.
 */
@NullMarked
package dev.orrery.play.build;

import org.jspecify.annotations.NullMarked;
