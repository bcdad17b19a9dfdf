package dev.orrery.algorithms.multiraft;

import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.sim.check.TrackedProcess.ChangeTracker;
import java.util.Map;

/** The changes of a server's state in each of its groups. An event usually concerns one of them. */
public final class GroupChanges implements ChangeTracker {
    private final Map<Integer, RaftServer> rafts;
    private final ChangeTracker[] trackers;
    private final int[] changes;

    /** @param rafts the Raft servers by the number of their group; the map never changes */
    public GroupChanges(Map<Integer, RaftServer> rafts) {
        this.rafts = rafts;
        trackers = new ChangeTracker[rafts.size()];
        changes = new int[trackers.length];
        begin();
    }

    /** Reports all parts as changed at the next call. */
    void begin() {
        int i = 0;
        for (RaftServer raft : rafts.values()) {
            trackers[i++] = raft.trackChanges();
        }
    }

    @Override
    public int readChanges() {
        int all = 0;
        for (int i = 0; i < trackers.length; i++) {
            changes[i] = trackers[i].readChanges();
            all |= changes[i];
        }
        return all;
    }

    /** Returns the parts that had changed in a group when changes were last read. */
    int latest(int place) {
        return changes[place];
    }
}
