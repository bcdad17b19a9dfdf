/**
 * The methods that rewritten code calls in place of threads, clocks, randomness, sockets and monitors. These classes are in the boot class loader, where the
 * JDK's own classes find them, so they use nothing but the JDK.
 */
@NullMarked
package dev.orrery.programs.hook;

import org.jspecify.annotations.NullMarked;
