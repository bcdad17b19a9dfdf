package dev.orrery.algorithms.paxos.multi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.PaxosRules;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accept;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accepted;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Canvass;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.CanvassReply;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.CatchUp;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Decided;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.NoOp;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Preempted;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Prepare;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Promise;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.SnapshotPart;
import dev.orrery.algorithms.paxos.multi.MultiPaxosServer.Installation;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.algorithms.statemachine.Sessions;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests of one server, n1 of three. The test plays its peers and its client. A message and a sync take 1 ms, and a message
 * holds one instance.
 */
final class MultiPaxosServerTest {
    private static final long MS = 1_000_000;
    private static final NodeId N1 = new NodeId(0, "n1");
    private static final NodeId N2 = new NodeId(1, "n2");
    private static final NodeId N3 = new NodeId(2, "n3");
    private static final NodeId CLIENT = new NodeId(3, "c1");
    private static final MultiPaxosOptions OPTIONS = new MultiPaxosOptions(
            new DurationRange(300 * MS, 300 * MS), 50 * MS, 1, 256, false, true, SnapshotOptions.NONE);

    private static final Ballot OWN = new Ballot(1, N1);
    private static final Ballot LATER = new Ballot(2, N3);
    private static final Command ASKED = new Command(7, 1, "write", 1L, 1L);
    private static final Command OTHER = new Command(8, 1, "write", 1L, 2L);

    private final Simulation simulation = new Simulation(new Seed(1), SimulationConfig.DEFAULT);
    private final Map<NodeId, Host> puppets = new TreeMap<>();
    private final Map<NodeId, List<Message>> received = new TreeMap<>();

    private record Puppet(List<Message> received) implements Process {
        @Override
        public void start() {}

        @Override
        public void receive(NodeId from, Message message) {
            received.add(message);
        }
    }

    private static final class NewDisk implements Installation {
        private boolean done;

        @Override
        public boolean isDone() {
            return done;
        }

        @Override
        public void done() {
            done = true;
        }
    }

    MultiPaxosServerTest() {
        Installation installation = new NewDisk();
        simulation.add("n1", host -> server(host, installation));
        for (NodeId puppet : List.of(N2, N3, CLIENT)) {
            simulation.add(puppet.name(), host -> {
                puppets.put(puppet, host);
                received.put(puppet, new ArrayList<>());
                return new Puppet(received.get(puppet));
            });
        }
    }

    private static MultiPaxosServer server(Host host, Installation installation) {
        return new MultiPaxosServer(
                host,
                List.of(N1, N2, N3),
                OPTIONS,
                Quorums.majorities(3),
                new PaxosRules(),
                new KeyValueStore(),
                EffectListener.NONE,
                installation);
    }

    private void pass(long nanos) {
        simulation.runUntil(simulation.now() + nanos);
    }

    private Host host(NodeId puppet) {
        return Objects.requireNonNull(puppets.get(puppet));
    }

    /** Delivers a message to the server, and its answers to the senders. */
    private void says(NodeId who, Message message) {
        host(who).send(N1, message);
        pass(5 * MS);
    }

    /** Returns the messages of one kind that a node has received since the last call. */
    private <M extends Message> List<M> sentTo(NodeId whom, Class<M> kind) {
        List<Message> heard = Objects.requireNonNull(received.get(whom));
        List<M> found = heard.stream().filter(kind::isInstance).map(kind::cast).toList();
        heard.clear();
        return found;
    }

    private static Decided decided(long instance, Ballot ballot, Object value, long chosenThrough) {
        return new Decided(instance, List.of(new Proposal(ballot, value)), chosenThrough);
    }

    /** Makes the server lead under its first ballot. It has learned one of two instances, and has requested the other. */
    private void leadsBehindTheOthers() {
        pass(310 * MS);
        says(N2, new Promise(OWN, 1, List.of()));
        says(N2, decided(1, new Ballot(1, N3), NoOp.NO_OP, 2));
        assertEquals("leader", simulation.role(N1));
    }

    @Test
    void leaderDoesNotAnswerClientsForCommandsChosenByOthers() {
        leadsBehindTheOthers();
        says(CLIENT, new ClientRequest(ASKED));
        says(N2, decided(2, LATER, OTHER, 2));
        says(N2, new Preempted(OWN, LATER));
        assertEquals(List.of(ClientReply.notLeader(1, null)), sentTo(CLIENT, ClientReply.class));
    }

    @Test
    void deposedLeaderLearnsMissingInstancesAsAFollower() {
        leadsBehindTheOthers();
        says(N2, decided(2, LATER, OTHER, 2));
        says(N3, new Accept(LATER, 3, List.of(), 2));
        pass(50 * MS);
        assertEquals(new CatchUp(2, 0, 0), sentTo(N3, CatchUp.class).get(0));
    }

    @Test
    void duplicateAnswerCausesOneFurtherRequest() {
        says(N2, new Accept(LATER, 10, List.of(), 9));
        assertEquals(List.of(new CatchUp(1, 0, 0)), sentTo(N2, CatchUp.class));
        Decided answer = decided(1, LATER, NoOp.NO_OP, 9);
        host(N2).send(N1, answer);
        says(N2, answer);
        assertEquals(List.of(new CatchUp(2, 0, 0)), sentTo(N2, CatchUp.class));
    }

    @Test
    void candidateThatReceivesASnapshotRequestsTheRestAtOnce() {
        byte[] state = new Sessions(new KeyValueStore(), EffectListener.NONE).snapshot();
        pass(310 * MS);
        says(N2, new Promise(OWN, 5, List.of()));
        sentTo(N2, CatchUp.class);
        says(N2, SnapshotPart.of(Snapshot.of(3, state), 0, 1_000, 5));
        pass(5 * MS);
        assertEquals(List.of(new CatchUp(4, 0, 0)), sentTo(N2, CatchUp.class));
    }

    @Test
    void acceptorConfirmsOnlyWhatItHasAccepted() {
        long last = 10_000;
        says(N2, new Accept(LATER, last, List.of(ASKED, OTHER), 0));
        assertEquals(List.of(new Accepted(LATER, last, 1)), sentTo(N2, Accepted.class));
    }

    @Test
    void serverWithAFailingDiskGrantsNoPreVote() {
        pass(5 * MS);
        simulation.diskFaults(N1).syncErrors(Probability.ALWAYS);
        says(N2, new Prepare(new Ballot(1, N2), 1));
        says(N3, new Canvass(2));
        assertEquals(List.of(new CanvassReply(2, 1, false)), sentTo(N3, CanvassReply.class));
    }

    @Test
    void serverOutsideTheClusterStartsNoElection() {
        simulation.add("n4", host -> server(host, new NewDisk()));
        pass(1_000 * MS);
        assertEquals("follower", simulation.role(new NodeId(4, "n4")));
    }
}
