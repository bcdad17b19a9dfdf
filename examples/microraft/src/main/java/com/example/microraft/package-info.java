/**
 * An example of a library of others under the simulator: MicroRaft, hosted through its ports. Scenarios name it {@code microraft}.
 *
 * <p>{@link com.example.microraft.MicroRaftServer} gives the library an executor, a transport, a clock and random numbers, {@link
 * com.example.microraft.LogStore} its storage, and {@link com.example.microraft.Registers} is the application
 * on top. MicroRaft itself is unchanged.
 */
@NullMarked
package com.example.microraft;

import org.jspecify.annotations.NullMarked;
