package dev.orrery.scenarios.witness;

import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Mix;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads its clock and its disk repeatedly, and derives the time of the next read from the results. Therefore any change
 * in the behavior of clock or disk changes the digest of the run.
 */
final class Witness implements Process {
    private static final String FILE = "raft-log";
    private static final long MIN_INTERVAL_NANOS = 10_000_000;
    private static final int INTERVAL_RANGE_NANOS = 5_000_000;
    private static final int MAX_BYTES = 1 << 20;

    private final Host host;
    private long seen;

    Witness(Host host) {
        this.host = host;
    }

    /** The notice of an operator command. */
    private record Told(String command) implements Message {}

    @Override
    public void start() {
        host.role(host.self().index() == 0 ? "leader" : "follower");
        look();
    }

    private void look() {
        byte[] record = ByteBuffer.allocate(Long.BYTES).putLong(seen).array();
        host.disk().append(FILE, record, this::failed);
        host.disk().sync(FILE, this::failed);
        host.disk().read(FILE, 0, MAX_BYTES, (bytes, error) -> {
            failed(error);
            for (byte one : bytes) {
                seen = Mix.combine(seen, one);
            }
            seen = Mix.combine(seen, host.clock().wall());
            host.after("look", MIN_INTERVAL_NANOS + Math.floorMod(seen, INTERVAL_RANGE_NANOS), this::look);
        });
    }

    private void failed(@Nullable DiskError error) {
        seen = Mix.combine(seen, error == null ? 0 : 1 + Mix.hash(error.name()));
    }

    @Override
    public void receive(NodeId from, Message message) {
        host.note("told");
    }

    @Override
    public boolean operate(String command, NodeId subject) {
        host.send(subject, new Told(command));
        return true;
    }
}
