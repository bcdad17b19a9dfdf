/** The scenarios, systems, checks and other names that users can list, search and look up. */
@NullMarked
package dev.orrery.scenarios.listing;

import org.jspecify.annotations.NullMarked;
