package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.restart.RestartGuard;
import dev.orrery.algorithms.transaction.RequestId;
import dev.orrery.algorithms.transaction.db.DbMessage.Elsewhere;
import dev.orrery.algorithms.transaction.db.DbMessage.Progress;
import dev.orrery.algorithms.transaction.db.DbMessage.Question;
import dev.orrery.algorithms.transaction.db.DbMessage.Result;
import dev.orrery.algorithms.transaction.db.DbMessage.Run;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client of {@code lock-db} and {@code raft-txn}. It never sends a transaction twice, since another coordinator would execute it again.
 *
 * <p>While it waits, it asks whether the coordinator is still working on the transaction. If not, no answer will come, so it gives up at once,
 * and uses another server. A silent coordinator may only pause, so it waits for that until its timeout.
 */
final class DbClient implements Client {
    /** The share of a timeout after which the coordinator gives up, so that its answer still arrives in time. */
    private static final long COORDINATORS_SHARE = 2;

    private static final long PAUSE_NANOS = 5_000_000;

    private final Host host;
    private final List<NodeId> servers;
    private final Timer deadline;
    private final long askEvery;
    private final Timer ask;
    private int target;
    private RequestId request;
    private @Nullable Completion completion;

    /** @param askEvery the time after which a coordinator without an answer is asked for its progress, in nanoseconds */
    DbClient(Host host, List<NodeId> servers, long askEvery) {
        this.host = host;
        this.servers = servers;
        target = host.random().below(servers.size());
        request = RequestId.newSession(host);
        this.askEvery = askEvery;
        deadline = host.timer("client-deadline", () -> giveUp("no answer in time"));
        ask = host.timer("ask-coordinator", this::ask);
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion toComplete) {
        Procedure procedure = Procedure.of(invocation);
        if (procedure == null) {
            toComplete.fail("lock-db has no operation " + invocation.f());
            return;
        }
        completion = toComplete;
        deadline.set(timeoutNanos);
        send(procedure, timeoutNanos / COORDINATORS_SHARE);
    }

    private void send(Procedure procedure, long timeoutNanos) {
        request = request.next();
        ask.set(askEvery);
        host.send(
                servers.get(target),
                new Run(request, procedure, timeoutNanos, host.clock().monotonic()));
    }

    private void ask() {
        ask.set(askEvery);
        host.send(servers.get(target), new Question(request));
    }

    @Override
    public void receive(NodeId from, Message message) {
        RestartGuard.respond(host, from, message);
        Completion pending = completion;
        switch (message) {
            case Elsewhere(Run run)
            when pending != null -> {
                // It was not executed, so another server may get it.
                if (run.request().equals(request) && from.equals(servers.get(target))) {
                    useNextServer();
                    ask.cancel();
                    host.after("send-elsewhere", PAUSE_NANOS, () -> sendAgain(run));
                }
            }
            case Elsewhere(Question question)
            when question.request().equals(request) -> giveUp(from + " does not lead its group");
            case Progress progress
            when progress.request().equals(request) && !progress.isWorking() ->
                giveUp(from + " does not know the transaction");
            case Result result
            when pending != null && result.request().equals(request) -> {
                end();
                if (result.isCommitted()) {
                    pending.ok(result.answer());
                } else {
                    pending.fail(result.error());
                }
            }
            default -> {}
        }
    }

    @Override
    public void refused(NodeId to, Message message) {
        Completion pending = completion;
        switch (message) {
            case Run run
            when pending != null && run.request().equals(request) -> {
                end();
                useNextServer();
                pending.fail(to + " refused the connection");
            }
            case Question question when question.request().equals(request) -> giveUp(to + " is down");
            default -> {}
        }
    }

    /** Sends a request to another server, with a new number, since the earlier one has refused the old number for good. */
    private void sendAgain(Run run) {
        if (completion != null && run.request().equals(request)) {
            send(run.procedure(), run.timeoutNanos());
        }
    }

    private void giveUp(String why) {
        Completion pending = completion;
        if (pending != null) {
            end();
            useNextServer();
            pending.info(why);
        }
    }

    private void end() {
        completion = null;
        deadline.cancel();
        ask.cancel();
    }

    private void useNextServer() {
        target = (target + 1) % servers.size();
    }
}
