/**
 * The static files around the compiled simulator: the page of {@code orrery play}, and the site with articles and a gallery. Nothing here is
 * compiled for the browser.
 */
@NullMarked
package dev.orrery.play.site;

import org.jspecify.annotations.NullMarked;
