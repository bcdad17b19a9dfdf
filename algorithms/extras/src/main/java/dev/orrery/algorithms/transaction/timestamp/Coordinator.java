package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Progress;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Question;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Result;
import dev.orrery.algorithms.transaction.timestamp.ClientMessage.Run;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Timer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The part of a server that executes the transactions of clients. Any server can do it, since a coordinator remembers nothing that others need: if it
 * fails, groups end its transactions.
 */
final class Coordinator {
    private static final long MIN_PAUSE_NANOS = 1_000_000;
    private static final long MAX_PAUSE_NANOS = 30_000_000;

    private final Setup setup;
    private final Host host;
    /** By session of a client, its latest transaction, so that a duplicate is not executed again. */
    private final Map<Long, Transaction> latest = new TreeMap<>();

    private long nextNumber;

    /**
     * The parts of a server that its transactions use.
     *
     * @param owners returns the group that stores a key
     * @param commitsInParallel whether a transaction is committed as soon as all its intents are in place
     */
    record Setup(
            Host host,
            GroupCalls calls,
            ToIntFunction<@Nullable Object> owners,
            TimeSource source,
            TimestampRules rules,
            boolean commitsInParallel) {}

    Coordinator(Setup setup) {
        this.setup = setup;
        host = setup.host();
        // Numbers must differ from those of earlier incarnations.
        nextNumber = host.random().next() >>> 24;
    }

    void run(Run run, Reply reply) {
        Transaction before = latest.get(run.request().session());
        if (before == null || before.run.request().number() < run.request().number()) {
            Transaction transaction = new Transaction(run, reply);
            latest.put(run.request().session(), transaction);
            transaction.begin();
        }
    }

    void tellProgress(Question question, Reply reply) {
        Transaction transaction = latest.get(question.request().session());
        if (transaction == null || !transaction.run.request().equals(question.request())) {
            reply.with(new Progress(false));
        } else {
            reply.with(transaction.result == null ? new Progress(true) : transaction.result);
        }
    }

    /** A transaction, which is attempted until it commits or its time is over. */
    private final class Transaction implements Attempt.Listener {
        private final Run run;
        private final Reply reply;
        private final long begunAt = host.clock().monotonic();
        private final Consumer<Runnable> restart = host.startAttempts();
        private final Timer deadline = host.timer("transaction-timeout", this::timedOut);
        private @Nullable Attempt attempt;
        private String lastReason = "no timestamp in time";
        private boolean isAttempting;
        private @Nullable Result result;
        /** The timestamp of the first attempt, by which older transactions wait for younger ones, and not the other way round. */
        private long age;

        Transaction(Run run, Reply reply) {
            this.run = run;
            this.reply = reply;
            deadline.set(run.timeoutNanos());
        }

        void begin() {
            setup.source().begin(run.seen(), deadline::isSet, time -> {
                if (!deadline.isSet()) {
                    return;
                }
                age = age == 0 ? time.at() : age;
                TransactionId id = new TransactionId(age, host.self(), nextNumber++);
                Attempt next = new Attempt(setup, run.procedure(), id, time, begunAt, this);
                if (attempt != null && !setup.rules().readsAgain()) {
                    next.reuse(attempt);
                }
                attempt = next;
                isAttempting = true;
                next.proceed();
            });
        }

        private void timedOut() {
            if (attempt != null && isAttempting) {
                attempt.abort("the transaction took too long");
            } else {
                answer(new Result(false, null, lastReason, 0));
            }
        }

        @Override
        public void committed(@Nullable Object answer, long timestamp) {
            answer(new Result(true, answer, "", timestamp));
        }

        /**
         * Begins again after a pause of random length, if there is time and the client has not seen the reads. The longer the transaction has lasted,
         * the longer is the pause.
         */
        @Override
        public void aborted(String reason) {
            isAttempting = false;
            lastReason = reason;
            host.note("transaction-aborted");
            if (run.procedure().interaction() != null || !deadline.isSet()) {
                answer(new Result(false, null, reason, 0));
                return;
            }
            long lasted = host.clock().monotonic() - begunAt;
            long longest = Math.min(MAX_PAUSE_NANOS, Math.max(MIN_PAUSE_NANOS, lasted));
            host.after("restart-transaction", host.random().between(0, longest), () -> {
                if (deadline.isSet()) {
                    restart.accept(this::begin);
                }
            });
        }

        private void answer(Result known) {
            deadline.cancel();
            result = known;
            attempt = null;
            reply.with(known);
        }
    }
}
