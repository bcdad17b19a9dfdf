/** Tests of the defaults of the built-in systems and workloads. */
@NullMarked
package dev.orrery.scenarios.defaults;

import org.jspecify.annotations.NullMarked;
