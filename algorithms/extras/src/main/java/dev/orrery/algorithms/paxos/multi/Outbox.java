package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.multi.Journal.Announcement;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing messages of a server. An acceptor's answers are held back until its state is durable (§2.5). Messages from the
 * server's proposer to its own acceptor, and back, wait here until the current handler has finished.
 */
final class Outbox {
    private final Host host;
    private final StableState state;
    private final Journal journal;
    private final ArrayDeque<Answer> waiting = new ArrayDeque<>();
    private final ArrayDeque<MultiPaxosMessage> toSelf = new ArrayDeque<>();

    Outbox(Host host, StableState state, Journal journal) {
        this.host = host;
        this.state = state;
        this.journal = journal;
    }

    /** An acceptor's answer, with the journal's entries for it. */
    private record Answer(long change, NodeId to, MultiPaxosMessage message, List<Announcement> announcements) {}

    /** Sends a message at once. */
    void now(NodeId to, MultiPaxosMessage message) {
        if (to.equals(host.self())) {
            toSelf.add(message);
        } else {
            host.send(to, message);
        }
    }

    /** Sends an answer when all changes of the state so far are durable, in order. */
    void whenDurable(NodeId to, MultiPaxosMessage message, List<Announcement> announcements) {
        waiting.add(new Answer(state.changes(), to, message, announcements));
        state.demand();
        release();
    }

    /** Sends the answers whose state has become durable. */
    void release() {
        while (!waiting.isEmpty() && state.isDurable(waiting.element().change())) {
            Answer next = waiting.remove();
            next.announcements().forEach(journal::add);
            now(next.to(), next.message());
        }
    }

    /** Drops the waiting answers. To the others it is as if the network had lost them, so they retry. */
    void clear() {
        waiting.clear();
    }

    /** Removes and returns the next message that this server has sent to itself, or null if there is none. */
    @Nullable
    MultiPaxosMessage nextToSelf() {
        return toSelf.poll();
    }
}
