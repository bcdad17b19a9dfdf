package dev.orrery.real;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.BitSet;
import java.util.function.Consumer;

/** The service node that reads the IDs for a {@link WriteAudit}. It reads repeatedly, because a node does not know when the run ends. */
record Auditor(Host host, WriteAudit audit, StoredIds ids) implements Process {
    static final String NAME = "write-audit";

    /** The time for one request, which allows a new connection between continents. */
    static final long TIMEOUT_NANOS = 750_000_000;

    private static final long PAUSE_NANOS = 500_000_000;

    /** A product's way to read the IDs of the writes that its cluster has. */
    interface StoredIds {
        Sockets<?> sockets();

        /** Reads the IDs, and calls back once in a later event. */
        void read(Consumer<Result<BitSet>> done);
    }

    @Override
    public void start() {
        host.after("audit", PAUSE_NANOS, () -> {
            Consumer<BitSet> comparison = audit.startComparison();
            ids.read(result -> {
                if (result.value() != null) {
                    comparison.accept(result.value());
                }
                start();
            });
        });
    }

    @Override
    public void receive(NodeId from, Message message) {
        ids.sockets().receive(from, message);
    }

    @Override
    public void refused(NodeId to, Message message) {
        ids.sockets().refused(to, message);
    }
}
