package dev.orrery.sim.fault;

import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.network.PartitionGroups;
import dev.orrery.sim.node.NodeId;
import java.util.BitSet;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * The links that a fault affects, which connect its targets to their peers.
 *
 * @param direction direction of the messages, seen from the target
 * @param peers nodes at the other end of the links
 */
public record Links(Direction direction, Peers peers) {

    /** The links to and from the other nodes of the protocol. The default. */
    public static final Links ALL = new Links(Direction.BOTH, Peers.PROTOCOL);

    /** The direction of messages, seen from a fault's target. */
    public enum Direction {
        /** Only messages to the target. */
        TO,
        /** Only messages from the target. */
        FROM,
        /** Messages in both directions. This is the default. */
        BOTH
    }

    /** The nodes at the other end of the links. */
    public enum Peers {
        /** Servers, and the clients that take part in the protocol, such as a lock's clients. This is the default. */
        PROTOCOL,
        /** Servers. Client links are unaffected unless the target is a client. */
        SERVERS,
        /** Clients. */
        CLIENTS,
        /** Both servers and clients. */
        ALL;

        boolean includes(NodeId node, Roster roster) {
            return switch (this) {
                case PROTOCOL -> roster.isAmongServers(node) || roster.participants.contains(node);
                case SERVERS -> roster.isAmongServers(node);
                case CLIENTS -> !roster.isAmongServers(node);
                case ALL -> true;
            };
        }
    }

    /**
     * Returns the behaviour of a fault that imposes a condition on these links.
     *
     * @param sentence returns the description for people from a phrase such as {@code to n1 and n2}
     */
    Behaviour imposing(String kind, UnaryOperator<String> sentence, LinkCondition condition) {
        String where = direction == Direction.BOTH ? "at " : direction.name().toLowerCase(Locale.ROOT) + " ";
        return Behaviour.lasting(kind, nodes -> sentence.apply(where + nodes), fault -> {
            BitSet members = PartitionGroups.indices(fault.nodes);
            return fault.impose(condition, (from, to) -> {
                boolean in = members.get(to.index()) && peers.includes(from, fault.context.roster);
                boolean out = members.get(from.index()) && peers.includes(to, fault.context.roster);
                return (in && direction != Direction.FROM) || (out && direction != Direction.TO);
            });
        });
    }
}
