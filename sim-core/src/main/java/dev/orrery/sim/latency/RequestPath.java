package dev.orrery.sim.latency;

import dev.orrery.sim.latency.Wait.Kind;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages that one operation waits for, and where it has waited so far.
 *
 * <p>The messages form a tree: the client waits for the nodes that it asked, and they wait for the nodes that they asked in turn. Each
 * moment is divided equally among the leaves. A response closes its branch, and so does a timer that makes a node send again. Unlike a
 * {@link PathWalk}, this needs no response, so it also covers operations that fail.
 */
final class RequestPath {
    static final String DOWN = "down";

    private final int client;
    private final LongSupplier clock;

    /** The open hops. A parent comes before its children. */
    private final List<Hop> hops = new ArrayList<>(4);

    private final List<Wait> waits = new ArrayList<>(4);
    private long chargedUntil;

    /** The client's latest hop that has closed; null if there is none. */
    private @Nullable Hop latest;

    /** The id of the step in which the client received its latest response. */
    private long respondedIn;

    private boolean isPaused;

    RequestPath(int client, LongSupplier clock) {
        this.client = client;
        this.clock = clock;
        chargedUntil = clock.getAsLong();
    }

    /** Returns the hop of a message that a node sends; null if the operation no longer waits for that node. */
    @Nullable
    Hop sent(Step step, NodeId to, String senderRole, String receiverRole) {
        Hop incoming = step.node == client ? null : received(step.node);
        if (incoming == null && step.node != client) {
            return null;
        }
        charge();
        if (incoming != null && to.index() == (incoming.parent == null ? client : incoming.parent.node.index())) {
            passRefusalsUp(incoming);
            close(incoming, "");
            return open(new Hop(this, incoming.parent, incoming.node, senderRole, /* isResponse= */ true, step.id));
        }
        for (int i = hops.size() - 1; i >= 0; i--) {
            Hop hop = hops.get(i);
            if (hop.parent == incoming
                    && hop.step != step.id
                    && (!step.timer.isEmpty() || hop.kind == Kind.REFUSED || hop.node.equals(to))) {
                close(hop, step.timer);
            }
        }
        return open(new Hop(this, incoming, to, receiverRole, /* isResponse= */ false, step.id));
    }

    /** Keeps the refusals that a node met before it responded, so that they explain the time until the next attempt. */
    private void passRefusalsUp(Hop incoming) {
        for (Hop hop : hops) {
            if (hop.parent == incoming && hop.kind == Kind.REFUSED) {
                incoming.children--;
                hop.parent = incoming.parent;
                if (hop.parent != null) {
                    hop.parent.children++;
                }
            }
        }
    }

    /** Returns the hop by which a node has the request; null if it does not have it. */
    private @Nullable Hop received(int node) {
        for (Hop hop : hops) {
            if (hop.isReceived() && hop.node.index() == node) {
                return hop;
            }
        }
        return null;
    }

    private Hop open(Hop hop) {
        hops.add(hop);
        if (hop.parent != null) {
            hop.parent.children++;
        }
        return hop;
    }

    /** Records that a node with a role handles a message. If the request has already reached that node, the message ends there. */
    void delivered(Hop hop, Step step, String role) {
        if (!hop.isOpen || hop.isReceived()) {
            return;
        }
        if (hop.isResponse || step.node == client || received(step.node) != null) {
            respond(hop, step);
        } else {
            change(hop, Kind.UNANSWERED, role);
        }
    }

    /** Records a message to the client that another chain of events has sent, as a server does that batches its work. */
    void deliveredFrom(NodeId sender, Step step) {
        Hop hop = received(sender.index());
        if (hop != null && hop.parent == null) {
            respond(hop, step);
        }
    }

    private void respond(Hop hop, Step step) {
        charge();
        close(hop, "");
        respondedIn = hop.parent == null ? step.id : respondedIn;
    }

    /** Records that the client has given up its attempt, when a timer with a name fired or else with an empty name. */
    void retried(String timer) {
        charge();
        for (int i = hops.size() - 1; i >= 0; i--) {
            if (hops.get(i).parent == null && hops.get(i).kind != Kind.REFUSED) {
                close(hops.get(i), timer);
            }
        }
    }

    /** Records whether the client is paused from now on. */
    void paused(boolean isNow) {
        charge();
        isPaused = isNow;
    }

    /** Records that a node went down with the requests that it had received. */
    void down(int node) {
        Hop hop = received(node);
        if (hop != null) {
            charge();
            closeChildren(hop, "");
            change(hop, Kind.LOST, DOWN);
        }
    }

    void change(Hop hop, Kind kind, String role) {
        if (hop.isOpen) {
            charge();
            book(hop, "");
            hop.kind = kind;
            hop.role = role;
        }
    }

    private void close(Hop hop, String timer) {
        closeChildren(hop, timer);
        // The sender of a refused message knew its fate, so it did not wait for a timeout.
        book(hop, hop.kind == Kind.REFUSED ? "" : timer);
        hop.isOpen = false;
        hops.remove(hop);
        if (hop.parent == null) {
            latest = hop;
        } else {
            hop.parent.children--;
        }
    }

    private void closeChildren(Hop parent, String timer) {
        for (int i = hops.size() - 1; parent.children > 0; i--) {
            if (hops.get(i).parent == parent) {
                close(hops.get(i), timer);
            }
        }
    }

    /** Divides the time since the last change among the leaves. */
    private void charge() {
        long nanos = clock.getAsLong() - chargedUntil;
        if (nanos == 0) {
            return;
        }
        chargedUntil += nanos;
        if (isPaused) {
            add(Kind.BUSY_CLIENT, "", "", "", nanos);
            return;
        }
        int leaves = 0;
        for (Hop hop : hops) {
            leaves += hop.children == 0 ? 1 : 0;
        }
        if (leaves == 0) {
            add(latest == null ? Kind.CLIENT : Kind.BACKOFF, "", "", "", nanos);
        }
        for (Hop hop : hops) {
            if (hop.children == 0) {
                long share = nanos / leaves--;
                hop.nanos += share;
                nanos -= share;
            }
        }
    }

    private void book(Hop hop, String timer) {
        if (hop.nanos > 0) {
            NodeId queue = hop.kind == Kind.QUEUED ? hop.queuedAt : null;
            add(
                    hop.kind,
                    (queue == null ? hop.node : queue).name(),
                    queue == null ? hop.role : hop.queueRole,
                    timer,
                    hop.nanos);
            hop.nanos = 0;
        }
    }

    private void add(Kind kind, String node, String role, String timer, long nanos) {
        for (int i = 0; i < waits.size(); i++) {
            Wait wait = waits.get(i);
            if (wait.kind() == kind
                    && wait.node().equals(node)
                    && wait.role().equals(role)
                    && wait.timer().equals(timer)) {
                waits.set(i, new Wait(kind, node, role, timer, wait.nanos() + nanos));
                return;
            }
        }
        waits.add(new Wait(kind, node, role, timer, nanos));
    }

    /**
     * Returns the waits until now, whose sum is the time since the operation was invoked.
     *
     * @param failedIn the step in which the operation failed, or null. If a response arrived in that step, the time in transit counts
     *     as a rejection by its sender
     */
    List<Wait> waits(@Nullable Step failedIn) {
        charge();
        hops.forEach(hop -> book(hop, ""));
        if (failedIn != null && failedIn.id == respondedIn && latest != null) {
            long transit = waits.stream()
                    .filter(wait -> wait.kind() == Kind.TRANSIT)
                    .mapToLong(Wait::nanos)
                    .sum();
            waits.removeIf(wait -> wait.kind() == Kind.TRANSIT);
            add(Kind.REJECTED, latest.node.name(), latest.role, "", transit);
        }
        return List.copyOf(waits);
    }

    /** Ignores what happens to the remaining messages. */
    void end() {
        hops.forEach(hop -> hop.isOpen = false);
        hops.clear();
    }
}
