package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.transaction.RequestId;
import dev.orrery.algorithms.transaction.db.DbMessage.Run;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A transaction that its coordinator has not decided. All times are nanoseconds of its monotonic clock. */
final class Running {
    final NodeId client;
    final RequestId request;
    final Procedure procedure;
    final long deadline;
    /** Runs the code that starts it again after an abort. */
    Consumer<Runnable> restart = Runnable::run;

    final List<Object> done = new ArrayList<>();
    /** By participant, the number of batches sent to it. */
    final Map<NodeId, Integer> batches = new TreeMap<>();
    /** By participant, the epoch in which it has executed its steps. */
    final Map<NodeId, Long> epochs = new TreeMap<>();
    /** The messages that are not answered. */
    final Map<NodeId, DbMessage> unanswered = new TreeMap<>();
    /** By participant, the places of its steps in the present batch. */
    final Map<NodeId, List<Integer>> places = new TreeMap<>();

    /** The participants that have voted to commit, and must know the decision. */
    final Set<NodeId> writers = new TreeSet<>();
    /** The participants to which writes were sent. */
    final Set<NodeId> written = new TreeSet<>();
    /** By participant, the number of repeated messages since its latest answer. */
    final Map<NodeId, Integer> repeated = new TreeMap<>();

    /** The probes that have passed this transaction: by initiator, the latest round. */
    final Map<TransactionId, Long> probes = new TreeMap<>();

    long probeRound;
    /** The number of times at which steps were sent. */
    int rounds;

    /** The age with which it began for the first time. */
    final long firstAge;

    /** The number of times that it began again. */
    int restarts;

    TransactionId id;
    Object[] results = {};
    boolean isPreparing;
    boolean isDeciding;
    long begunAt;
    long sentAt;

    Running(NodeId client, Run run, TransactionId id, long deadline) {
        this.client = client;
        this.request = run.request();
        this.procedure = run.procedure();
        this.id = id;
        this.firstAge = id.age();
        this.deadline = deadline;
    }

    /** Divides the next steps among servers. */
    void divide(List<Object> next, StepServers servers) {
        results = new Object[next.size()];
        places.clear();
        for (int place = 0; place < next.size(); place++) {
            List<?> step = (List<?>) next.get(place);
            for (NodeId server : servers.of(step)) {
                places.computeIfAbsent(server, first -> new ArrayList<>()).add(place);
                if (!Procedure.isRead(step)) {
                    written.add(server);
                }
            }
        }
    }

    /** Adds the results of a server to those of others. */
    void addResults(NodeId server, List<Object> more) {
        List<Integer> its = places.getOrDefault(server, List.of());
        for (int i = 0; i < its.size(); i++) {
            Object others = results[its.get(i)];
            Object result = more.get(i);
            results[its.get(i)] = others == null ? result : Procedure.merged(others, result);
        }
    }

    /** Forgets all that was done, before it begins again with another identity. */
    void clear(TransactionId next) {
        id = next;
        restarts++;
        done.clear();
        batches.clear();
        epochs.clear();
        unanswered.clear();
        writers.clear();
        written.clear();
        repeated.clear();
        probes.clear();
        rounds = 0;
        isPreparing = false;
    }
}
