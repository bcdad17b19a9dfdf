/**
 * The file formats of histories: those of Jepsen, Knossos, Elle, Maelstrom and Porcupine, and those of checkers of isolation and of
 * data structures, with which Orrery's checks are compared.
 *
 * <p>{@link dev.orrery.scenarios.history.format.HistoryFormat} lists them, and detects the format of a text. Jepsen's events in EDN
 * and JSON differ only in their parsers: JSON is parsed by Jackson, EDN by {@link dev.orrery.sim.history.file.EdnReader}, because no Java
 * library for EDN reports positions.
 */
@NullMarked
package dev.orrery.scenarios.history.format;

import org.jspecify.annotations.NullMarked;
