package dev.orrery.algorithms.lock.resource;

import dev.orrery.algorithms.lock.DistributedLock;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.resource.ResourceMessage.CellValues;
import dev.orrery.algorithms.lock.resource.ResourceMessage.CellsWritten;
import dev.orrery.algorithms.lock.resource.ResourceMessage.ReadCells;
import dev.orrery.algorithms.lock.resource.ResourceMessage.WriteCells;
import dev.orrery.algorithms.lock.resource.ResourceMessage.WriteCells.Change;
import dev.orrery.sim.check.BundledInvariant.Flaw;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.StatePanel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The resource that a lock protects: cells that are read at the beginning of a critical section and written at its end. A counter has
 * one cell, a bank several. Without fencing, all writes are accepted. With fencing, those with a smaller token than the greatest seen so
 * far are refused (Kleppmann 2016, Making the lock safe with fencing); for locks without tokens, the resource issues them itself.
 *
 * <p>The cells are volatile: a crash resets them, and writes based on earlier reads are refused.
 */
public final class Resource implements Process {
    private final Host host;
    private final boolean fencing;
    private final LockRules rules;
    private final long life;
    private final Set<Long> written = new TreeSet<>();
    private long[] cells = {};
    /** By section, the issued tokens; requests may be duplicated by the network. */
    private final Map<Long, Long> tickets = new TreeMap<>();

    /** By section, the order in which they read the cells. */
    private final Map<Long, Integer> readers = new TreeMap<>();

    /** By cell, its latest write. */
    private final Map<Integer, LatestWrite> latest = new TreeMap<>();

    private long highest;
    private long writes;
    private long refused;
    private @Nullable Flaw lostUpdate;

    /** A write of one cell. */
    private record LatestWrite(NodeId writer, long section, long fence, long value) {}

    /**
     * Creates a resource.
     *
     * @param fencing whether fencing tokens are compared
     */
    public Resource(Host host, boolean fencing, LockRules rules) {
        this.host = host;
        this.fencing = fencing;
        this.rules = rules;
        life = host.random().next();
    }

    @Override
    public void start() {
        host.role("resource");
    }

    @Override
    public void receive(NodeId from, Message message) {}

    @Override
    public void receive(NodeId from, Message request, Reply reply) {
        if (!(request instanceof ResourceMessage known)) {
            return;
        }
        switch (known) {
            case ReadCells read -> reply.with(read(read));
            case WriteCells write -> reply.with(new CellsWritten(write(from, write)));
            case CellValues _, CellsWritten _ -> {}
        }
    }

    @Override
    public void describe(StatePanel panel) {
        panel.show("cells", Arrays.stream(cells).boxed().toList());
        panel.show("highestFence", fencing ? highest : null);
        if (lostUpdate != null) {
            panel.highlight("lostUpdate", lostUpdate);
        }
    }

    private CellValues read(ReadCells read) {
        cells = Arrays.copyOf(cells, Math.max(cells.length, read.cells()));
        readers.putIfAbsent(read.section(), readers.size());
        List<Long> values = Arrays.stream(cells).boxed().toList();
        if (!fencing) {
            return new CellValues(true, life, values, read.fence());
        }
        long fence = read.fence() == DistributedLock.NO_FENCE
                ? tickets.computeIfAbsent(read.section(), section -> tickets.size() + 1L)
                : read.fence();
        boolean accepted = rules.acceptsFence(fence, highest);
        highest = Math.max(highest, fence);
        return new CellValues(accepted, life, values, fence);
    }

    private boolean write(NodeId from, WriteCells write) {
        if (written.contains(write.section())) {
            return true;
        }
        boolean cellsExist =
                write.changes().stream().allMatch(change -> change.cell() >= 0 && change.cell() < cells.length);
        if (!cellsExist || write.life() != life || (fencing && !rules.acceptsFence(write.fence(), highest))) {
            refused++;
            host.note("write-refused", "fence", write.fence());
            return false;
        }
        written.add(write.section());
        highest = Math.max(highest, fencing ? write.fence() : 0);
        write.changes()
                .forEach(change ->
                        change(change, new LatestWrite(from, write.section(), write.fence(), change.value())));
        writes++;
        host.state("total", Arrays.stream(cells).sum());
        return true;
    }

    private void change(Change change, LatestWrite write) {
        long value = cells[change.cell()];
        LatestWrite unseen = latest.put(change.cell(), write);
        if (change.basedOn() != value && lostUpdate == null && unseen != null) {
            lostUpdate = lostUpdate(change.basedOn(), unseen, write);
            host.note("lost-update", "fence", write.fence());
        }
        cells[change.cell()] = change.value();
    }

    /** Describes a lost update. The late write is that of the section with the older lock. */
    private Flaw lostUpdate(long basedOn, LatestWrite first, LatestWrite second) {
        boolean isFirstLate = first.fence() == second.fence()
                ? readers.getOrDefault(first.section(), 0) < readers.getOrDefault(second.section(), 0)
                : first.fence() < second.fence();
        return isFirstLate
                ? new Flaw(
                        "late-write-overwritten",
                        first.writer() + " wrote too late: " + first.value() + fence(first) + ", after "
                                + second.writer()
                                + " had read " + basedOn + fence(second) + "; " + second.writer() + " then wrote "
                                + second.value() + " over it")
                : new Flaw(
                        "late-write-overwrites",
                        second.writer() + " wrote too late: it had read " + basedOn + " and wrote " + second.value()
                                + fence(second) + ", but " + first.writer() + " had meanwhile written " + first.value()
                                + fence(first));
    }

    private static String fence(LatestWrite write) {
        return write.fence() == DistributedLock.NO_FENCE ? "" : " under fence " + write.fence();
    }

    /** The number of accepted writes. */
    public long writes() {
        return writes;
    }

    /** The number of refused writes. */
    public long refused() {
        return refused;
    }

    /** Describes the first lost update, or null. */
    public @Nullable Flaw lostUpdate() {
        return lostUpdate;
    }
}
