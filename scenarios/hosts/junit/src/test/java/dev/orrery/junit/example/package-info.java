/** Systems with and without bugs, as users write them, and their tests, which other tests run. */
@NullMarked
package dev.orrery.junit.example;

import org.jspecify.annotations.NullMarked;
