/** TCP on the simulated network, as Java programs and native programs share it. {@link dev.orrery.tcp.Tcp} is the stack of one node. */
@NullMarked
package dev.orrery.tcp;

import org.jspecify.annotations.NullMarked;
