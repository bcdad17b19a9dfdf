package dev.orrery.sim;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/**
 * A kind of message that nodes have received in some role.
 *
 * @param kind the simple name of its class, such as {@code AppendEntriesReply}
 * @param role the role that the receivers had reported, such as {@code leader}
 * @param late whether one of the messages was sent before its receiver took the role
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record MessageReceiver(String kind, String role, boolean late) {}
