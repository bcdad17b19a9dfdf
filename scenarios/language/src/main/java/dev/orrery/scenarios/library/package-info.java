/**
 * The bundled scenarios and studies: the files of the folder {@code scenarios/library}, which the build copies to the
 * resources of this package. The description of each scenario names its purpose. Those in {@code bugs} have a planted
 * bug, and name the check that must find it.
 */
@NullMarked
package dev.orrery.scenarios.library;

import org.jspecify.annotations.NullMarked;
