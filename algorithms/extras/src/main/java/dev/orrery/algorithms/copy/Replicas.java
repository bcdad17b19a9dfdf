package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.copy.CopyMessage.Copy;
import dev.orrery.algorithms.copy.CopyMessage.Stored;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The primary's view of its replicas: what it sends to each, and which ones a write waits for. */
final class Replicas {
    /** The maximum number of entries in a message. */
    private static final int BATCH = 256;

    private final Host host;
    private final CopyOptions options;
    private final Map<NodeId, Progress> all = new TreeMap<>();
    private long term;

    /** The time until which only the first replica may become the synchronous standby, so that scenarios can target the standby. */
    private long undecidedUntil;

    private static final class Progress {
        /** The next entry to send. */
        long next;

        /** The last entry that the replica has. */
        long stored;

        /** The send time of the latest message that the replica has responded to. */
        long heardAt;

        /** The time at which the replica was last known to be gone. */
        long leftAt;

        boolean isInSync;

        /** Whether a lock service may list the replica as in sync, and so may promote it. */
        boolean isRecorded;

        boolean isDisconnected;
    }

    Replicas(Host host, CopyOptions options) {
        this.host = host;
        this.options = options;
    }

    /** Starts a term as the primary. */
    void reset(long newTerm, List<NodeId> others, CopyLog log) {
        term = newTerm;
        undecidedUntil = host.clock().monotonic() + 2 * options.heartbeat();
        all.clear();
        for (NodeId other : others) {
            Progress progress = new Progress();
            progress.next = log.last() + 1;
            progress.heardAt = host.clock().monotonic();
            all.put(other, progress);
        }
    }

    void sendNew(CopyLog log) {
        all.forEach((replica, progress) -> send(replica, progress, log));
    }

    /** Sends each replica what it has not acknowledged, since that may be lost. */
    void sendAgain(CopyLog log) {
        all.values().forEach(progress -> progress.next = progress.stored + 1);
        sendNew(log);
    }

    private void send(NodeId replica, Progress progress, CopyLog log) {
        List<Entry> entries = log.from(progress.next, BATCH);
        long before = progress.next - 1;
        progress.next += entries.size();
        host.send(
                replica,
                new Copy(term, before, log.term(before), entries, host.clock().monotonic()));
    }

    /**
     * Records a replica's response.
     *
     * @param confirmedTo the index up to which writes may have been acknowledged
     * @return whether the replica has joined the in-sync set
     */
    boolean heard(NodeId replica, Stored stored, long confirmedTo) {
        Progress progress = all.get(replica);
        if (progress == null) {
            return false;
        }
        progress.heardAt = Math.max(progress.heardAt, stored.sentAt());
        if (!stored.isEqual()) {
            progress.next = Math.max(1, Math.min(progress.next, stored.last() + 1));
            return false;
        }
        progress.stored = Math.max(progress.stored, stored.last());
        boolean isBack = stored.sentAt() > progress.leftAt;
        progress.isDisconnected &= !isBack;
        boolean joins = !progress.isInSync
                && progress.stored >= confirmedTo
                && isBack
                && inSync().size() < options.inSync()
                && (options.inSync() > 1 || isFirstChoice(replica) || stored.sentAt() > undecidedUntil);
        progress.isInSync |= joins;
        return joins;
    }

    private boolean isFirstChoice(NodeId replica) {
        return all.keySet().iterator().next().equals(replica);
    }

    /** Sends a replica that has responded whatever it still lacks. */
    void continueWith(NodeId replica, Stored stored, CopyLog log) {
        Progress progress = all.get(replica);
        if (progress != null && (!stored.isEqual() || progress.next <= log.last())) {
            send(replica, progress, log);
        }
    }

    /** Returns whether enough replicas have an entry for it to be acknowledged. */
    boolean have(long index) {
        int needed = Math.max(options.copies(), options.inSync() > 0 ? options.minReplicas() : 0);
        int count = 0;
        for (Progress progress : all.values()) {
            if (progress.stored >= index) {
                count++;
            } else if (progress.isInSync || progress.isRecorded) {
                return false;
            }
        }
        return count >= needed;
    }

    /** Returns the number of replicas that responded to a message that was sent less than the given nanoseconds ago. */
    int heardWithin(long nanos) {
        long now = host.clock().monotonic();
        return (int) all.values().stream()
                .filter(progress -> now - progress.heardAt < nanos)
                .count();
    }

    Optional<NodeId> mostAdvanced() {
        return all.entrySet().stream()
                .max(Comparator.comparingLong(replica -> replica.getValue().stored))
                .map(Map.Entry::getKey);
    }

    List<NodeId> inSync() {
        return all.entrySet().stream()
                .filter(replica -> replica.getValue().isInSync)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Removes the replicas that do not keep up from the in-sync set, and returns whether there were any. */
    boolean dropLagging() {
        long oldest = host.clock().monotonic() - options.maxLag();
        int before = inSync().size();
        all.values().forEach(progress -> progress.isInSync &= progress.heardAt > oldest);
        return inSync().size() < before;
    }

    /** Removes a replica from the in-sync set until it responds again, and returns whether it was in the set. */
    boolean drop(NodeId replica) {
        Progress progress = all.get(replica);
        if (progress == null) {
            return false;
        }
        boolean wasInSync = progress.isInSync;
        progress.isInSync = false;
        progress.leftAt = host.clock().monotonic();
        return wasInSync;
    }

    /** Records that a replica's connection was closed. */
    void disconnected(NodeId replica) {
        Progress progress = all.get(replica);
        if (progress != null) {
            progress.isDisconnected = true;
            progress.leftAt = host.clock().monotonic();
        }
    }

    /** Drops the replicas that have no connection or that the lock service considers dead, and returns whether the in-sync set changed. */
    boolean dropGone(Collection<NodeId> alive) {
        boolean changed = false;
        for (Map.Entry<NodeId, Progress> replica : all.entrySet()) {
            if (!alive.contains(replica.getKey()) || replica.getValue().isDisconnected) {
                changed |= drop(replica.getKey());
            }
        }
        return changed;
    }

    /** Takes over the in-sync set from the previous primary. */
    void inherit(Collection<NodeId> recorded) {
        all.forEach((replica, progress) -> progress.isInSync = recorded.contains(replica));
        recorded(recorded);
    }

    /** Returns the in-sync set for the lock service. Writes wait for its members until {@link #recorded} excludes them. */
    List<NodeId> propose() {
        all.values().forEach(progress -> progress.isRecorded |= progress.isInSync);
        return inSync();
    }

    /** Sets the replicas that the lock service lists as in sync. */
    void recorded(Collection<NodeId> recorded) {
        all.forEach((replica, progress) -> progress.isRecorded = recorded.contains(replica));
    }
}
