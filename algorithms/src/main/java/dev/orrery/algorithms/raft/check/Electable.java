package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.Configuration;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The servers that could win an election if all lost power now and restarted: those whose durable log is at least as up-to-date
 * as the logs of a majority (§5.4.1) of the configuration that they use. During a membership change, servers use different
 * configurations, and each majority of one must overlap with each majority of another that can still decide (dissertation §4.1).
 */
final class Electable {
    /** The servers that are up, in the order of their names in messages. */
    private final List<Server> up = new ArrayList<>();

    private final List<NodeId> voters = new ArrayList<>();

    private record Server(NodeId node, RaftState state) {}

    void booted(NodeId node, RaftState server) {
        crashed(node);
        up.add(new Server(node, server));
        up.sort(Comparator.comparing(Server::node));
    }

    void crashed(NodeId node) {
        up.removeIf(server -> server.node().equals(node));
    }

    /** Describes a server that could be elected without having this committed entry, and its voters; null if there is none. */
    @Nullable
    String without(long index, long term) {
        for (int i = 0; i < up.size(); i++) {
            RaftState server = up.get(i).state();
            if (server.isRunning()
                    && !(index <= server.durableIndex() && server.log().matches(index, term))) {
                NodeId candidate = up.get(i).node();
                findVoters(server);
                Configuration configuration = server.configuration();
                if (configuration.isQuorum(voters) && configuration.members().contains(candidate)) {
                    return candidate + " could be elected by " + voters;
                }
            }
        }
        return null;
    }

    /** Collects the servers whose logs allow a vote for a candidate, whether or not they are members. */
    private void findVoters(RaftState candidate) {
        voters.clear();
        long lastLogIndex = candidate.durableIndex();
        long lastLogTerm = candidate.log().term(lastLogIndex);
        for (int i = 0; i < up.size(); i++) {
            RaftState voter = up.get(i).state();
            if (voter.isRunning() && isUpToDate(lastLogTerm, lastLogIndex, voter)) {
                voters.add(up.get(i).node());
            }
        }
    }

    private static boolean isUpToDate(long lastLogTerm, long lastLogIndex, RaftState voter) {
        long voterIndex = voter.durableIndex();
        long voterTerm = voter.log().term(voterIndex);
        return lastLogTerm > voterTerm || (lastLogTerm == voterTerm && lastLogIndex >= voterIndex);
    }
}
