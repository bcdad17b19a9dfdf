package dev.orrery.algorithms.file;

import dev.orrery.algorithms.file.FileMessage.Heartbeat;
import dev.orrery.algorithms.file.FileMessage.NewView;
import dev.orrery.algorithms.file.FileMessage.Renewal;
import dev.orrery.algorithms.raft.group.GroupMember;
import dev.orrery.algorithms.raft.group.GroupMember.OwnCommands;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The supervision of block servers and writers by the leader of the metadata servers. It adds the block servers that report, and removes those that
 * are silent for too long, so that others copy their blocks. In the same way it revokes the leases of silent writers.
 */
final class Supervisor implements GroupMember.Service {
    private final Host host;
    private final FileOptions options;
    private final Namespace namespace;
    private final OwnCommands commands;
    private final Timer watch;
    /** The times of the latest heartbeats, by this server's clock. */
    private final Map<NodeId, Long> heard = new TreeMap<>();
    /** By the token of a writer: the time of its latest sign of life. */
    private final Map<Long, Long> renewed = new TreeMap<>();
    /** The block servers that the operator wants to remove, until all have agreed on it. */
    private final Set<NodeId> unwanted = new TreeSet<>();

    private final long ledSince;
    private boolean isProposing;

    Supervisor(Host host, FileOptions options, Namespace namespace, OwnCommands commands) {
        this.host = host;
        this.options = options;
        this.namespace = namespace;
        this.commands = commands;
        ledSince = host.clock().monotonic();
        watch = host.timer("watch-servers", this::watch);
    }

    @Override
    public void begin() {
        watch.set(options.heartbeatEvery());
    }

    @Override
    public void end() {
        watch.cancel();
    }

    void heard(NodeId server, Heartbeat heartbeat) {
        heard.put(server, host.clock().monotonic());
        View view = namespace.view();
        if (heartbeat.epoch() < view.epoch()) {
            host.send(server, new NewView(view));
        }
        if (!view.has(server) && !view.leaving().contains(server)) {
            propose("join", server);
        }
    }

    void renewed(Renewal renewal) {
        renewal.tokens().forEach(token -> renewed.put(token, host.clock().monotonic()));
    }

    /** Removes a silent server. If half of them are silent, the network is more likely to blame, and copies would only add to its load. */
    private void watch() {
        watch.set(options.heartbeatEvery());
        long now = host.clock().monotonic();
        removeUnwanted();
        View view = namespace.view();
        List<NodeId> silent =
                view.members().stream().filter(server -> isSilent(server, now)).toList();
        // A proposal that the namespace rejects would be repeated forever, and block the proposals below.
        int members = view.members().size();
        if (!silent.isEmpty() && 2 * silent.size() < members && members > options.copies()) {
            propose("expel", silent.get(0));
        }
        view.leaving().stream()
                .filter(server -> isSilent(server, now))
                .findFirst()
                .ifPresent(gone -> propose("expel", gone));
        revokeLeases(now);
    }

    private boolean isSilent(NodeId server, long now) {
        return now - heard.getOrDefault(server, ledSince) > options.deadAfter();
    }

    /** Lets others write to the files whose writer is silent. A new leader gives each writer a whole lease. */
    private void revokeLeases(long now) {
        Map<Long, Long> writers = namespace.writers();
        renewed.keySet().retainAll(writers.values());
        writers.forEach((file, token) -> {
            renewed.putIfAbsent(token, now);
            if (now - renewed.getOrDefault(token, now) > options.lease()) {
                propose("revoke", List.of(file, token));
            }
        });
    }

    /** Removes a block server that is still running, as soon as that can be done. */
    void remove(NodeId server) {
        unwanted.add(server);
        removeUnwanted();
    }

    /** Proposes one departure at a time, again after each that had to wait for another command. */
    private void removeUnwanted() {
        unwanted.removeIf(server -> namespace.isRetired(server) || !namespace.canSpare(server));
        unwanted.stream().findFirst().ifPresent(server -> propose("leave", server));
    }

    private void propose(String f, NodeId server) {
        propose(f, View.toValue(server));
    }

    /** Proposes a command, unless another one is not applied yet. */
    private void propose(String f, List<Object> value) {
        if (!isProposing) {
            isProposing = true;
            commands.propose(f, null, value, answer -> isProposing = false);
        }
    }
}
