/**
 * Saves minimal cases of failing runs as files: a small scenario, with a description of its failure in the comments at
 * the top.
 *
 * <p>A case survives unrelated changes of the code, because it identifies everything by name: faults by time and node,
 * operations by client and number, messages by link, kind and number. If a case does not survive a change, its story
 * shows the first difference between the runs. Fuzzers (AFL, libFuzzer) and Hypothesis with its database of examples
 * keep a corpus in the same way, and run it again after each change.
 */
@NullMarked
package dev.orrery.scenarios.regression;

import org.jspecify.annotations.NullMarked;
