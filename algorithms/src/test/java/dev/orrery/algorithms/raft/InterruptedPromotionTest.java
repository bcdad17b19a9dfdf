package dev.orrery.algorithms.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.explore.Bounds;
import dev.orrery.sim.explore.Exploration;
import dev.orrery.sim.explore.Model;
import dev.orrery.sim.explore.Search;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All orders of events after a promotion that only n1 has, and a later term whose entry only n2 and the learner n4 have. */
final class InterruptedPromotionTest {
    private static final List<NodeId> NODES = LoneServer.SERVERS.subList(0, 4);
    private static final List<NodeId> FOUNDERS = NODES.subList(0, 3);
    private static final NodeId LEARNER = NODES.get(3);
    private static final Configuration LEARNING =
            Configuration.initial(FOUNDERS).teaching(List.of(LEARNER));
    private static final int DEPTH = Integer.getInteger("depth", 10);

    /** A server that receives its log before any other event. */
    private record Prepared(Host host, RaftServer raft) implements Process {
        @Override
        public void start() {
            raft.start();
            prepare();
        }

        private void prepare() {
            if (!raft.isRunning()) {
                host.disk().write("wait", 0, new byte[1], error -> prepare());
                return;
            }
            PersistentState state = raft.persistent();
            raft.startTerm(2, null);
            state.append(Entry.noOp(1));
            state.append(new Entry(1, null, LEARNING));
            switch (host.self().name()) {
                case "n1" -> state.append(new Entry(1, null, LEARNING.promoting(LEARNER)));
                case "n2", "n4" -> state.append(Entry.noOp(2));
                default -> {}
            }
            state.demand();
        }

        @Override
        public void receive(NodeId from, Message message) {
            raft.receive(from, message);
        }
    }

    /** A property of the servers' latest states. */
    private record Holds(Predicate<Collection<RaftServer>> property, Map<NodeId, RaftServer> servers)
            implements Invariant {
        @Override
        public String name() {
            return "property";
        }

        @Override
        public @Nullable String afterEvent(NodeId node, Process process) {
            servers.put(node, ((Prepared) process).raft());
            return property.test(servers.values()) ? null : "violated";
        }
    }

    private static Exploration search(Predicate<Collection<RaftServer>> property) {
        RaftOptions options = new RaftOptionsBuilder()
                .withPreVote(false)
                .withLeaderChecks(false, false)
                .build();
        ProcessFactory server = host -> new Prepared(
                host,
                new RaftServer(host, FOUNDERS, options, new RaftRules(), new KeyValueStore(), EffectListener.NONE));
        Model model = new Model(
                NODES,
                NODES.size(),
                () -> Collections.nCopies(NODES.size(), server),
                List.of(() -> new Holds(property, new TreeMap<>())),
                List.of());
        return new Search(model, Bounds.DEFAULT.crashes(0).timers(1).depth(DEPTH), Search.Order.BREADTH_FIRST)
                .run(dev.orrery.sim.Progress.NONE);
    }

    @Test
    void learnerCanBeElected() {
        assertEquals(
                Exploration.Ending.VIOLATED,
                search(servers -> servers.stream()
                                .noneMatch(server -> server.isLeader()
                                        && server.self().equals(LEARNER)
                                        && servers.stream()
                                                .anyMatch(other ->
                                                        !other.isLeader() && LEARNER.equals(other.votedFor()))))
                        .ending());
    }

    @Test
    @Tag("long")
    void leadersAreUniqueAndHaveTheCommittedEntries() {
        Exploration found = search(servers -> servers.stream()
                .filter(RaftServer::isLeader)
                .allMatch(leader -> servers.stream().allMatch(other -> agree(leader, other))));
        assertEquals(Exploration.Ending.DEPTH, found.ending(), found::toString);
    }

    private static boolean agree(RaftServer leader, RaftServer other) {
        boolean isRival = !other.equals(leader) && other.isLeader() && other.currentTerm() == leader.currentTerm();
        long committed = other.commitIndex();
        return !isRival
                && (other.currentTerm() > leader.currentTerm()
                        || leader.log().matches(committed, other.log().term(committed)));
    }
}
