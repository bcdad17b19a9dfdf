/**
 * The files of simulated programs, on the disk of their node: what was not forced to the disk may be lost when the node is killed. Programs use the
 * JDK's own classes, whose native methods are answered here.
 */
@NullMarked
package dev.orrery.programs.file;

import org.jspecify.annotations.NullMarked;
