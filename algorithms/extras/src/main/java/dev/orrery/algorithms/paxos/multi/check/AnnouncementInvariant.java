package dev.orrery.algorithms.paxos.multi.check;

import dev.orrery.algorithms.paxos.multi.Journal;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement;
import dev.orrery.algorithms.paxos.multi.MultiPaxosState;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An invariant of the announcements in the servers' journals. Each announcement is checked once. */
abstract class AnnouncementInvariant extends MultiPaxosInvariant {
    private final Map<NodeId, Position> positions = new TreeMap<>();

    /** The position up to which a journal was read. */
    private static final class Position {
        int next;
    }

    /** Checks one announcement; returns the violation, or null. */
    abstract @Nullable String check(NodeId node, MultiPaxosState server, Announcement announcement);

    /** Checks the announcements of a server that may be killed while it sends them. */
    @Override
    public final @Nullable String ending(NodeId node, Process process) {
        return checkNew(node, (MultiPaxosState) process);
    }

    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        return checkNew(node, (MultiPaxosState) process);
    }

    /** Forgets the position in the server's journal, since its next incarnation has a new one. */
    @Override
    public void crashed(NodeId node) {
        positions.remove(node);
    }

    private @Nullable String checkNew(NodeId node, MultiPaxosState server) {
        Position position = positions.computeIfAbsent(node, first -> new Position());
        Journal journal = server.journal();
        while (position.next < journal.size()) {
            String violation = check(node, server, journal.get(position.next++));
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }
}
