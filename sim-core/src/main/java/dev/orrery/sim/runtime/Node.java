package dev.orrery.sim.runtime;

import dev.orrery.sim.cpu.CpuUsage;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.disk.SimulatedDisk;
import dev.orrery.sim.metrics.NodeActivity;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The state of a node that survives restarts. Rarely used parts are created on first use. */
public final class Node {
    static final long NEVER = Long.MAX_VALUE;

    final int index;
    final NodeId id;
    /** Creates the process of each incarnation. */
    final Function<Host, Process> factory;

    final DriftingClock clock;
    private final HostServices services;
    /** The seed of present random choices. */
    private Seed seed;

    /** The running incarnation; null while the node is down. */
    @Nullable
    Incarnation incarnation;

    /** The incarnation that receives messages after the end of a process, while its machine goes on; null if there is none. */
    @Nullable
    Incarnation remains;

    /** Events queued for the node; null if it has no CPU, and was never paused or slow. */
    @Nullable
    Backlog backlog;

    /** The listeners for crash points; null if there are none. */
    private @Nullable List<CrashPoints> listeners;

    private @Nullable SimulatedDisk disk;
    private @Nullable RandomStream random;
    /** A hash of all lines that its processes have printed; 0 if there are none. */
    long output;

    /** The number of events and boots since {@link #countedFrom}, a virtual time in nanoseconds. See {@link EventLimits}. */
    int counted;

    long countedFrom;

    boolean removed;

    /** Whether its machine runs without a process, and refuses connections. */
    boolean refuses;
    /** Whether its process is shutting down, and takes time for it. */
    boolean isStopping;
    /** Whether it boots again as soon as it has shut down. */
    boolean restartsAfterStop;

    /** The virtual time in nanoseconds at which a supervisor boots the node after an exit of its process; {@link #NEVER} if none does. */
    long restartAt = NEVER;

    /** Whether its process has exited, and asked not to be restarted. */
    boolean hasFinished;

    Node(HostServices services, Seed seed, NodeId id, Function<Host, Process> factory, DriftingClock clock) {
        this.index = id.index();
        this.id = id;
        this.factory = factory;
        this.clock = clock;
        this.services = services;
        this.seed = seed;
    }

    /** Returns the disk, which survives restarts. */
    public SimulatedDisk disk() {
        if (disk == null) {
            disk = new SimulatedDisk(services.disk(), seed.key("disk " + id), new NodeDiskPort(services, this));
        }
        return disk;
    }

    /** Returns what the node has done so far. */
    public NodeActivity activity() {
        return new NodeActivity(
                backlog == null ? 0 : backlog.delayed,
                disk == null ? 0 : disk.delayedOperations(),
                clock.uses,
                clock.wallReads);
    }

    /** Crashes the disk, if it was ever used. */
    void crashDisk(CrashPolicy policy) {
        if (disk != null) {
            disk.crash(policy);
        }
    }

    /** Shuts the disk down cleanly, if it was ever used. */
    void stopDisk() {
        if (disk != null) {
            disk.stop();
        }
    }

    /** Returns the number of changes on the disk that a crash could lose now. */
    public int unsynced() {
        return disk == null ? 0 : disk.unsynced();
    }

    RandomStream random() {
        if (random == null) {
            random = new RandomStream(seed.key("node " + id));
        }
        return random;
    }

    /** Takes all later random choices of the node and its disk from another seed. */
    public void reseed(Seed other) {
        seed = other;
        if (random != null) {
            random.seek(seed.key("node " + id));
        }
        if (disk != null) {
            disk.reseed(seed.key("disk " + id));
        }
        if (backlog != null && backlog.cpu != null) {
            backlog.cpu.times().reseed(cpuKey());
        }
    }

    long cpuKey() {
        return seed.key("cpu " + id);
    }

    /** Returns the queue for the node's CPU; null if it has none. */
    @Nullable
    CpuQueue cpu() {
        return backlog == null ? null : backlog.cpu;
    }

    /** Returns whether messages take time on the node. */
    public boolean hasCpu() {
        return cpu() != null;
    }

    /** Returns the use of the node's CPU until now; null if it has none. */
    public @Nullable CpuUsage cpuUsage(long now) {
        CpuQueue cpu = cpu();
        if (cpu == null) {
            return null;
        }
        cpu.usage().advance(now);
        return cpu.usage();
    }

    /** Returns the configured operations and kinds of messages that have never arrived. */
    public Set<String> unseenKinds() {
        CpuQueue cpu = cpu();
        return cpu == null ? Collections.emptySet() : cpu.times().unseen();
    }

    /** Returns a number for the digest: of the draws from the node's random stream so far, and of the lines that its processes have printed. */
    long fingerprint() {
        return (random == null ? 0 : random.draws()) + output;
    }

    /** Returns the receiver of events; null if they are lost. */
    @Nullable
    Incarnation receiver() {
        return incarnation == null ? remains : incarnation;
    }

    /** Returns the present process; null while the node is down. */
    public @Nullable Process process() {
        return incarnation == null ? null : incarnation.process;
    }

    /** Returns the role that the node has reported; empty if it has reported none since its boot, or is down. */
    public String role() {
        return incarnation == null ? "" : incarnation.role();
    }

    /** Returns whether the node was removed permanently. */
    public boolean isRemoved() {
        return removed;
    }

    /** Returns whether the node is paused. */
    public boolean isPaused() {
        return backlog != null && backlog.isPaused();
    }

    /** Makes a slow node busy, after one of its handlers has run. */
    void handled() {
        if (backlog != null) {
            backlog.handled();
        }
    }

    /** Adds a listener for crash points. */
    public void attend(CrashPoints listener) {
        List<CrashPoints> before = listeners == null ? List.of() : listeners;
        List<CrashPoints> after = new ArrayList<>(before);
        after.add(listener);
        listeners = after;
    }

    /** Removes a listener that equals this one. */
    public void disregard(CrashPoints listener) {
        if (listeners != null) {
            List<CrashPoints> after = new ArrayList<>(listeners);
            after.remove(listener);
            listeners = after.isEmpty() ? null : after;
        }
    }

    /** Notifies the listeners before a message is sent. A listener may crash the node. */
    void sending(Incarnation sender) {
        if (listeners != null) {
            for (CrashPoints listener : listeners) {
                if (!sender.isOver()) {
                    listener.sending(id);
                }
            }
        }
    }

    /** Notifies the listeners after a write was issued. */
    void wrote() {
        if (listeners != null) {
            for (CrashPoints listener : listeners) {
                listener.wrote(id);
            }
        }
    }

    /** Returns the clocks, which outlast a crash. */
    public DriftingClock clock() {
        return clock;
    }
}
