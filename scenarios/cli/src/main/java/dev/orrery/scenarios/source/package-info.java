/** The inputs that a user names: scenarios, stored runs and histories, from files, the bundled library or standard input. */
@NullMarked
package dev.orrery.scenarios.source;

import org.jspecify.annotations.NullMarked;
