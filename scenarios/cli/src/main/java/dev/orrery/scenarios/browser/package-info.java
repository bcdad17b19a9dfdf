/** Pages for a web browser: opening, serving and capturing them. */
@NullMarked
package dev.orrery.scenarios.browser;

import org.jspecify.annotations.NullMarked;
