package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Leader Completeness: if a log entry is committed in a given term, then that entry will be present in the logs of the
 * leaders for all higher-numbered terms (Fig. 3; §5.4).
 *
 * <p>An entry is committed in a term when the term's leader has committed it. It is enough to look for the last entry committed
 * in the latest earlier term, since by Log Matching a log that has it has all entries before it. This is checked when a leader is
 * elected and, if a later term has a leader already, when an entry is committed. At each commit, potential leaders are checked
 * too: a server without the entry must not find a majority, even if all servers lost power at that moment. Simulated elections
 * alone would rarely show such a loss.
 */
final class LeaderCompleteness extends RaftInvariant<LeaderCompleteness.Memory> {
    private final TreeMap<Long, Committed> committedInTerm = new TreeMap<>();
    private final Electable electable = new Electable();
    private long checked;
    private long commits;

    static final class Memory {
        @Nullable
        RaftState server;

        @Nullable
        NodeId node;

        long commitIndex;
        /** The last entry committed in the term that it leads; null if it is not a leader. */
        @Nullable
        Committed committed;
    }

    /** The last entry that was committed in a term; index 0 while there is none. */
    private static final class Committed {
        final long term;
        final NodeId leader;
        long index;
        long entryTerm;

        Committed(long term, NodeId leader) {
            this.term = term;
            this.leader = leader;
        }
    }

    LeaderCompleteness() {
        super("leader-completeness", RaftChanges.ROLE | RaftChanges.LEADER_COMMIT, Memory::new);
    }

    @Override
    public void booted(NodeId node, Process process) {
        if (process instanceof RaftState server) {
            electable.booted(node, server);
        }
    }

    @Override
    public void crashed(NodeId node) {
        super.crashed(node);
        electable.crashed(node);
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        if (!server.isLeader()) {
            memory.committed = null;
            return null;
        }
        long term = server.currentTerm();
        Committed committed = memory.committed;
        if (committed == null || committed.term != term) {
            memory.server = server;
            memory.node = node;
            memory.commitIndex = server.commitIndex();
            memory.committed = committedInTerm.computeIfAbsent(term, first -> new Committed(term, node));
            return checkElected(node, server);
        }
        if (server.commitIndex() <= memory.commitIndex) {
            return null;
        }
        memory.commitIndex = server.commitIndex();
        committed.index = server.commitIndex();
        committed.entryTerm = server.log().term(committed.index);
        String violation = checkLaterLeaders(committed);
        return violation == null ? checkElectable(committed) : violation;
    }

    private @Nullable String checkElectable(Committed committed) {
        commits++;
        String without = electable.without(committed.index, committed.entryTerm);
        return without == null
                ? null
                : violated(
                        "electable-without-entry",
                        without + " without the entry of term " + committed.entryTerm + " at index " + committed.index
                                + ", which " + committed.leader + " committed in term " + committed.term);
    }

    private @Nullable String checkElected(NodeId node, RaftState server) {
        Map.Entry<Long, Committed> before = committedInTerm.lowerEntry(server.currentTerm());
        while (before != null && before.getValue().index == 0) {
            before = committedInTerm.lowerEntry(before.getKey());
        }
        return before == null ? null : checkLeader(node, server, before.getValue());
    }

    private @Nullable String checkLaterLeaders(Committed committed) {
        if (committed.term == committedInTerm.lastKey()) {
            return null;
        }
        for (int i = 0; i < memories(); i++) {
            Memory other = memoryAt(i);
            RaftState server = other.server;
            if (server != null
                    && other.node != null
                    && other.committed != null
                    && other.committed.term > committed.term
                    && server.isLeader()) {
                String violation = checkLeader(other.node, server, committed);
                if (violation != null) {
                    return violation;
                }
            }
        }
        return null;
    }

    private @Nullable String checkLeader(NodeId node, RaftState server, Committed committed) {
        checked++;
        if (server.log().matches(committed.index, committed.entryTerm)) {
            return null;
        }
        return violated(
                "leader-without-entry",
                node + " is the leader of term " + server.currentTerm() + " but lacks the entry of term "
                        + committed.entryTerm
                        + " at index " + committed.index + ", which " + committed.leader + " committed in term "
                        + committed.term + "; "
                        + (committed.index > server.log().lastIndex()
                                ? "its log ends at index " + server.log().lastIndex()
                                : "it has one of term " + server.log().term(committed.index) + " there"));
    }

    @Override
    public String evidence() {
        return checked == 0
                ? "no leader change; after " + Counted.of(commits, "commit")
                        + ", no server without the entry was electable"
                : Counted.of(checked, "new leader was", "new leaders were")
                        + " checked for all entries committed earlier";
    }

    @Override
    public @Nullable String notExercised() {
        return checked == 0 && commits == 0 ? "no entry was committed" : null;
    }
}
