package dev.orrery.algorithms.multiraft;

import dev.orrery.algorithms.raft.group.ForwardingHost;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The host of one group on a server with several. It has files of its own, and its messages and numbers name the group. */
public final class SharedHost extends ForwardingHost {
    private final int group;
    private final Roles roles;

    /** @param roles the roles of all groups on this server */
    public SharedHost(Host host, int group, Roles roles) {
        super(host);
        this.group = group;
        this.roles = roles;
    }

    /** The role of a server in each of its groups. It reports the first of these that it has in any: a leader of one group is a leader. */
    public static final class Roles {
        private static final List<String> ORDER =
                List.of("leader", "candidate", "pre-candidate", "follower", "recovering", "halted");

        private final Host host;
        private final Map<Integer, String> byGroup = new TreeMap<>();
        private String reported = "";

        /** Creates the roles of a server that has none yet. */
        public Roles(Host host) {
            this.host = host;
        }

        private void report(int group, String role) {
            byGroup.put(group, role);
            String first =
                    ORDER.stream().filter(byGroup::containsValue).findFirst().orElse(role);
            if (!first.equals(reported)) {
                reported = first;
                host.role(first);
            }
        }
    }

    @Override
    public void send(NodeId to, Message message) {
        host.send(to, new GroupMessage(group, message));
    }

    @Override
    public Disk disk() {
        return new GroupDisk(host.disk(), "group-" + group + "-");
    }

    @Override
    public void role(String role) {
        roles.report(group, role);
    }

    @Override
    public void state(String name, long value) {
        host.state(name + "-" + group, value);
    }
}
