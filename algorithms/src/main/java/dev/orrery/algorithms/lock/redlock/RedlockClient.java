package dev.orrery.algorithms.lock.redlock;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.lock.Deadline;
import dev.orrery.algorithms.lock.LeaseTimer;
import dev.orrery.algorithms.lock.LockClient;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.redlock.StoreMessage.CompareAndDelete;
import dev.orrery.algorithms.lock.redlock.StoreMessage.Prolong;
import dev.orrery.algorithms.lock.redlock.StoreMessage.SetIfAbsent;
import dev.orrery.algorithms.lock.redlock.StoreMessage.StoreAnswer;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.time.DurationRange;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client of Redlock. The steps are numbered as in the specification: (1) read the clock; (2) set the key in all stores in parallel,
 * with a short timeout; (3) the lock is acquired if a quorum was set in less time than the ttl; (4) it is then valid for the ttl minus
 * that time and the drift; (5) otherwise unlock all stores, and retry after a random delay.
 */
public final class RedlockClient extends LockClient {
    private final Host host;
    private final Stores stores;
    private final RedlockConfig config;
    private final LockRules rules;
    private final Timer retry;
    private final Deadline deadline;
    private final Timer prolong;
    private final LeaseTimer leaseTimer;
    private String value = "";
    private long setAt;
    private Runnable nextTry = () -> {};
    private @Nullable Round round;

    public RedlockClient(Host host, Stores stores, RedlockConfig config, LockRules rules) {
        this.host = host;
        this.stores = stores;
        this.config = config;
        this.rules = rules;
        retry = host.timer("retry", () -> nextTry.run());
        deadline = new Deadline(host);
        prolong = host.timer("prolong", this::prolong);
        leaseTimer = new LeaseTimer(host, prolong::cancel);
    }

    @Override
    protected void expire() {
        leaseTimer.expire();
    }

    @Override
    protected void request(boolean waits, long timeoutNanos, Attempt attempt) {
        Attempt acquisition = deadline.begin(timeoutNanos, attempt, late -> {
            retry.cancel();
            round = null;
            unlockAll();
            late.failed("too few stores were free in time");
        });
        nextTry = () -> trySet(waits, acquisition);
        nextTry.run();
    }

    private void trySet(boolean waits, Attempt acquisition) {
        value = host.self() + ":" + Long.toHexString(host.random().next());
        setAt = host.clock().monotonic();
        send(new SetIfAbsent(value, config.ttl(), setAt), ended -> {
            if (ended.hasQuorum() && leaseTimer.extendTo(ended.sentAt() + config.validity())) {
                prolongLater();
                acquisition.succeeded(NO_FENCE);
                return;
            }
            leaseTimer.stop();
            unlockAll();
            if (waits) {
                retry.set(host.random()
                        .between(config.retryDelay().min(), config.retryDelay().max()));
            } else {
                acquisition.failed(
                        ended.hasQuorum() ? "it took longer than the lock lives" : "too few stores were free");
            }
        });
    }

    /** Unlocks all stores, including those that did not answer, since their key may be set. */
    private void unlockAll() {
        if (rules.unlocksAfterFailure()) {
            host.sometimes("a client gives back a lock that only some stores gave it");
            new Round(host, stores, config, new CompareAndDelete(value, setAt), ended -> {});
        }
    }

    @Override
    protected void extendHeld(long timeoutNanos, Attempt attempt) {
        Attempt extension = deadline.begin(timeoutNanos, attempt);
        send(new Prolong(value, config.ttl()), ended -> {
            if (prolonged(ended)) {
                extension.succeeded(NO_FENCE);
            } else {
                extension.failed("too few stores gave more time");
            }
        });
    }

    private void prolong() {
        if (isHeld() && round == null) {
            send(new Prolong(value, config.ttl()), this::prolonged);
        }
        prolongLater();
    }

    private void prolongLater() {
        if (config.renewalInterval() > 0 && isHeld()) {
            prolong.set(config.renewalInterval());
        } else if (config.prolongs() && isHeld()) {
            prolong.set(Math.max(1, leaseTimer.remainingNanos() / 2));
        }
    }

    /** Whether a round extended a lock that was still held. */
    private boolean prolonged(Round ended) {
        boolean more = ended.hasQuorum() && isHeld() && leaseTimer.extendTo(ended.sentAt() + config.validity());
        prolongLater();
        return more;
    }

    @Override
    protected void releaseHeld(long timeoutNanos, Attempt attempt) {
        leaseTimer.stop();
        prolong.cancel();
        Attempt release = deadline.begin(timeoutNanos, attempt);
        send(new CompareAndDelete(value, setAt), ended -> {
            if (ended.hasQuorum()) {
                release.succeeded(NO_FENCE);
            } else {
                release.unknown("too few stores answered");
            }
        });
    }

    /** Starts a round with a new request to all stores; answers to earlier ones are ignored. */
    private void send(StoreMessage request, Consumer<Round> decided) {
        round = new Round(host, stores, config, request, ended -> {
            if (ended == round) {
                round = null;
                decided.accept(ended);
            }
        });
    }

    @Override
    public void whenLost(Runnable reply) {
        leaseTimer.whenExpired(reply);
    }

    @Override
    public boolean isHeld() {
        return leaseTimer.isValid();
    }

    @Override
    protected long lastFence() {
        return NO_FENCE;
    }

    @Override
    public void receive(NodeId from, Message message) {
        stores.receive(from, message);
    }

    /**
     * The common configuration of all clients. Times are nanoseconds.
     *
     * @param ttl the time after which a key expires
     * @param quorum the number of stores that a client needs
     * @param storeTimeout the time for which a client waits for a store, small compared with the ttl
     * @param retryDelay the delay before the next attempt, drawn at random each time
     * @param prolongs whether a holder extends the lock after half of its time
     * @param renewalInterval the fixed interval at which a holder extends the lock instead; 0 for none
     */
    public record RedlockConfig(
            long ttl, int quorum, long storeTimeout, DurationRange retryDelay, boolean prolongs, long renewalInterval) {
        private static final long DRIFT_PART = 100;
        private static final long DRIFT_ROUNDING = 2_000_000;

        /**
         * The time for which a holder may rely on its keys after setting them: the ttl minus 1 % and 2 ms for clock drift, as in the
         * existing clients.
         */
        long validity() {
            return ttl - ttl / DRIFT_PART - DRIFT_ROUNDING;
        }
    }

    /** One request to all stores. It is decided as soon as a quorum has confirmed it, or none can any more. */
    static final class Round implements Response {
        private final int quorum;
        private final long sentAt;
        private final Consumer<Round> decided;
        private int open;
        private int done;
        private boolean over;

        /**
         * Sends the request.
         *
         * @param decided called once, later
         */
        Round(Host host, Stores stores, RedlockConfig config, StoreMessage request, Consumer<Round> decided) {
            quorum = config.quorum();
            sentAt = host.clock().monotonic();
            this.decided = decided;
            open = stores.size();
            for (int store = 0; store < stores.size(); store++) {
                stores.request(store, request, config.storeTimeout(), this);
            }
        }

        /** The time of the request, in nanoseconds by the client's own clock. */
        long sentAt() {
            return sentAt;
        }

        boolean hasQuorum() {
            return done >= quorum;
        }

        @Override
        public void answered(Message answer) {
            done += answer instanceof StoreAnswer reply && reply.done() ? 1 : 0;
            heard();
        }

        @Override
        public void failed(Failure failure) {
            heard();
        }

        private void heard() {
            open--;
            holds(open >= 0, "each store is counted once");
            if (!over && (hasQuorum() || done + open < quorum)) {
                over = true;
                decided.accept(this);
            }
        }
    }
}
