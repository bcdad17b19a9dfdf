package dev.orrery.algorithms.statemachine;

import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A sender's search for the leader of some servers. It keeps to the server that answered last. The next one to try is that whose latest request is
 * longest ago, so a server that timed out is tried again only after all others, and that holds across operations. The order begins shuffled: the
 * order in which servers are listed has no effect.
 */
public final class LeaderSearch {
    private final Supplier<List<NodeId>> directory;
    /** The members, the one whose latest request is longest ago first. */
    private final List<NodeId> members;

    private long membersVersion;
    /** The number of members that were tried since a server outside the membership was. */
    private int triedMembers;
    /** The number of servers outside the membership that were tried. */
    private int triedOthers;

    private long requests;
    /** By server that timed out, the number of requests sent by then. */
    private final Map<NodeId, Long> timeouts = new TreeMap<>();

    private NodeId target;

    /** The server that succeeded last, and the number of that request. */
    private @Nullable NodeId leader;

    private long foundAt = -1;

    /**
     * Creates a search that begins with a random server.
     *
     * @param directory all servers that may receive requests, members or not, at least one; read again for each round
     */
    public LeaderSearch(Supplier<List<NodeId>> directory, RandomStream random) {
        this.directory = directory;
        members = new ArrayList<>(directory.get());
        random.shuffle(members);
        target = next();
    }

    /** Returns the server to which the latest request was sent, or the next one will be. */
    public NodeId target() {
        return target;
    }

    /** Records that a server leads. */
    public void found(NodeId server) {
        target = server;
    }

    /** Records that a server has executed the request with the given number. */
    void found(NodeId server, long request) {
        found(server);
        leader = server;
        foundAt = request;
    }

    /** Returns the leader if a request that was sent after the given one has succeeded; otherwise null. */
    @Nullable
    NodeId foundSince(long request) {
        return foundAt > request && target.equals(leader) ? leader : null;
    }

    /** Returns the number of the latest request. */
    long requests() {
        return requests;
    }

    /** Turns to the next server, if a server that does not lead or answer is still the target. */
    public void leave(NodeId server) {
        if (server.equals(target)) {
            target = next();
        }
    }

    /** The number of members. */
    int size() {
        return members.size();
    }

    /** Returns the members in alphabetical order. */
    List<NodeId> members() {
        return members.stream().sorted().toList();
    }

    /** Returns the first member to try that satisfies a condition; null if none does. */
    @Nullable
    NodeId first(Predicate<NodeId> condition) {
        return members.stream().filter(condition).findFirst().orElse(null);
    }

    /** Adopts a membership unless a later one is known. */
    void learn(Members latest) {
        if (latest.version() > membersVersion) {
            membersVersion = latest.version();
            members.retainAll(latest.servers());
            for (NodeId server : latest.servers()) {
                if (!members.contains(server)) {
                    members.add(server);
                }
            }
        }
    }

    /** Returns the server to try next. Each round of the members ends with another server of the directory, if there is one. */
    NodeId next() {
        if (triedMembers >= members.size()) {
            triedMembers = 0;
            List<NodeId> others = new ArrayList<>(directory.get());
            others.removeAll(members);
            if (!others.isEmpty()) {
                return others.get(triedOthers++ % others.size());
            }
        }
        triedMembers++;
        return members.get(0);
    }

    /** Records a request to a server, which becomes the target. */
    public void requestSent(NodeId server) {
        target = server;
        requests++;
        if (members.remove(server)) {
            members.add(server);
        }
    }

    /** Records that a server did not answer the latest request. */
    void timedOut(NodeId server) {
        timeouts.put(server, requests);
    }

    /** Records an answer from a server. */
    void answered(NodeId server) {
        timeouts.remove(server);
    }

    /** Whether a server timed out, and the others were not all tried since. */
    boolean isSuspected(NodeId server) {
        Long timeout = timeouts.get(server);
        return timeout != null && requests - timeout < members.size() - 1;
    }
}
