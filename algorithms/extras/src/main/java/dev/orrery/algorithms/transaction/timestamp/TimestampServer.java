package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.multiraft.GroupChanges;
import dev.orrery.algorithms.multiraft.GroupMessage;
import dev.orrery.algorithms.multiraft.Groups;
import dev.orrery.algorithms.multiraft.RaftGroups;
import dev.orrery.algorithms.multiraft.SharedHost;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.raft.group.GroupMember;
import dev.orrery.algorithms.restart.RestartGuard;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.transaction.Outcomes;
import dev.orrery.algorithms.transaction.ResourceManager;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Question;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Run;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.StatePanel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** A server of {@code raft-txn} with timestamps: a member of one or more groups, and a coordinator of transactions on all groups. */
final class TimestampServer implements Outcomes.Source, Outcomes, ResourceManager.Source, RaftGroups {
    private final Map<Integer, GroupMember<GroupLeader>> members = new TreeMap<>();
    private final Map<Integer, RaftServer> rafts = new TreeMap<>();
    private final GroupChanges changes;
    private final Coordinator coordinator;
    private final RestartGuard guard;
    private final List<Outcome> outcomes = new ArrayList<>();
    private final List<Outcome> knownOutcomes = Collections.unmodifiableList(outcomes);
    private final List<ResourceManager> resourceManagers = new ArrayList<>();

    /**
     * Creates a server.
     *
     * @param owners returns the group that stores a key
     * @param leadership learns which groups this server leads, at each change
     */
    TimestampServer(
            Host host,
            Groups groups,
            RaftOptions raftOptions,
            TimestampOptions options,
            TimestampRules rules,
            ToIntFunction<@Nullable Object> owners,
            BiConsumer<Integer, Boolean> leadership) {
        GroupCalls calls = new GroupCalls(host, groups, options.resendNanos(), this::handle);
        TimeSource source = source(host, options, calls);
        List<Integer> own = groups.on(host.self());
        boolean overlap = groups.overlap();
        SharedHost.Roles roles = new SharedHost.Roles(host);
        for (int group : own) {
            List<Outcome> ofGroup = new ArrayList<>();
            VersionStore store = new VersionStore(outcome -> {
                outcomes.add(outcome);
                ofGroup.add(outcome);
            });
            resourceManagers.add(new GroupCopy(groups.names().get(group).name(), store, ofGroup));
            members.put(
                    group,
                    new GroupMember<>(
                            overlap ? new SharedHost(host, group, roles) : host,
                            groups.members(group),
                            raftOptions,
                            new RaftRules(),
                            store,
                            EffectListener.NONE,
                            commands -> new GroupLeader(
                                    host,
                                    commands,
                                    store,
                                    source,
                                    calls,
                                    options,
                                    rules,
                                    leads -> leadership.accept(group, leads))));
        }
        members.forEach((group, member) -> rafts.put(group, member.raft()));
        guard = new RestartGuard(host);
        changes = new GroupChanges(rafts);
        coordinator =
                new Coordinator(new Coordinator.Setup(host, calls, owners, source, rules, options.commitsInParallel()));
    }

    private static TimeSource source(Host host, TimestampOptions options, GroupCalls calls) {
        return switch (options.time()) {
            case "hybrid" -> new TimeSource.Hybrid(host.clock(), options.clockBoundNanos());
            case "interval" -> new TimeSource.Interval(host.clock(), options.clockBoundNanos());
            default -> new TimeSource.Oracle(calls);
        };
    }

    @Override
    public void start() {
        rafts.values().forEach(RaftServer::start);
    }

    @Override
    public void receive(NodeId from, Message message) {
        guard.receive(from, message);
        if (message instanceof GroupMessage ofGroup) {
            RaftServer raft = rafts.get(ofGroup.group());
            if (raft != null) {
                raft.receive(from, ofGroup.message());
            }
        } else {
            rafts.values().forEach(raft -> raft.receive(from, message));
        }
    }

    @Override
    public void receive(NodeId from, Message request, Reply reply) {
        switch (request) {
            case Run run -> guard.admit(from, run.sentAt(), () -> coordinator.run(run, reply));
            case Question question -> coordinator.tellProgress(question, reply);
            case GroupRequest toGroup -> handle(toGroup, reply);
            default -> {}
        }
    }

    private void handle(GroupRequest request, Reply reply) {
        GroupMember<GroupLeader> member = members.get(request.group());
        GroupLeader leader = member == null ? null : member.service();
        if (leader == null) {
            reply.with(new GroupAnswer.NotLeader());
        } else {
            leader.handle(request, reply);
        }
    }

    @Override
    public void describe(StatePanel panel) {
        members.forEach((group, member) -> {
            StatePanel ofGroup = members.size() == 1 ? panel : new GroupPanel(panel, group);
            member.raft().describe(ofGroup);
            GroupLeader leader = member.service();
            if (leader != null) {
                ofGroup.show("intents", leader.unsettled().size() + " transactions");
            }
        });
    }

    /** Shows the values of one group among several. */
    private record GroupPanel(StatePanel panel, int group) implements StatePanel {
        @Override
        public void show(String name, @Nullable Object value) {
            panel.show(name + " of group " + group, value);
        }

        @Override
        public void highlight(String name, @Nullable Object value) {
            panel.highlight(name + " of group " + group, value);
        }
    }

    /** A group, as the copy of its keys on this server shows it. */
    private record GroupCopy(String name, VersionStore store, List<Outcome> outcomes) implements ResourceManager {
        @Override
        public Map<TransactionId, Pending> pending() {
            Map<TransactionId, Pending> pending = new TreeMap<>();
            store.intentsByKey()
                    .forEach((key, intent) -> pending.computeIfAbsent(
                                    intent.transaction(), first -> new Pending(true, new LinkedHashMap<>()))
                            .writes()
                            .put(key, intent.value()));
            return pending;
        }

        @Override
        public @Nullable Object value(@Nullable Object key) {
            return store.read(key, Long.MAX_VALUE);
        }

        @Override
        public long timestamp(@Nullable Object key) {
            return store.latestVersion(key, Long.MAX_VALUE);
        }
    }

    @Override
    public List<ResourceManager> resourceManagers() {
        return Collections.unmodifiableList(resourceManagers);
    }

    @Override
    public Outcomes knownOutcomes() {
        return this;
    }

    @Override
    public List<Outcome> outcomes() {
        return knownOutcomes;
    }

    @Override
    public Map<Integer, RaftServer> rafts() {
        return Collections.unmodifiableMap(rafts);
    }

    @Override
    public GroupChanges changes() {
        return changes;
    }

    /** Returns the leaders of the groups that this server leads. */
    List<GroupLeader> leaders() {
        return members.values().stream()
                .map(GroupMember::service)
                .filter(Objects::nonNull)
                .toList();
    }
}
