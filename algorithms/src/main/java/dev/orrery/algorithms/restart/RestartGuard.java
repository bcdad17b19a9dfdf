package dev.orrery.algorithms.restart;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A filter of the requests that an earlier incarnation of a server may have executed. Behind it, a record of duplicates can be in memory.
 *
 * <p>Each request carries its sender's monotonic time. After a restart, the server asks each sender for that clock once, and so learns which
 * requests were certainly sent after its start. It ignores the others, as if they were lost. This needs no disk write and no synchronized
 * clocks, only a bound on their rates.
 */
public final class RestartGuard {
    /** Simulated clocks run at half to twice the true rate. */
    private static final int MAX_RATE_RATIO = 4;

    private final Host host;
    private final long startedAt;
    /** By sender, a time on its clock at which this incarnation had started, in nanoseconds. */
    private final Map<NodeId, Long> startedBy = new TreeMap<>();

    /** The requests that wait for the clock of their sender. Each is lost if its exchange is. */
    private final Map<Exchange, List<Runnable>> waiting = new LinkedHashMap<>();

    private record Exchange(NodeId sender, long askedAt) {}

    record ClockRequest(long askedAt) implements Message {}

    record ClockResponse(long askedAt, long time) implements Message {}

    /** Creates the filter of a server that starts now. */
    public RestartGuard(Host host) {
        this.host = host;
        startedAt = host.clock().monotonic();
    }

    /** Handles a request, possibly after a round trip, unless it may be older than this incarnation. */
    public void admit(NodeId sender, long sentAt, Runnable handler) {
        if (startedAt > 0 && !startedBy.containsKey(sender)) {
            waiting.computeIfAbsent(new Exchange(sender, host.clock().monotonic()), first -> new ArrayList<>())
                    .add(() -> admit(sender, sentAt, handler));
            host.send(sender, new ClockRequest(host.clock().monotonic()));
        } else if (sentAt >= startedBy.getOrDefault(sender, 0L)) {
            handler.run();
        }
    }

    /** Takes the response of a sender, and ignores other messages. */
    public void receive(NodeId from, Message message) {
        if (message instanceof ClockResponse clock && clock.askedAt >= startedAt) {
            startedBy.putIfAbsent(from, clock.time - (clock.askedAt - startedAt) / MAX_RATE_RATIO);
            List<Runnable> requests = waiting.remove(new Exchange(from, clock.askedAt));
            if (requests != null) {
                requests.forEach(Runnable::run);
            }
        }
    }

    /** Responds to a server that asks for a sender's clock, and ignores other messages. */
    public static void respond(Host sender, NodeId from, Message message) {
        if (message instanceof ClockRequest request) {
            sender.send(from, new ClockResponse(request.askedAt, sender.clock().monotonic()));
        }
    }
}
