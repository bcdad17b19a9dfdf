package dev.orrery.algorithms.transaction.service;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.statemachine.StateMachine;
import dev.orrery.algorithms.transaction.lock.DeadlockPolicy;
import dev.orrery.algorithms.transaction.lock.LockRules;
import dev.orrery.algorithms.transaction.lock.LockTable;
import dev.orrery.algorithms.transaction.lock.RangeLocks;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.service.LockAnswer.Granted;
import dev.orrery.algorithms.transaction.service.LockAnswer.Refused;
import dev.orrery.algorithms.transaction.service.LockAnswer.Waits;
import dev.orrery.algorithms.transaction.service.LockRequest.Acquire;
import dev.orrery.algorithms.transaction.service.LockRequest.Release;
import dev.orrery.sim.history.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of the lock service: a {@link LockTable}, and the sessions of its clients. A session without a command for the time of a
 * lease ends, and with it the locks of all its transactions.
 *
 * <table>
 * <caption>Its operations; the key is the session, a Long</caption>
 * <tr><th>f<th>argument<th>answer
 * <tr><td>locks<td>a list of {@link LockRequest}s<td>a list with a {@link LockAnswer} for each
 * <tr><td>tick<td>the nanoseconds that a leader has led since its last tick<td>null
 * </table>
 */
public final class LockService implements StateMachine, LockTable.Listener {
    static final String LOCKS = "locks";
    private static final String TICK = "tick";

    private final DeadlockPolicy policy;
    private final long sessionTimeout;
    private final LockTable table;
    private final RangeLocks ranges;
    /** By session, the time of its latest command. */
    private final Map<Long, Long> heard = new TreeMap<>();
    /** By transaction, its session. */
    private final Map<TransactionId, Long> sessions = new TreeMap<>();
    /** The transactions that do not know yet that they were aborted, with the reason. */
    private final Map<TransactionId, Refused> aborted = new TreeMap<>();

    private long now;
    private long token;

    /**
     * Creates a service without locks.
     *
     * @param sessionTimeout the time without a command after which a session ends, in nanoseconds of the service's own time
     */
    public LockService(DeadlockPolicy policy, long sessionTimeout) {
        this.policy = policy;
        this.sessionTimeout = sessionTimeout;
        table = new LockTable(policy, new LockRules(), this);
        ranges = new RangeLocks(table, KeyRange.ORDER);
    }

    @Override
    public @Nullable Object apply(String f, @Nullable Object key, @Nullable Object value) {
        if (f.equals(LOCKS) && key instanceof Long session && value instanceof List<?> requests) {
            heard.put(session, now);
            List<Object> answers = new ArrayList<>();
            requests.forEach(request ->
                    answers.add(answer(session, LockRequest.of(request)).toValue()));
            return List.copyOf(answers);
        }
        if (f.equals(TICK) && value instanceof Long elapsed) {
            tick(elapsed);
        }
        return null;
    }

    private LockAnswer answer(Long session, LockRequest request) {
        return switch (request) {
            case Acquire acquire -> acquire(session, acquire);
            case Release release -> {
                end(release.transaction());
                yield new Granted(++token);
            }
            case LockRequest.NextToken _ -> new Granted(++token);
        };
    }

    private LockAnswer acquire(Long session, Acquire request) {
        TransactionId transaction = request.transaction();
        if (request.batch() > 0 && !sessions.containsKey(transaction)) {
            return new Refused("lost lease", null, "");
        }
        sessions.put(transaction, session);
        for (Object step : request.steps()) {
            boolean held = !aborted.containsKey(transaction) && acquire(transaction, (List<?>) step);
            Refused refusal = aborted.get(transaction);
            if (refusal != null) {
                return refusal;
            }
            if (!held) {
                return new Waits(
                        Objects.requireNonNull(((List<?>) step).get(1)), new TreeSet<>(table.waitsFor(transaction)));
            }
        }
        return new Granted(++token);
    }

    private boolean acquire(TransactionId transaction, List<?> step) {
        Object key = Objects.requireNonNull(step.get(1));
        KeyRange range = KeyRange.of(key);
        return !Procedure.isRead(step)
                ? ranges.lockForWrite(transaction, key)
                : range == null
                        ? ranges.lockForRead(transaction, key)
                        : ranges.lockRange(transaction, range.from(), range.to(), true);
    }

    private void end(TransactionId transaction) {
        sessions.remove(transaction);
        table.release(transaction);
        aborted.remove(transaction);
        ranges.removeFree();
    }

    private void tick(long elapsed) {
        now += Math.max(0, elapsed);
        heard.values().removeIf(at -> now - at > sessionTimeout);
        List<TransactionId> over = new ArrayList<>();
        sessions.forEach((transaction, session) -> {
            if (!heard.containsKey(session)) {
                over.add(transaction);
            }
        });
        over.forEach(this::end);
    }

    /** Does nothing: clients ask again. */
    @Override
    public void granted(TransactionId transaction, Object object) {}

    @Override
    public void aborted(TransactionId victim, Object object, String reason, @Nullable TransactionId older) {
        aborted.put(victim, new Refused(policy.isDetection() ? "deadlock" : "conflict", object.toString(), reason));
    }

    @Override
    public byte[] snapshot() {
        ByteWriter out = new ByteWriter();
        out.putLong(now);
        out.putLong(token);
        out.putMap(heard, out::putLong, out::putLong);
        out.putMap(sessions, transaction -> out.putValue(transaction.state()), out::putLong);
        out.putMap(
                aborted, transaction -> out.putValue(transaction.state()), refusal -> out.putValue(refusal.toValue()));
        out.putValue(ranges.keys());
        out.putValue(table.state());
        return out.toByteArray();
    }

    @Override
    public void restore(byte[] snapshot) {
        heard.clear();
        sessions.clear();
        aborted.clear();
        ByteReader.readAll(snapshot, in -> {
            now = in.getLong();
            token = in.getLong();
            in.forEach(() -> heard.put(in.getLong(), in.getLong()));
            in.forEach(() -> sessions.put(TransactionId.of(in.getValue()), in.getLong()));
            in.forEach(() -> aborted.put(TransactionId.of(in.getValue()), (Refused) LockAnswer.of(in.getValue())));
            ranges.restore((List<?>) Objects.requireNonNull(in.getValue()));
            table.restore((List<?>) Objects.requireNonNull(in.getValue()));
        });
    }
}
