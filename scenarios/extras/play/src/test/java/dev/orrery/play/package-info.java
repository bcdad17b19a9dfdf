/** Tests of the page: its simulator gives the results of the JVM, and each kind of click has an effect. */
@NullMarked
package dev.orrery.play;

import org.jspecify.annotations.NullMarked;
