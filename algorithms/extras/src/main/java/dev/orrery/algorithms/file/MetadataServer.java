package dev.orrery.algorithms.file;

import dev.orrery.algorithms.file.FileMessage.Heartbeat;
import dev.orrery.algorithms.file.FileMessage.Renewal;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.raft.group.GroupMember;
import dev.orrery.algorithms.statemachine.AgreedOrder;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A metadata server: a member of the Raft group that replicates the {@link Namespace}. Its leader has a {@link Supervisor}. */
public final class MetadataServer implements Process {
    private static final String REMOVE = "remove-node";

    private final FileOptions options;
    private final List<NodeId> group;
    private final Namespace namespace;
    private final GroupMember<Supervisor> member;

    /**
     * @param group the metadata servers
     * @param blockServers the initial block servers
     */
    public MetadataServer(
            Host host,
            List<NodeId> group,
            List<NodeId> blockServers,
            RaftOptions raftOptions,
            FileOptions options,
            FileRules rules,
            AgreedOrder order) {
        this.group = group;
        this.options = options;
        namespace = new Namespace(blockServers, options.copies(), rules);
        member = new GroupMember<>(
                host,
                group,
                raftOptions,
                rules.raft(),
                namespace,
                order,
                commands -> new Supervisor(host, options, namespace, commands));
    }

    @Override
    public void start() {
        raft().start();
    }

    @Override
    public void receive(NodeId from, Message message) {
        Supervisor supervisor = member.service();
        switch (message) {
            case Heartbeat heartbeat -> {
                if (supervisor != null) {
                    supervisor.heard(from, heartbeat);
                }
            }
            case Renewal renewal -> {
                if (supervisor != null) {
                    supervisor.renewed(renewal);
                }
            }
            default -> raft().receive(from, message);
        }
    }

    /**
     * Removes a block server on an operator's command. The command counts as handled only once the server has left, so that the operator repeats
     * it if another leader has to take over. A server that is added reports by itself.
     */
    @Override
    public boolean operate(String command, NodeId subject) {
        Supervisor supervisor = member.service();
        if (supervisor == null) {
            return false;
        }
        return switch (command) {
            case "add-node" -> true;
            case REMOVE -> {
                if (refusal(command, subject) == null) {
                    supervisor.remove(subject);
                }
                yield namespace.isRetired(subject);
            }
            default -> raft().operate(command, subject);
        };
    }

    @Override
    public @Nullable String refusal(String command, NodeId subject) {
        if (!command.equals(REMOVE)) {
            return raft().refusal(command, subject);
        }
        if (group.contains(subject)) {
            return "it is a metadata server";
        }
        return namespace.canSpare(subject)
                ? null
                : "too few block servers would remain for " + options.copies() + " replicas";
    }

    @Override
    public void describe(StatePanel panel) {
        raft().describe(panel);
        panel.show("files and directories", namespace.size());
        panel.show("block servers", namespace.view().members());
    }

    /** Returns the names, as far as this server has applied the log. */
    public Namespace namespace() {
        return namespace;
    }

    /** Returns the member of the Raft group. */
    public RaftServer raft() {
        return member.raft();
    }
}
