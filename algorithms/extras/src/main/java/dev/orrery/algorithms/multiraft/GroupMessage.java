package dev.orrery.algorithms.multiraft;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.SelfDescribingMessage;

/**
 * A message between members of a group that shares its servers with others.
 *
 * @param group the number of the group
 */
public record GroupMessage(int group, Message message) implements SelfDescribingMessage {
    @Override
    public String kind() {
        return SelfDescribingMessage.kindOf(message);
    }

    @Override
    public Object contents() {
        return message;
    }

    @Override
    public int size() {
        return Integer.BYTES + message.size();
    }

    @Override
    public String operation() {
        return message.operation();
    }
}
