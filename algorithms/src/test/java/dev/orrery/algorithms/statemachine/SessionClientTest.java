package dev.orrery.algorithms.statemachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.network.Block;
import dev.orrery.sim.network.Imposed;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A client of three servers whose answers the test sets. A message takes 1 ms. */
final class SessionClientTest {
    private static final long MS = 1_000_000;
    private static final long RETRY = 100 * MS;
    private static final List<NodeId> SERVERS = List.of(new NodeId(0, "n1"), new NodeId(1, "n2"), new NodeId(2, "n3"));

    private final Simulation simulation = new Simulation(new Seed(3), SimulationConfig.DEFAULT);
    /** The requests in order: the server and the operation. */
    private final List<NodeId> receivers = new ArrayList<>();

    private final List<Command> commands = new ArrayList<>();
    /** The members that the client knows. */
    private List<NodeId> directory = SERVERS;

    private long operationTimeout = 1_000 * MS;

    /** The results of the operations, with their times. */
    private final List<String> ends = new ArrayList<>();

    private final class Server implements Process {
        private final Host host;
        private final Function<NodeId, @Nullable ClientReply> behaviour;

        Server(Host host, Function<NodeId, @Nullable ClientReply> behaviour) {
            this.host = host;
            this.behaviour = behaviour;
        }

        @Override
        public void start() {}

        @Override
        public void receive(NodeId from, Message message) {
            receivers.add(host.self());
            Command command = ((ClientRequest) message).command();
            commands.add(command);
            ClientReply reply = behaviour.apply(host.self());
            if (reply != null) {
                host.send(
                        from,
                        new ClientReply(
                                command.sequenceNum(),
                                reply.status(),
                                reply.response(),
                                reply.leaderHint(),
                                reply.members()));
            }
        }
    }

    private final class SequentialProcess implements Process {
        private final SessionClient client;
        private final List<Invocation> invocations;
        private int next;

        SequentialProcess(Host host, List<Invocation> invocations) {
            this.client = new SessionClient(host, Driver.none(host), () -> directory, RETRY, KeyValueStore::isRead);
            this.invocations = invocations;
        }

        @Override
        public void start() {
            invokeNext();
        }

        private void invokeNext() {
            if (next == invocations.size()) {
                return;
            }
            client.invoke(invocations.get(next++), operationTimeout, new Completion() {
                @Override
                public void ok(@Nullable Object answer) {
                    end("ok " + answer);
                }

                @Override
                public void fail(String why) {
                    end("fail: " + why);
                }

                @Override
                public void info(String why) {
                    end("info: " + why);
                }
            });
        }

        private void end(String how) {
            ends.add(how + " at " + simulation.now() / MS + "ms");
            invokeNext();
        }

        @Override
        public void receive(NodeId from, Message message) {
            client.receive(from, message);
        }

        @Override
        public void refused(NodeId to, Message message) {
            client.refused(to, message);
        }
    }

    private NodeId run(Function<NodeId, @Nullable ClientReply> behaviour, Invocation... invocations) {
        for (NodeId server : SERVERS) {
            simulation.add(server.name(), host -> new Server(host, behaviour));
        }
        NodeId client = simulation.add("c1", host -> new SequentialProcess(host, List.of(invocations)));
        simulation.runUntil(5_000 * MS);
        return client;
    }

    private static Invocation write(long value) {
        return new Invocation("write", 1L, value);
    }

    private static final Invocation READ = new Invocation("read", 1L, null);

    @Test
    void answerCompletesTheOperation() {
        run(server -> ClientReply.ok(0, 5L), READ);
        assertEquals(List.of("ok 5 at 2ms"), ends);
    }

    @Test
    void lastAnsweringServerIsTriedFirst() {
        NodeId leader = SERVERS.get(2);
        run(
                server -> server.equals(leader) ? ClientReply.ok(0, null) : ClientReply.notLeader(0, leader),
                write(1),
                write(2));
        assertEquals(List.of(leader, leader), receivers.subList(receivers.size() - 2, receivers.size()));
        assertEquals(receivers.size() - 1, receivers.indexOf(leader) + 1);
    }

    @Test
    void hintToTheLeaderIsFollowedAtOnce() {
        NodeId leader = SERVERS.get(2);
        run(server -> server.equals(leader) ? ClientReply.ok(0, null) : ClientReply.notLeader(0, leader), write(1));
        assertEquals(List.of("ok null at " + 2 * receivers.size() + "ms"), ends);
    }

    @Test
    void hintToAnUnknownServerIsFollowed() {
        NodeId newcomer = SERVERS.get(2);
        directory = SERVERS.subList(0, 2);
        run(server -> server.equals(newcomer) ? ClientReply.ok(0, null) : ClientReply.notLeader(0, newcomer), write(1));
        assertEquals(List.of("ok null at 4ms"), ends);
    }

    @Test
    void serversKnownOnlyFromTheDirectoryAreTriedAfterTheMembers() {
        NodeId member = SERVERS.get(0);
        Members members = new Members(1, List.of(member));
        run(server -> ClientReply.notLeader(0, null).withMembers(members), write(1));
        List<NodeId> once = receivers.subList(receivers.indexOf(member), receivers.size());
        for (int i = 0; i < once.size(); i++) {
            assertEquals(i % 2 == 0, once.get(i).equals(member), () -> "sent to " + receivers);
        }
        assertTrue(once.containsAll(SERVERS));
    }

    @Test
    void serverThatTimedOutIsRetriedAfterAllOthers() {
        run(server -> null, READ, READ);
        assertEquals(20, receivers.size());
        for (int i = 0; i + SERVERS.size() <= receivers.size(); i++) {
            List<NodeId> round = receivers.subList(i, i + SERVERS.size());
            assertTrue(round.containsAll(SERVERS), () -> "sent to " + receivers);
        }
    }

    @Test
    void operationsShorterThanTheRetryTimeTryAllServersToo() {
        operationTimeout = RETRY / 2;
        run(server -> null, READ, READ, READ);
        assertTrue(receivers.containsAll(SERVERS), () -> "sent to " + receivers);
    }

    @Test
    void staleHintToAServerThatTimedOutIsIgnored() {
        NodeId oldLeader = SERVERS.get(0);
        NodeId newLeader = SERVERS.get(2);
        run(
                server -> server.equals(oldLeader)
                        ? null
                        : server.equals(newLeader) && receivers.contains(oldLeader)
                                ? ClientReply.ok(0, null)
                                : ClientReply.notLeader(0, oldLeader),
                write(1));
        assertEquals(1, ends.size());
        long endedAt = Long.parseLong(ends.get(0).replaceAll("[^0-9]", ""));
        assertTrue(endedAt < 2 * RETRY / MS, () -> "ended " + ends + ", sent to " + receivers);
    }

    @Test
    void hintToAServerThatTimedOutIsFollowedIfNoOtherLeads() {
        NodeId leader = SERVERS.get(0);
        run(
                server -> !server.equals(leader)
                        ? ClientReply.notLeader(0, leader)
                        : Collections.frequency(receivers, leader) == 1 ? null : ClientReply.ok(0, null),
                write(1));
        assertEquals(1, ends.size());
        assertTrue(ends.get(0).startsWith("ok"), () -> "ended " + ends);
        assertEquals(2, Collections.frequency(receivers, leader), () -> "sent to " + receivers);
    }

    @Test
    void everyAttemptSendsTheSameCommand() {
        run(server -> null, write(1), write(2));
        assertEquals(1, commands.subList(0, 10).stream().distinct().count());
        assertEquals(commands.get(0).sequenceNum() + 1, commands.get(10).sequenceNum());
        assertEquals(commands.get(0).clientId(), commands.get(10).clientId());
    }

    @Test
    void unansweredWriteHasAnUnknownResult() {
        run(server -> null, write(1), new Invocation("delete", 1L, null));
        assertEquals(
                List.of("info: no server answered in time at 1000ms", "info: no server answered in time at 2000ms"),
                ends);
    }

    @Test
    void unansweredReadFails() {
        run(server -> null, READ);
        assertEquals(List.of("fail: no server answered in time at 1000ms"), ends);
    }

    @Test
    void operationRefusedByAllLinksFails() {
        simulation.impose(new LinkCondition.Cut(Block.REJECT), (from, to) -> true, "reject");
        run(server -> ClientReply.ok(0, null), write(1));
        assertEquals(List.of("fail: every attempt to send it was refused at 1000ms"), ends);
        assertEquals(List.of(), receivers);
    }

    @Test
    void operationAcceptedByOneLinkHasAnUnknownResult() {
        Imposed rejecting = simulation.impose(new LinkCondition.Cut(Block.REJECT), (from, to) -> true, "reject");
        simulation.at(500 * MS, () -> simulation.lift(rejecting));
        run(server -> null, write(1));
        assertEquals(List.of("info: no server answered in time at 1000ms"), ends);
    }

    @Test
    void circularHintsAreNotFollowedForever() {
        run(server -> ClientReply.notLeader(0, SERVERS.get((server.index() + 1) % 3)), write(1));
        assertTrue(receivers.size() < 250, "sent " + receivers.size() + " times");
        assertEquals(List.of("info: no server answered in time at 1000ms"), ends);
    }

    @Test
    void restartedClientHasANewSession() {
        NodeId client = run(server -> ClientReply.ok(0, null), write(1));
        simulation.kill(client, CrashPolicy.KEEP);
        simulation.restart(client);
        simulation.runUntil(6_000 * MS);
        assertNotEquals(commands.get(0).clientId(), commands.get(1).clientId());
    }
}
