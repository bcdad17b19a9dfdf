/**
 * The parts of a table of keys: a {@link dev.orrery.scenarios.language.form.Key} has a name, a form, a default, a
 * description and examples; a {@link dev.orrery.scenarios.language.form.Form} reads a value, writes it back, and describes
 * valid values as a JSON Schema; a {@link dev.orrery.scenarios.language.form.Shape} is a mapping of such keys.
 *
 * <p>Each key is defined in one place, so that validator, binder, writer, schema and reference page cannot disagree.
 * Reading never stops at an error: a form that cannot read a value reports why and returns null, and its neighbours are
 * read all the same. Context that one key provides for others, such as the names of the nodes, is a {@link
 * dev.orrery.scenarios.language.form.Fact}; while it is unknown, nothing is validated against it.
 */
@NullMarked
package dev.orrery.scenarios.language.form;

import org.jspecify.annotations.NullMarked;
