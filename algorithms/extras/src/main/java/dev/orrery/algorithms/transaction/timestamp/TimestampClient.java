package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.restart.RestartGuard;
import dev.orrery.algorithms.transaction.RequestId;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Progress;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Question;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Result;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Run;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client of {@code raft-txn} with timestamps. It never sends a transaction twice, since another coordinator would execute it again. With each
 * one it sends the latest timestamp that it has seen, so that its transactions follow each other.
 *
 * <p>While it waits, it asks whether the coordinator is still working on the transaction. If not, no answer will come, so it gives up at once.
 */
final class TimestampClient implements Client {
    /** The share of a timeout after which the coordinator gives up, so that its answer still arrives in time. */
    private static final long COORDINATORS_SHARE = 2;
    /** The number of questions without an answer after which a coordinator counts as silent; fewer may be lost by the network. */
    private static final int MAX_UNANSWERED = 3;

    private final Host host;
    private final List<NodeId> servers;
    private final long askEvery;
    private final TimestampRules rules;
    private final Timer ask;
    private int target;
    private RequestId request;
    private long seen;
    private @Nullable Call current;

    /** @param askEvery the time after which a coordinator without an answer is asked for its progress, in nanoseconds */
    TimestampClient(Host host, List<NodeId> servers, long askEvery, TimestampRules rules) {
        this.host = host;
        this.servers = servers;
        this.askEvery = askEvery;
        this.rules = rules;
        ask = host.timer("ask-coordinator", this::ask);
        target = host.random().below(servers.size());
        request = RequestId.newSession(host);
    }

    @Override
    public void receive(NodeId from, Message message) {
        RestartGuard.respond(host, from, message);
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        Procedure procedure = Procedure.of(invocation);
        if (procedure == null) {
            completion.fail("raft-txn has no operation " + invocation.f());
        } else if (rules.sendsOnce()) {
            send(procedure, timeoutNanos, completion, completion::info);
        } else {
            long half = Math.max(1, timeoutNanos / 2);
            send(procedure, half, completion, why -> send(procedure, half, completion, completion::info));
        }
    }

    private void send(Procedure procedure, long timeoutNanos, Completion completion, Consumer<String> unanswered) {
        request = request.next();
        Run run = new Run(
                request,
                procedure,
                Math.max(1, timeoutNanos / COORDINATORS_SHARE),
                seen,
                host.clock().monotonic());
        Call call = new Call(completion, unanswered);
        current = call;
        ask.set(askEvery);
        host.request(servers.get(target), run, timeoutNanos, call);
    }

    private void ask() {
        Call call = current;
        if (call != null) {
            host.request(servers.get(target), new Question(request), askEvery, call.progress());
        }
    }

    /** A transaction that was sent to a coordinator. */
    private final class Call implements Response {
        private final Completion completion;
        private final Consumer<String> unanswered;
        private int questions;

        /** @param unanswered called with the reason if the outcome will not be known */
        Call(Completion completion, Consumer<String> unanswered) {
            this.completion = completion;
            this.unanswered = unanswered;
        }

        @Override
        public void answered(Message answer) {
            if (end()) {
                Result result = (Result) answer;
                seen = Math.max(seen, result.timestamp());
                if (result.isCommitted()) {
                    completion.ok(result.answer());
                } else {
                    completion.fail(result.error());
                }
            }
        }

        @Override
        public void failed(Failure failure) {
            if (failure == Failure.TIMED_OUT) {
                giveUp("no answer in time");
            } else if (end()) {
                String refusing = servers.get(target).name();
                useNextServer();
                completion.fail(refusing + " refused the connection");
            }
        }

        private Response progress() {
            return new Response() {
                @Override
                public void answered(Message answer) {
                    if (answer instanceof Result) {
                        Call.this.answered(answer);
                    } else if (!((Progress) answer).isWorking()) {
                        giveUp(servers.get(target) + " does not know the transaction");
                    } else if (current == Call.this) {
                        questions = 0;
                        ask.set(askEvery);
                    }
                }

                @Override
                public void failed(Failure failure) {
                    if (++questions >= MAX_UNANSWERED) {
                        giveUp(servers.get(target) + " is silent");
                    } else if (current == Call.this) {
                        ask();
                    }
                }
            };
        }

        private void giveUp(String why) {
            if (end()) {
                useNextServer();
                unanswered.accept(why);
            }
        }

        /** Returns false if the call had ended before. */
        private boolean end() {
            boolean isCurrent = current == this;
            if (isCurrent) {
                current = null;
                ask.cancel();
            }
            return isCurrent;
        }
    }

    private void useNextServer() {
        target = (target + 1) % servers.size();
    }
}
