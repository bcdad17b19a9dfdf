package dev.orrery.sim;

/**
 * A message type, paired with a role in which nodes received it.
 *
 * @param kind the simple name of its class, such as {@code AppendEntriesReply}
 * @param role the role that the receivers had reported, such as {@code leader}
 * @param late whether any of the messages was sent before its receiver took the role
 */
public record MessageReceiver(String kind, String role, boolean late) {}
