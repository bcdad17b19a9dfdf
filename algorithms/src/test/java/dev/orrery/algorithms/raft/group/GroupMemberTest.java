package dev.orrery.algorithms.raft.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.raft.RaftOptionsBuilder;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.group.GroupMember.OwnCommands;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class GroupMemberTest {
    private static final long SECOND = 1_000_000_000;
    private static final List<NodeId> SERVERS = List.of(new NodeId(0, "n1"), new NodeId(1, "n2"), new NodeId(2, "n3"));

    private final Simulation simulation = new Simulation(new Seed(1), SimulationConfig.DEFAULT);
    private final List<GroupMember<Writer>> members = new ArrayList<>();
    private final List<Host> hosts = new ArrayList<>();

    GroupMemberTest() {
        for (NodeId server : SERVERS) {
            simulation.add(server.name(), host -> {
                GroupMember<Writer> member = new GroupMember<>(
                        host,
                        SERVERS,
                        RaftOptionsBuilder.DEFAULT,
                        new RaftRules(),
                        new KeyValueStore(),
                        EffectListener.NONE,
                        Writer::new);
                members.add(member);
                hosts.add(host);
                return member.raft();
            });
        }
        simulation.runUntil(SECOND);
    }

    /** A service that writes the numbers from 1 on, and records which were applied. */
    private static final class Writer implements GroupMember.Service {
        private final OwnCommands commands;
        private final List<Long> applied = new ArrayList<>();
        private long last;
        private boolean isOver;

        Writer(OwnCommands commands) {
            this.commands = commands;
        }

        void write() {
            long number = ++last;
            commands.propose("write", 1L, number, answer -> applied.add(number));
        }

        @Override
        public void begin() {
            write();
        }

        @Override
        public void end() {
            isOver = true;
        }
    }

    private GroupMember<Writer> leader() {
        return members.stream()
                .filter(member -> member.service() != null)
                .findFirst()
                .orElseThrow();
    }

    private static Writer writer(GroupMember<Writer> leader) {
        return Objects.requireNonNull(leader.service());
    }

    private NodeId next(GroupMember<Writer> leader) {
        return SERVERS.get((members.indexOf(leader) + 1) % SERVERS.size());
    }

    @Test
    void commandsThatATransferOfLeadershipRefusesAreAppliedLaterInOrder() {
        GroupMember<Writer> leader = leader();
        Writer writer = writer(leader);
        NodeId target = next(leader);
        simulation.kill(target, CrashPolicy.LOSE_UNSYNCED);
        simulation.at(2 * SECOND, () -> {
            writer.write();
            assertTrue(leader.raft().operate("transfer-leadership", target));
            writer.write();
            writer.write();
        });
        simulation.at(2 * SECOND + SECOND / 10, writer::write);
        simulation.runUntil(2 * SECOND + SECOND / 10);
        assertEquals(List.of(1L, 2L), writer.applied, "applied during the transfer");

        simulation.runUntil(4 * SECOND);
        assertEquals(LongStream.rangeClosed(1, 5).boxed().toList(), writer.applied);
    }

    @Test
    void serviceEndsWithItsTermAndTheNextLeaderHasItsOwn() {
        GroupMember<Writer> former = leader();
        Writer writer = writer(former);
        simulation.at(2 * SECOND, () -> former.raft().operate("transfer-leadership", next(former)));
        simulation.runUntil(4 * SECOND);

        assertTrue(writer.isOver);
        assertNull(former.service());
        assertFalse(writer(leader()).isOver);
    }

    @Test
    void commandDoesNotOvertakeARejectedCommandWhenAPausedLeaderAbortsATransfer() {
        GroupMember<Writer> leader = leader();
        Writer writer = writer(leader);
        int index = members.indexOf(leader);
        assertTrue(simulation.operate(SERVERS.get(index), "transfer-leadership", next(leader)));
        simulation.kill(next(leader), CrashPolicy.LOSE_UNSYNCED);
        // The heartbeat that aborts the transfer is due between the two commands.
        hosts.get(index).after("write", 1, writer::write);
        hosts.get(index).after("write", SECOND / 2, writer::write);
        simulation.pause(SERVERS.get(index));
        simulation.runUntil(2 * SECOND);
        simulation.resume(SERVERS.get(index));
        simulation.runUntil(3 * SECOND);

        assertEquals(List.of(1L, 2L, 3L), writer.applied);
    }

    @Test
    void serviceOfAnEarlierTermCannotPropose() {
        GroupMember<Writer> leader = leader();
        Writer ended = writer(leader);
        NodeId self = SERVERS.get(members.indexOf(leader));
        simulation.operate(self, "transfer-leadership", next(leader));
        simulation.runUntil(2 * SECOND);
        simulation.operate(next(leader), "transfer-leadership", self);
        simulation.runUntil(3 * SECOND);
        long last = leader.raft().log().lastIndex();
        ended.write();

        assertEquals(last, leader.raft().log().lastIndex());
    }
}
