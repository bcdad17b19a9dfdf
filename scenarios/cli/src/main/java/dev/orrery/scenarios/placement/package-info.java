/** The placement of a user's keys on a user's nodes: the choice of the algorithm from options and configuration files, and the key files. */
@NullMarked
package dev.orrery.scenarios.placement;

import org.jspecify.annotations.NullMarked;
