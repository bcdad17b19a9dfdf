/**
 * Stand-ins for what TeaVM's class library lacks. {@link dev.orrery.play.build.Adapter} puts them in the place of the JDK's
 * classes and methods, so the engine's sources stay as they are.
 */
@NullMarked
package dev.orrery.play.standin;

import org.jspecify.annotations.NullMarked;
