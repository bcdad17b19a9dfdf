package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * The members of a cluster (§6; dissertation ch. 4). Any two majorities of its voters overlap.
 *
 * <p>A joint configuration, the paper's C<sub>old,new</sub>, is a transition between two configurations whose majorities may not
 * overlap: while it is in force, each decision takes a majority of the old voters and one of the new.
 *
 * @param version the number of configurations before it in the log
 * @param voters the servers whose majority decides; at least one, in order
 * @param outgoing in a joint configuration the old voters, C<sub>old</sub>, whose majority is needed as well; else empty
 * @param learners servers that receive the log but have no vote (dissertation §4.2.1)
 */
public record Configuration(long version, List<NodeId> voters, List<NodeId> outgoing, List<NodeId> learners) {
    /** Checks that there is a voter, and that no server is both voter and learner. */
    public Configuration {
        voters = inOrder(voters);
        outgoing = inOrder(outgoing);
        learners = inOrder(learners);
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("a cluster needs at least one voter");
        }
        for (NodeId learner : learners) {
            if (isIn(voters, learner)) {
                throw new IllegalArgumentException(learner + " is a voter, so it cannot be a learner");
            }
        }
    }

    /** Returns the servers sorted and without duplicates; the same list if it is already, to share it among thousands of servers. */
    private static List<NodeId> inOrder(List<NodeId> servers) {
        for (int i = 1; i < servers.size(); i++) {
            if (servers.get(i - 1).compareTo(servers.get(i)) >= 0) {
                return List.copyOf(new TreeSet<>(servers));
            }
        }
        return List.copyOf(servers);
    }

    private static boolean isIn(List<NodeId> inOrder, NodeId server) {
        return Collections.binarySearch(inOrder, server) >= 0;
    }

    /** Returns the configuration of a new cluster. */
    static Configuration initial(List<NodeId> servers) {
        return new Configuration(0, servers, List.of(), List.of());
    }

    public boolean isJoint() {
        return !outgoing.isEmpty();
    }

    /** Whether a server has a vote, among the old or the new voters. */
    public boolean isVoter(NodeId server) {
        return isIn(voters, server) || isIn(outgoing, server);
    }

    boolean contains(NodeId server) {
        return isVoter(server) || isIn(learners, server);
    }

    /** Returns all old and new voters, in order, without duplicates. No other server can lead. */
    public List<NodeId> electorate() {
        return union(voters, outgoing);
    }

    /** Returns all servers that receive the log, in order, without duplicates. */
    public List<NodeId> members() {
        return union(electorate(), learners);
    }

    private static List<NodeId> union(List<NodeId> some, List<NodeId> more) {
        if (more.isEmpty()) {
            return some;
        }
        TreeSet<NodeId> all = new TreeSet<>(some);
        all.addAll(more);
        return List.copyOf(all);
    }

    /** Returns the size of a majority of so many servers. */
    static int majority(int servers) {
        return servers / 2 + 1;
    }

    /**
     * Whether these servers can decide: they include a majority, in a joint configuration of the old and of the new voters. A
     * duplicate counts repeatedly.
     */
    public boolean isQuorum(Collection<NodeId> servers) {
        return hasMajority(voters, servers) && (!isJoint() || hasMajority(outgoing, servers));
    }

    private static boolean hasMajority(List<NodeId> half, Collection<NodeId> servers) {
        int needed = majority(half.size());
        if (servers.size() < needed) {
            return false;
        }
        int count = 0;
        for (NodeId server : servers) {
            count += isIn(half, server) ? 1 : 0;
        }
        return count >= needed;
    }

    // Transitions from a configuration that is not joint.

    /** Returns the next configuration with additional learners. */
    Configuration teaching(Collection<NodeId> newcomers) {
        return next(voters, List.of(), with(learners, newcomers));
    }

    /** Returns the next configuration, in which a learner has become a voter. */
    Configuration promoting(NodeId learner) {
        return next(with(voters, List.of(learner)), List.of(), without(learners, List.of(learner)));
    }

    /** Returns the next configuration without a server, which must not be the only voter. */
    Configuration removing(NodeId server) {
        return next(without(voters, List.of(server)), List.of(), without(learners, List.of(server)));
    }

    /** Returns C<sub>old,new</sub>, the transition to a configuration with these new voters and without those servers (§6). */
    Configuration joint(Collection<NodeId> joining, Collection<NodeId> leaving) {
        List<NodeId> rest = without(learners, joining);
        return next(without(with(voters, joining), leaving), voters, without(rest, leaving));
    }

    /** Returns C<sub>new</sub>, when this one is joint. */
    Configuration leavingJoint() {
        return next(voters, List.of(), learners);
    }

    private Configuration next(List<NodeId> nextVoters, List<NodeId> nextOutgoing, List<NodeId> nextLearners) {
        return new Configuration(version + 1, nextVoters, nextOutgoing, nextLearners);
    }

    private static List<NodeId> with(List<NodeId> servers, Collection<NodeId> more) {
        List<NodeId> all = new ArrayList<>(servers);
        all.addAll(more);
        return all;
    }

    private static List<NodeId> without(List<NodeId> servers, Collection<NodeId> fewer) {
        return servers.stream().filter(server -> !fewer.contains(server)).toList();
    }

    /** Returns the approximate size on the wire, in bytes. */
    int size() {
        return Long.BYTES + 3 * Integer.BYTES + (voters.size() + outgoing.size() + learners.size()) * 2 * Integer.BYTES;
    }

    void writeTo(ByteWriter out) {
        out.putLong(version);
        for (List<NodeId> part : List.of(voters, outgoing, learners)) {
            out.putList(part, out::putNode);
        }
    }

    static Configuration readFrom(ByteReader in) {
        return new Configuration(
                in.getLong(),
                in.getList(ByteReader::getNode),
                in.getList(ByteReader::getNode),
                in.getList(ByteReader::getNode));
    }

    @Override
    public String toString() {
        return "configuration " + version + ' ' + voters + (isJoint() ? " and " + outgoing : "")
                + (learners.isEmpty() ? "" : " teaching " + learners);
    }
}
