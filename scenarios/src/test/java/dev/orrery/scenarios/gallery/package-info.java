/** The manual's images, which are generated from bundled scenarios. */
@NullMarked
package dev.orrery.scenarios.gallery;

import org.jspecify.annotations.NullMarked;
