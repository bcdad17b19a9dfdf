/** The keys of a scenario with services. */
@NullMarked
package dev.orrery.services.keys;

import org.jspecify.annotations.NullMarked;
