package dev.orrery.algorithms.dynamo.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.dynamo.ring.Partitions;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.disk.Damage;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class JournalTest {
    private static final long COMPACT_AFTER = 200;

    /** Reports the size of its journal when it boots, and adds one record that changes nothing. */
    private record Writer(Host host, List<Long> sizes) implements Process {
        @Override
        public void start() {
            WriteAheadLog.open(host.disk(), "journal", (recovery, error) -> {
                sizes.add(Objects.requireNonNull(recovery).log().size());
                write();
            });
        }

        private void write() {
            Storage storage = new Storage(host.self(), new Partitions(1), view -> {
                throw new AssertionError("there are no views");
            });
            Journal journal = new Journal(host, storage, COMPACT_AFTER);
            journal.open(new Journal.Opened() {
                @Override
                public void ready(boolean empty) {
                    journal.add(new JournalRecord.Disk(1));
                    journal.whenDurable(() -> {});
                }

                @Override
                public void damaged(Damage damage) {
                    throw new AssertionError(damage);
                }
            });
        }

        @Override
        public void receive(NodeId from, Message message) {}
    }

    @Test
    void journalStaysShortIfItsServerRestartsAfterEachRecord() {
        Simulation simulation = new Simulation(new Seed(1), SimulationConfig.DEFAULT);
        List<Long> sizes = new ArrayList<>();
        NodeId server = simulation.add("n1", host -> new Writer(host, sizes));
        for (long second = 1; second <= 50; second++) {
            simulation.runUntil(second * 1_000_000_000);
            simulation.kill(server, CrashPolicy.LOSE_UNSYNCED);
            simulation.restart(server);
        }
        assertTrue(sizes.size() == 50 && sizes.stream().allMatch(size -> size <= COMPACT_AFTER), "seed 1: " + sizes);
    }
}
