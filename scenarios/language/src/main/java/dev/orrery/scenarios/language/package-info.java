/**
 * The syntax of the scenario language: a strict YAML reader whose nodes have places, and error reports that show the
 * place. The meaning of the keys is defined in {@code language.keys}.
 *
 * <p>YAML files can be ambiguous: some parsers read {@code no} as a boolean, others read {@code *x} as the text "*x", and
 * a second document or a repeated key is silently dropped. So the language is the unambiguous subset of YAML 1.2:
 * mappings, sequences and text. Everything else is an error with a stable code and an explanation, and a file's errors are
 * reported together as far as possible. The reports look like those of the Rust compiler.
 */
@NullMarked
package dev.orrery.scenarios.language;

import org.jspecify.annotations.NullMarked;
