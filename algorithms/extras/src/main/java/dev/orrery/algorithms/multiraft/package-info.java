/** Several Raft groups that may share servers, and the routes to their leaders. */
@NullMarked
package dev.orrery.algorithms.multiraft;

import org.jspecify.annotations.NullMarked;
