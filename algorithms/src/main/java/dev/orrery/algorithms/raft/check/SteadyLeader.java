package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * With pre-vote, no election begins while a majority hears from a leader (dissertation §9.6).
 *
 * <p>A candidate needs the pre-votes of a majority, which any two majorities share a server of. So one of the servers that heard from a
 * leader all the time, since the candidate first requested pre-votes in its term, has granted its pre-vote wrongly. The candidate
 * itself does not count: it always has its own pre-vote, and a fault may fire its timer early.
 */
final class SteadyLeader extends RaftInvariant<SteadyLeader.Memory> {
    private final Map<NodeId, RaftState> up = new TreeMap<>();
    private long elections;
    private boolean hadLeader;
    private boolean wasChallenged;

    /** The latest pre-votes that a server has requested. Answers to those of earlier incarnations may still arrive. */
    static final class Memory {
        boolean requests;
        long term = -1;
        /** The contact of each other server with a leader when the first pre-votes in this term were requested. */
        List<Contact> contacts = List.of();
    }

    private record Contact(NodeId node, RaftState server, long contact) {
        @SuppressWarnings("ReferenceEquality") // A restarted server may have granted its pre-vote meanwhile.
        boolean lasts(Map<NodeId, RaftState> up) {
            return up.get(node) == server && server.leaderContact() == contact;
        }
    }

    SteadyLeader() {
        super("steady-leader", RaftChanges.ROLE, Memory::new);
    }

    @Override
    public void booted(NodeId node, Process process) {
        if (process instanceof RaftState server) {
            up.put(node, server);
        }
    }

    @Override
    public void crashed(NodeId node) {
        up.remove(node);
        memory(node).requests = false;
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        boolean begins = memory.requests && server.currentTerm() == memory.term + 1 && node.equals(server.votedFor());
        // A server that its disk has kept waiting may begin an election, and request the next pre-votes, in one event.
        List<Contact> contacts = memory.contacts;
        memory.requests = server.isPreCandidate();
        hadLeader |= server.isLeader();
        wasChallenged |= hadLeader && memory.requests;
        if (memory.requests && memory.term != server.currentTerm()) {
            memory.term = server.currentTerm();
            memory.contacts = contactsOfOthers(node);
        }
        if (!begins) {
            return null;
        }
        elections++;
        List<NodeId> steady = contacts.stream()
                .filter(contact -> contact.lasts(up))
                .map(Contact::node)
                .toList();
        return server.configuration().isQuorum(steady)
                ? node + " started an election in term " + server.currentTerm() + ", although " + steady
                        + " had been in contact with a leader throughout"
                : null;
    }

    private List<Contact> contactsOfOthers(NodeId candidate) {
        List<Contact> contacts = new ArrayList<>();
        up.forEach((node, server) -> {
            if (!node.equals(candidate) && server.leaderContact() != 0) {
                contacts.add(new Contact(node, server, server.leaderContact()));
            }
        });
        return contacts;
    }

    @Override
    public String evidence() {
        return elections == 0
                ? "no election after pre-votes"
                : Counted.of(elections, "election") + " after pre-votes, each when no majority heard from a leader";
    }

    @Override
    public @Nullable String notExercised() {
        return wasChallenged ? null : "no server requested pre-votes after a leader was elected";
    }
}
