package dev.orrery.algorithms.lock.redlock;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.lock.LeaseTimer;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.StableNumber;
import dev.orrery.algorithms.lock.redlock.StoreMessage.CompareAndDelete;
import dev.orrery.algorithms.lock.redlock.StoreMessage.Prolong;
import dev.orrery.algorithms.lock.redlock.StoreMessage.SetIfAbsent;
import dev.orrery.algorithms.lock.redlock.StoreMessage.StoreAnswer;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Inspectable;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.StatePanel;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One independent store with one key. With durable keys it answers when the key is synced ({@code appendfsync always}), and recovers it
 * after a crash. Otherwise a crash loses the key, and with a delayed restart the store does not respond until the key must have expired.
 *
 * <p>Redis receives a client's commands in order, over a connection. Here a delete may overtake its set, or a duplicate of it, so such a
 * set is ignored. Otherwise the key would block other clients until it expires.
 */
final class Store implements Process, Inspectable {
    private static final String FILE = "key";
    private static final long RETRY_NANOS = 50_000_000;
    private static final long NEVER = Long.MIN_VALUE;

    private final Host host;
    private final boolean durable;
    private final long restartDelay;
    private final boolean monotonic;
    private final LockRules rules;
    private @Nullable WriteAheadLog log;
    private boolean serving;

    private String value = "";
    private long expiresAt;
    /** By client, the time at which it had set the key that it deleted last, in nanoseconds by its own clock. */
    private final Map<NodeId, Long> deleted = new TreeMap<>();

    /**
     * Creates a store.
     *
     * @param restartDelay the time for which a store without durable keys does not respond after a restart, in nanoseconds
     * @param monotonic whether keys expire by the monotonic clock instead of the wall clock
     */
    Store(Host host, boolean durable, long restartDelay, boolean monotonic, LockRules rules) {
        this.host = host;
        this.durable = durable;
        this.restartDelay = restartDelay;
        this.monotonic = monotonic;
        this.rules = rules;
    }

    @Override
    public void start() {
        host.role("recovering");
        if (durable) {
            open();
        } else {
            StableNumber.countBoot(host, boot -> {
                long delay = boot == 1 ? 0 : rules.restartDelay(restartDelay);
                host.after("restart-delay", delay, this::serve);
            });
        }
    }

    private void open() {
        WriteAheadLog.open(host.disk(), FILE, this::opened);
    }

    private void opened(@Nullable Recovery recovery, @Nullable DiskError error) {
        if (recovery == null) {
            host.note("disk-failed");
            host.after("open-retry", RETRY_NANOS, this::open);
        } else if (recovery.damage() != null) {
            host.note("log-damaged");
        } else {
            log = recovery.log();
            List<byte[]> records = recovery.records();
            if (!records.isEmpty()) {
                ByteReader last = new ByteReader(records.get(records.size() - 1));
                expiresAt = last.getLong();
                value = last.getString();
            }
            serve();
        }
    }

    private void serve() {
        serving = true;
        host.role("store");
    }

    @Override
    public void receive(NodeId from, Message message) {}

    @Override
    public void receive(NodeId from, Message request, Reply reply) {
        if (!serving) {
            return;
        }
        long now = rules.expiryClock(host.clock(), monotonic);
        if (!value.isEmpty() && now >= expiresAt) {
            value = "";
        }
        if (!(request instanceof StoreMessage known)) {
            return;
        }
        switch (known) {
            case SetIfAbsent set -> {
                if (value.isEmpty() && set.setAt() > deleted.getOrDefault(from, NEVER)) {
                    keep(set.value(), now + set.ttl());
                }
                // A duplicate may arrive while the first one waits for the disk.
                answer(reply, value.equals(set.value()));
            }
            case Prolong prolong -> {
                boolean own = value.equals(prolong.value());
                if (own) {
                    keep(value, now + prolong.ttl());
                }
                answer(reply, own);
            }
            case CompareAndDelete delete -> {
                deleted.merge(from, delete.setAt(), Math::max);
                if (!value.isEmpty() && rules.mayDelete(value, delete.value())) {
                    keep("", 0);
                }
                answer(reply, true);
            }
            case StoreAnswer _ -> {}
        }
    }

    @Override
    public void describe(StatePanel panel) {
        panel.show("key", value.isEmpty() ? null : value);
        panel.show("expiresAt", value.isEmpty() ? null : expiresAt);
    }

    private void keep(String newValue, long until) {
        value = newValue;
        expiresAt = until;
        WriteAheadLog open = log;
        if (open != null) {
            ByteWriter out = new ByteWriter();
            out.putLong(until);
            out.putString(newValue);
            open.append(out.toByteArray());
        }
    }

    /** Answers, with durable keys after a sync; a store whose disk fails does not answer. */
    private void answer(Reply reply, boolean done) {
        WriteAheadLog open = log;
        if (open == null || !done) {
            reply.with(new StoreAnswer(done));
            return;
        }
        open.sync(error -> {
            if (error == null) {
                reply.with(new StoreAnswer(true));
            } else {
                host.note("disk-failed");
            }
        });
    }

    @Override
    public Map<String, Object>
            inspect() { // This replaces the nanoseconds that describe shows, which stored traces contain.
        return value.isEmpty()
                ? Collections.emptyMap()
                : Collections.singletonMap("expiresAt", LeaseTimer.readable(expiresAt));
    }
}
