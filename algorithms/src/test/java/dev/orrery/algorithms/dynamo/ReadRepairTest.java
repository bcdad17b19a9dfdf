package dev.orrery.algorithms.dynamo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.dynamo.kv.DynamoKv;
import dev.orrery.algorithms.dynamo.ring.Administrator;
import dev.orrery.algorithms.dynamo.ring.PartitionTable;
import dev.orrery.algorithms.dynamo.ring.Partitions;
import dev.orrery.algorithms.dynamo.ring.View;
import dev.orrery.algorithms.dynamo.store.Journal;
import dev.orrery.algorithms.dynamo.store.JournalRecord;
import dev.orrery.algorithms.dynamo.store.KeyedObject;
import dev.orrery.algorithms.dynamo.version.Dot;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.dynamo.version.VersionVector;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.Damage;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ReadRepairTest {
    private final Simulation simulation = new Simulation(new Seed(1), SimulationConfig.DEFAULT);
    private final List<Host> hosts = new ArrayList<>();

    @Test
    void coordinatorThatBecomesAnOwnerCountsOnlyWithTheRepairedValue() {
        DynamoKv system = new DynamoKv();
        Cluster cluster = system.cluster(
                List.of(new NodeId(0, "n1")),
                Options.initial(system.options())
                        .with("write-quorum", "1")
                        .with("partitions", "1")
                        .with("durable", "false")
                        .with("conflicts", "server-clock"));
        NodeId owner = simulation.add("n1", cluster::server);
        NodeId coordinator = simulation.add("n2", Idle::new);
        simulation.runUntil(Duration.ofMillis(10));
        DynamoOptions options = ((DynamoServer) Objects.requireNonNull(simulation.process(owner))).options();
        Replica replica = new Replica(hosts.get(0), options, new DynamoRules(), ReadRepairTest::table);
        Dot dot = new Dot(owner, 1, 1);
        Siblings latest = new Siblings(VersionVector.NOTHING.with(dot), List.of(new Siblings.Version(dot, 1, 7L)));
        List<Siblings> storedAtResponse = new ArrayList<>();
        Round repair = new WriteRound(
                replica,
                new Membership(replica, new Administrator(List.of(replica.self()), 1), () -> {}, () -> true),
                new KeyedObject("k", latest),
                response -> storedAtResponse.add(replica.known("k")));
        replica.journal.open(new Journal.Opened() {
            @Override
            public void ready(boolean empty) {
                replica.journal.add(new JournalRecord.Disk(1));
                replica.journal.add(soleOwner(1, owner));
                repair.begin();
                replica.journal.add(soleOwner(2, coordinator));
                replica.journal.add(new JournalRecord.Fetched(0, 2));
                repair.viewChanged();
            }

            @Override
            public void damaged(Damage damage) {
                throw new AssertionError(damage);
            }
        });
        simulation.runUntil(Duration.ofMillis(50));
        assertEquals(List.of(latest), storedAtResponse, "seed 1");
    }

    private static JournalRecord soleOwner(long epoch, NodeId node) {
        return new JournalRecord.Adopted(new View(epoch, List.of(new View.Member(node, 1))));
    }

    private static PartitionTable table(View view) {
        return new PartitionTable(
                view,
                new Partitions(1),
                1,
                node -> new Member(node.name(), 1, ""),
                members -> new DynamoRules().walk(members, 1));
    }

    private final class Idle implements Process {
        Idle(Host host) {
            hosts.add(host);
        }

        @Override
        public void start() {}

        @Override
        public void receive(NodeId from, Message message) {}
    }
}
