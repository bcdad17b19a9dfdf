package dev.orrery.algorithms.transaction.timestamp;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.raft.group.GroupMember.OwnCommands;
import dev.orrery.algorithms.statemachine.StateMachine;
import dev.orrery.algorithms.transaction.Outcomes.Outcome;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of a group: the versions of its keys, write intents, the outcomes of transactions, and upper bounds. A command has an effect
 * once, however often and late it comes.
 */
final class VersionStore implements StateMachine {
    /** The timestamp of a transaction that is aborted. */
    static final long ABORTED = 0;

    static final String PREWRITE = "prewrite";
    static final String ABORT_UNLESS_STAGED = "abort-unless-staged";
    static final String CONFIRM = "confirm-intents";
    static final String END = "end";
    static final String SAVE_BOUND = "save-bound";

    private final Map<@Nullable Object, NavigableMap<Long, @Nullable Object>> versions = new LinkedHashMap<>();
    /** The keys with several versions, of which some may be collected. */
    private final Set<@Nullable Object> replaced = new LinkedHashSet<>();

    private final Map<@Nullable Object, Intent> intents = new LinkedHashMap<>();
    private final Map<TransactionId, Long> outcomes = new LinkedHashMap<>();
    private final Map<TransactionId, Staged> staged = new LinkedHashMap<>();
    private final Map<String, Long> bounds = new TreeMap<>();
    private final Consumer<Outcome> listener;
    private long collectedTo;

    /** @param listener learns the outcomes of transactions */
    VersionStore(Consumer<Outcome> listener) {
        this.listener = listener;
    }

    /**
     * A value that is not committed yet.
     *
     * @param decider the group that decides about the transaction
     * @param timestamp the earliest time at which the transaction may commit
     */
    record Intent(
            TransactionId transaction,
            int decider,
            long timestamp,
            @Nullable Object value) {}

    /**
     * The staging record of a parallel commit: the transaction is committed if all its intents are in place.
     *
     * @param timestamp the time at which it commits. If a group has given an intent a later one, it is not committed
     * @param participants the groups with intents
     */
    record Staged(long timestamp, List<Integer> participants) {}

    private static Staged staged(long timestamp, List<?> participants) {
        List<Integer> groups = new ArrayList<>();
        participants.forEach(group -> groups.add((Integer) group));
        return new Staged(timestamp, groups);
    }

    @Override
    public boolean isReadOnly(String f) {
        return f.equals(OwnCommands.CONFIRM);
    }

    @Override
    public @Nullable Object apply(String f, @Nullable Object key, @Nullable Object value) {
        if (!(value instanceof List<?> parts)) {
            return null;
        }
        return switch (f) {
            case PREWRITE ->
                prewrite(
                        TransactionId.of(key),
                        (Integer) parts.get(0),
                        (Long) parts.get(1),
                        (List<?>) parts.get(2),
                        staged((Long) parts.get(3), (List<?>) parts.get(4)));
            case CONFIRM -> confirm(TransactionId.of(key), (Long) parts.get(0), (Boolean) parts.get(1));
            case ABORT_UNLESS_STAGED ->
                staged.containsKey(TransactionId.of(key)) ? null : end(TransactionId.of(key), ABORTED);
            case END -> end(TransactionId.of(key), (Long) parts.get(0));
            case SAVE_BOUND ->
                saveBound((String) Objects.requireNonNull(key), (Long) parts.get(0), (Long) parts.get(1));
            default -> null;
        };
    }

    /** Places intents, unless the transaction is over. The leader has checked that no other transaction has any on these keys. */
    private boolean prewrite(TransactionId transaction, int decider, long timestamp, List<?> writes, Staged record) {
        if (outcomes.containsKey(transaction)) {
            return false;
        }
        for (Object write : writes) {
            List<?> step = (List<?>) write;
            Intent before = intents.put(step.get(1), new Intent(transaction, decider, timestamp, step.get(2)));
            holds(before == null || before.transaction().equals(transaction), "a key has one intent");
        }
        if (!record.participants().isEmpty()) {
            staged.put(transaction, record);
        }
        return true;
    }

    /**
     * Returns whether a transaction has its intents here and can commit at a time, or has committed.
     *
     * @param prevents whether missing intents are refused from now on
     */
    private boolean confirm(TransactionId transaction, long timestamp, boolean prevents) {
        Long outcome = outcomes.get(transaction);
        if (outcome != null) {
            return outcome != ABORTED;
        }
        List<@Nullable Object> keys = keysOf(transaction);
        if (keys.isEmpty() && prevents) {
            end(transaction, ABORTED);
        }
        return !keys.isEmpty()
                && Objects.requireNonNull(intents.get(keys.get(0))).timestamp() <= timestamp;
    }

    /** Records the outcome of a transaction, unless it has one, and returns it. */
    private long end(TransactionId transaction, long timestamp) {
        Long known = outcomes.putIfAbsent(transaction, timestamp);
        if (known != null) {
            return known;
        }
        listener.accept(new Outcome(transaction, timestamp != ABORTED));
        staged.remove(transaction);
        for (Object key : keysOf(transaction)) {
            Intent intent = Objects.requireNonNull(intents.remove(key));
            if (timestamp != ABORTED) {
                holds(timestamp >= intent.timestamp(), "a transaction commits no earlier than its intents allow");
                NavigableMap<Long, @Nullable Object> ofKey = versions.computeIfAbsent(key, first -> new TreeMap<>());
                ofKey.put(timestamp, intent.value());
                if (ofKey.size() > 1) {
                    replaced.add(key);
                }
            }
        }
        return timestamp;
    }

    /** Raises an upper bound, and removes versions that no read after a timestamp can find. Returns the bound before. */
    private long saveBound(String name, long bound, long collectTo) {
        long before = bounds.getOrDefault(name, 0L);
        bounds.put(name, Math.max(before, bound));
        if (collectTo > collectedTo) {
            collectedTo = collectTo;
            replaced.removeIf(key -> {
                NavigableMap<Long, @Nullable Object> ofKey = versionsOf(key);
                Long oldest = ofKey.floorKey(collectTo);
                while (oldest != null && ofKey.firstKey() < oldest) {
                    ofKey.pollFirstEntry();
                }
                return ofKey.size() == 1;
            });
        }
        return before;
    }

    /** Returns the value of a key as of a time; null if it has none. */
    @Nullable
    Object read(@Nullable Object key, long at) {
        Map.Entry<Long, @Nullable Object> latest = versionsOf(key).floorEntry(at);
        return latest == null ? null : latest.getValue();
    }

    /** Returns the timestamp of the latest version of a key up to a time; 0 if it has none. */
    long latestVersion(@Nullable Object key, long until) {
        Long latest = versionsOf(key).floorKey(until);
        return latest == null ? 0 : latest;
    }

    private NavigableMap<Long, @Nullable Object> versionsOf(@Nullable Object key) {
        NavigableMap<Long, @Nullable Object> found = versions.get(key);
        return found == null ? Collections.emptyNavigableMap() : found;
    }

    /** Returns all keys with a version or an intent. */
    Set<@Nullable Object> keys() {
        Set<@Nullable Object> keys = new LinkedHashSet<>(versions.keySet());
        keys.addAll(intents.keySet());
        return keys;
    }

    @Nullable
    Intent intentOn(@Nullable Object key) {
        return intents.get(key);
    }

    Map<@Nullable Object, Intent> intentsByKey() {
        return Collections.unmodifiableMap(intents);
    }

    Collection<Intent> intents() {
        return Collections.unmodifiableCollection(intents.values());
    }

    private List<@Nullable Object> keysOf(TransactionId transaction) {
        List<@Nullable Object> keys = new ArrayList<>();
        intents.forEach((key, intent) -> {
            if (intent.transaction().equals(transaction)) {
                keys.add(key);
            }
        });
        return keys;
    }

    /** Returns the outcome of a transaction: its timestamp, or {@link #ABORTED}; null if it is unknown here. */
    @Nullable
    Long outcome(TransactionId transaction) {
        return outcomes.get(transaction);
    }

    /** Returns the record of a parallel commit that this group decides about, while it has no outcome; otherwise null. */
    @Nullable
    Staged staged(TransactionId transaction) {
        return staged.get(transaction);
    }

    /** Returns the timestamp from which on reads find all their versions. */
    long collectedTo() {
        return collectedTo;
    }

    @Override
    public byte[] snapshot() {
        ByteWriter out = new ByteWriter();
        out.putMap(versions, out::putValue, ofKey -> out.putMap(ofKey, out::putLong, out::putValue));
        out.putMap(intents, out::putValue, intent -> {
            out.putValue(intent.transaction().state());
            out.putInt(intent.decider());
            out.putLong(intent.timestamp());
            out.putValue(intent.value());
        });
        out.putMap(outcomes, transaction -> out.putValue(transaction.state()), out::putLong);
        out.putMap(staged, transaction -> out.putValue(transaction.state()), record -> {
            out.putLong(record.timestamp());
            out.putValue(record.participants());
        });
        out.putMap(bounds, out::putString, out::putLong);
        out.putLong(collectedTo);
        return out.toByteArray();
    }

    @Override
    public void restore(byte[] snapshot) {
        versions.clear();
        replaced.clear();
        intents.clear();
        outcomes.clear();
        staged.clear();
        bounds.clear();
        ByteReader.readAll(snapshot, in -> {
            for (int keys = in.getInt(); keys > 0; keys--) {
                Object key = in.getValue();
                NavigableMap<Long, @Nullable Object> ofKey = new TreeMap<>();
                versions.put(key, ofKey);
                in.forEach(() -> ofKey.put(in.getLong(), in.getValue()));
                if (ofKey.size() > 1) {
                    replaced.add(key);
                }
            }
            in.forEach(() -> intents.put(
                    in.getValue(),
                    new Intent(TransactionId.of(in.getValue()), in.getInt(), in.getLong(), in.getValue())));
            for (int left = in.getInt(); left > 0; left--) {
                TransactionId transaction = TransactionId.of(in.getValue());
                outcomes.put(transaction, in.getLong());
                listener.accept(new Outcome(transaction, outcomes.get(transaction) != ABORTED));
            }
            in.forEach(() -> staged.put(TransactionId.of(in.getValue()), staged(in.getLong(), (List<?>)
                    Objects.requireNonNull(in.getValue()))));
            in.forEach(() -> bounds.put(in.getString(), in.getLong()));
            collectedTo = in.getLong();
        });
    }
}
