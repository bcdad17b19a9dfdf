package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.multiraft.Groups;
import dev.orrery.algorithms.raft.group.ForwardingHost;
import dev.orrery.algorithms.statemachine.LeaderSearch;
import dev.orrery.algorithms.transaction.db.DbMessage.Ping;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The host of a group's transactions, in which each group is one node: a message to a group goes to the server that led it last. If that one does
 * not lead, it returns the message, which then goes to the next member. If nothing is heard of it, it may be down for good, so all members are asked
 * which one leads.
 */
final class GroupHost extends ForwardingHost {
    private static final long PAUSE_NANOS = 5_000_000;

    private final Groups groups;
    private final NodeId self;
    private final long patienceNanos;
    private final Map<NodeId, LeaderSearch> leaders = new TreeMap<>();
    /** By group, the time of the first message to it since it was last heard of. */
    private final Map<NodeId, Long> waitingSince = new TreeMap<>();
    /** By group, the message that went to a silent server when the members were asked. */
    private final Map<NodeId, Message> stranded = new TreeMap<>();
    /** The messages that will soon be sent again. */
    private final Set<Message> returned = new LinkedHashSet<>();

    /** @param patienceNanos the time without a sign of life after which a group is asked who leads it */
    GroupHost(Host host, Groups groups, long patienceNanos) {
        super(host);
        this.patienceNanos = patienceNanos;
        this.groups = groups;
        self = groups.of(host.self());
    }

    /** Learns that a server leads its group. */
    void leads(NodeId server) {
        NodeId group = groups.of(server);
        boolean isOther = !server.equals(leader(group).target());
        leader(group).found(server);
        waitingSince.remove(group);
        Message again = stranded.remove(group);
        if (again != null && isOther) {
            send(group, again);
        }
    }

    /** Sends a message that a server has returned to the next member of its group. */
    void sendElsewhere(NodeId from, Message message) {
        NodeId group = groups.of(from);
        // A message to its own group belongs to a term that has ended, and would only return to this server again.
        if (message instanceof Ping || group.equals(self)) {
            return;
        }
        leader(group).leave(from);
        // Several copies could multiply if the network doubles some, while the group has no leader.
        if (returned.add(message)) {
            host.after("send-elsewhere", PAUSE_NANOS, () -> {
                returned.remove(message);
                send(group, message);
            });
        }
    }

    @Override
    public NodeId self() {
        return self;
    }

    @Override
    public void send(NodeId to, Message message) {
        if (to.equals(self)) {
            host.send(host.self(), message);
            return;
        }
        List<NodeId> members = groups.members(to);
        if (members.size() > 1) {
            long now = host.clock().monotonic();
            Long since = waitingSince.putIfAbsent(to, now);
            if (since != null && now - since >= patienceNanos) {
                waitingSince.put(to, now);
                stranded.put(to, message);
                members.forEach(member -> host.send(member, new Ping()));
            }
        }
        LeaderSearch leader = leader(to);
        leader.requestSent(leader.target());
        host.send(leader.target(), message);
    }

    private LeaderSearch leader(NodeId group) {
        return leaders.computeIfAbsent(group, first -> new LeaderSearch(() -> groups.members(group), host.random()));
    }

    /** The role is that in the Raft group. */
    @Override
    public void role(String role) {}
}
