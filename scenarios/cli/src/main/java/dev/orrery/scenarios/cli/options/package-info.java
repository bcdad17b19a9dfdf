/**
 * The options and arguments that several commands have in common, and the conversion of their texts. A command includes
 * them as picocli mix-ins, so that an option has the same name, default and error message everywhere.
 */
@NullMarked
package dev.orrery.scenarios.cli.options;

import org.jspecify.annotations.NullMarked;
