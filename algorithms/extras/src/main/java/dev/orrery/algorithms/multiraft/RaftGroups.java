package dev.orrery.algorithms.multiraft;

import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.sim.check.TrackedProcess;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.Map;

/** A process that is a member of one or more Raft groups. */
public interface RaftGroups extends Process, TrackedProcess {

    /** Returns its Raft servers by the number of their group. The map never changes. */
    Map<Integer, RaftServer> rafts();

    /** Returns the changes in each of these groups. */
    GroupChanges changes();

    /** Transfers the leadership of the groups that this process leads, and of which the subject is a member. Their members never change. */
    @Override
    default boolean operate(String command, NodeId subject) {
        boolean acts = false;
        if (command.equals("transfer-leadership")) {
            for (RaftServer raft : rafts().values()) {
                if (raft.isRunning() && raft.isLeader() && raft.configuration().isVoter(subject)) {
                    acts |= raft.operate(command, subject);
                }
            }
        }
        return acts;
    }

    @Override
    default ChangeTracker trackChanges() {
        changes().begin();
        return changes();
    }
}
