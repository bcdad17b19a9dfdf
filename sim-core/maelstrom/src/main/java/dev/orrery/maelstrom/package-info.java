/**
 * Servers in any language that speak the protocol of Maelstrom: they read messages as lines of JSON from their standard input, and write them to their
 * standard output. {@link dev.orrery.maelstrom.WasmServer} runs a program that was compiled to WebAssembly; {@link
 * dev.orrery.maelstrom.SystemCalls} is its operating system, with the clocks, the disk and the random numbers of a simulated node. {@link
 * dev.orrery.maelstrom.ScriptServer} runs a script or a native program under the supervisor.
 *
 * <p>The protocol is described in the documentation of Maelstrom (Kingsbury, github.com/jepsen-io/maelstrom), the operating system in that of WASI
 * preview 1.
 */
@NullMarked
package dev.orrery.maelstrom;

import org.jspecify.annotations.NullMarked;
