/** Pages for a web browser: opening, serving and capturing them, and the files of the playground. */
@NullMarked
package dev.orrery.scenarios.browser;

import org.jspecify.annotations.NullMarked;
