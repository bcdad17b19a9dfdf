package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.statemachine.Members;
import dev.orrery.sim.node.NodeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's membership as one server knows it. A server always uses the latest configuration in its log, committed or not (§6;
 * dissertation §4.1). It is derived from the log and the snapshot and stored nowhere else, so that it reverts by itself when the
 * entry is deleted.
 */
final class Membership {
    private final Configuration initial;
    private final PersistentState persistent;
    private final BugHooks bugs;
    private Configuration latest;
    private @Nullable Members members;

    /** @param initial the configuration of the new cluster, before the first entry */
    Membership(Configuration initial, PersistentState persistent, BugHooks bugs) {
        this.initial = initial;
        this.persistent = persistent;
        this.bugs = bugs;
        this.latest = initial;
    }

    /** The configuration in force on this server. */
    Configuration current() {
        return at(persistent.log().lastIndex());
    }

    /** The index of the entry with the configuration in force; 0 if it is the initial one or only in a snapshot. */
    long currentIndex() {
        return persistent.log().lastConfiguration(persistent.log().lastIndex());
    }

    /**
     * Returns the latest configuration that is known to be committed. A restart loses the commit index, but a leader appends a
     * configuration only after the previous configuration is committed.
     */
    Configuration lastCommitted(long commitIndex) {
        return at(Math.max(commitIndex, currentIndex() - 1));
    }

    /** Whether the latest configuration in the log takes a server's vote away. */
    boolean removes(NodeId server) {
        return at(currentIndex() - 1).isVoter(server) && !current().voters().contains(server);
    }

    /** Returns the latest configuration up to an index, which must not lie before the snapshot's last entry. */
    Configuration at(long index) {
        long entry = persistent.log().lastConfiguration(index);
        Snapshot snapshot = persistent.snapshot();
        if (snapshot != null && entry <= snapshot.lastIncludedIndex() && index >= snapshot.lastIncludedIndex()) {
            return bugs.restored(snapshot.configuration());
        }
        Configuration configuration =
                entry == 0 ? null : persistent.log().entry(entry).configuration();
        return configuration == null ? initial : configuration;
    }

    /**
     * Returns the servers that can lead, for clients; null while the initial configuration is in force. Only committed changes
     * count: two leaders can start different ones with the same version, and a client that had learned the one that was lost
     * would never try the servers of the other.
     */
    @Nullable
    Members members(long commitIndex) {
        Configuration now = at(commitIndex);
        if (!Objects.equals(now, latest)) {
            latest = now;
            members = now.version() == 0 ? null : new Members(now.version(), now.electorate());
        }
        return members;
    }
}
