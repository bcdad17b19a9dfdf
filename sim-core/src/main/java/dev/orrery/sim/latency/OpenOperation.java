package dev.orrery.sim.latency;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.SelfDescribingMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An operation in progress: what its client has sent, and how far these requests have come. */
final class OpenOperation {
    /** The maximum number of steps on servers that are kept for one operation. */
    private static final int MAX_VISITS = 1024;

    final int index;

    /** The index of the client's node. */
    final int client;

    /** The virtual time of the invocation in nanoseconds. */
    final long invokedAt;

    final RequestPath path;

    boolean isOpen = true;

    /** Whether the client got a lock that another client held during this operation. */
    boolean waitedForLock;

    /** The steps on other nodes that the operation's own requests caused, in order. */
    private final List<Step> visits = new ArrayList<>();

    /** The client's latest message of each type. */
    private final List<Sent> sent = new ArrayList<>(2);

    private record Sent(Message message, Step step) {}

    OpenOperation(int index, int client, long invokedAt, RequestPath path) {
        this.path = path;
        this.index = index;
        this.client = client;
        this.invokedAt = invokedAt;
    }

    void visited(Step step) {
        if (isOpen && visits.size() < MAX_VISITS) {
            visits.add(step);
        }
    }

    /** Records a message of the client, and whether it repeats an earlier one. */
    void sent(Step step, Message message) {
        for (int i = 0; i < sent.size(); i++) {
            Sent earlier = sent.get(i);
            if (earlier.message.getClass() == message.getClass()) {
                if (earlier.step != step && repeats(step, message, earlier)) {
                    step.retryOf = earlier.step;
                }
                sent.set(i, new Sent(message, step));
                return;
            }
        }
        sent.add(new Sent(message, step));
    }

    /** The class of a self-describing message says nothing about its purpose, so only an equal one is a retry. */
    private static boolean repeats(Step step, Message message, Sent earlier) {
        boolean timedOut = step.endsTimer() && earlier.step.response == 0;
        return (timedOut && !(message instanceof SelfDescribingMessage)) || message.equals(earlier.message);
    }

    /** Records that the client has received a message. If another chain sent it, it responds to all requests that reached its sender. */
    void received(Step step, Step sender) {
        if (sender.belongsTo(this)) {
            responded(sender, step);
            return;
        }
        for (Step visit : visits) {
            if (visit.node == sender.node) {
                responded(visit, step);
            }
        }
    }

    private static void responded(Step visit, Step response) {
        if (visit.attempt != null && visit.attempt.response == 0) {
            visit.attempt.response = response.id;
        }
    }

    /**
     * Returns the step at which a request of this operation started to wait for another chain, such as the sync of an earlier request.
     * This is the request's latest step on a node that the other chain reached afterwards. Attempts that the client sent to the other chain's
     * last node take precedence. Among several attempts, the first one without a response counts, or else the last one.
     *
     * @param last the last step of the other chain
     * @return null if no request reached a node of that chain
     */
    @Nullable
    Step joined(Step last) {
        if (visits.isEmpty()) {
            return null;
        }
        Map<Integer, Long> reached = new LinkedHashMap<>();
        long first = visits.get(0).id;
        for (Step step = last; step != null && step.id > first; step = step.parent) {
            reached.putIfAbsent(step.node, step.id);
        }
        List<Step> direct = visits.stream()
                .filter(visit -> visit.node == last.node && visit.id < last.id && visit.isFirstHop())
                .map(visit -> visit.attempt)
                .toList();
        Step best = null;
        long bestRank = Long.MIN_VALUE;
        for (Step visit : visits) {
            Step attempt = visit.attempt;
            if (attempt != null
                    && visit.id < reached.getOrDefault(visit.node, 0L)
                    && (direct.isEmpty() || direct.contains(attempt))) {
                boolean isPending = attempt.response == 0 || attempt.response > last.id;
                long rank = isPending ? Long.MAX_VALUE - attempt.id : attempt.id;
                if (rank >= bestRank) {
                    best = visit;
                    bestRank = rank;
                }
            }
        }
        return best;
    }

    void close() {
        isOpen = false;
        path.end();
        visits.clear();
        sent.clear();
    }
}
