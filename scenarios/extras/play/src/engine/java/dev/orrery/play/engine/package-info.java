/** The methods that the page calls: what is compiled to WebAssembly begins here. */
@NullMarked
package dev.orrery.play.engine;

import org.jspecify.annotations.NullMarked;
