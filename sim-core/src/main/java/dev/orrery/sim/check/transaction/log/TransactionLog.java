package dev.orrery.sim.check.transaction.log;

import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of a history in flat arrays: their micro-operations lie side by side in the order of the history, and keys are
 * numbered.
 *
 * <p>The number of a transaction is the index of its operation. Failed transactions are included, since another transaction may
 * have read their writes.
 */
public final class TransactionLog {
    private final History history;
    private final int[] firstMicro;
    private final Outcome[] outcomes;
    private final int[] invokedAt;
    private final int[] completedAt;
    private final Map<@Nullable Object, Integer> numberOfKey = new LinkedHashMap<>();
    private final List<@Nullable Object> keys = new ArrayList<>();
    private int count;
    private Kind[] kinds = new Kind[1024];
    private int[] keyOf = new int[1024];
    private int[] transactionOf = new int[1024];
    private @Nullable Object[] values = new Object[1024];

    private TransactionLog(History history) {
        this.history = history;
        this.firstMicro = new int[history.size() + 1];
        this.outcomes = new Outcome[history.size()];
        this.invokedAt = new int[history.size()];
        this.completedAt = new int[history.size()];
    }

    /**
     * Converts a history.
     *
     * @throws MalformedTransaction if an operation is not a transaction
     */
    public static TransactionLog of(History history) throws MalformedTransaction {
        return of(history, Collections.emptyNavigableSet());
    }

    /**
     * Converts a history. Each predicate read also reads those keys of its range as nil that it did not return.
     *
     * @throws MalformedTransaction if an operation is not a transaction
     */
    public static TransactionLog withMissingKeys(History history) throws MalformedTransaction {
        NavigableSet<Object> written = new TreeSet<>(KeyRange.ORDER);
        forEachPart(history, part -> {
            Object key = normalize(part.get(1));
            if (key != null && !MicroOperation.isPredicateRead(part)) {
                written.add(key);
            }
        });
        return of(history, written);
    }

    /** Returns whether a committed transaction has read a key, or any has read a range. Without a read, every order explains the history. */
    public static boolean hasCommittedRead(History history) throws MalformedTransaction {
        boolean[] found = {false};
        for (Operation operation : history.operations()) {
            if (operation.outcome() == Outcome.OK) {
                MicroOperation.forEach(
                        operation,
                        Collections.emptyNavigableSet(),
                        (kind, key, value) -> found[0] |= kind == Kind.READ);
                if (found[0]) {
                    return true;
                }
            }
        }
        return hasPredicateReads(history);
    }

    /** Returns whether a transaction reads a range of keys. */
    public static boolean hasPredicateReads(History history) {
        boolean[] found = {false};
        forEachPart(history, part -> found[0] |= MicroOperation.isPredicateRead(part));
        return found[0];
    }

    private static void forEachPart(History history, Consumer<List<?>> action) {
        for (Operation operation : history.operations()) {
            for (Object part : operation.input() instanceof List<?> parts ? parts : List.of()) {
                if (part instanceof List<?> words && words.size() == 3) {
                    action.accept(words);
                }
            }
        }
    }

    private static TransactionLog of(History history, NavigableSet<Object> keys) throws MalformedTransaction {
        TransactionLog log = new TransactionLog(history);
        for (Operation operation : history.operations()) {
            int transaction = operation.index();
            MicroOperation.forEach(operation, keys, (kind, key, value) -> log.append(transaction, kind, key, value));
            log.firstMicro[transaction + 1] = log.count;
            log.outcomes[transaction] = operation.outcome();
        }
        log.resize(log.count);
        log.timeline();
        return log;
    }

    private void timeline() {
        int place = 0;
        for (History.Event event : history.events()) {
            (event.invocation() ? invokedAt : completedAt)[event.operation().index()] = place++;
        }
    }

    /** Returns the events of the history in order: the number of a transaction for its invocation, {@code ~number} for its end. */
    public int[] events() {
        int[] events = new int[history.events().size()];
        for (int transaction = 0; transaction < transactions(); transaction++) {
            events[invokedAt[transaction]] = transaction;
            if (outcomes[transaction] != Outcome.OPEN) {
                events[completedAt[transaction]] = ~transaction;
            }
        }
        return events;
    }

    /** Returns whether the history records the real-time order of transactions, and not only their order within sessions. */
    public boolean isTimed() {
        return history.isTimed();
    }

    /** Returns whether the times of operations are those of a clock, or else the number of events before them. */
    public boolean hasClock() {
        return history.hasClock();
    }

    /** Returns the place of a transaction's invocation among the events of the history. */
    public int invokedAt(int transaction) {
        return invokedAt[transaction];
    }

    /** Returns the place of a committed transaction's completion among the events of the history. */
    public int completedAt(int transaction) {
        return completedAt[transaction];
    }

    /** Returns the number of transactions. */
    public int transactions() {
        return firstMicro.length - 1;
    }

    /** Returns the operation of a transaction. */
    public Operation operation(int transaction) {
        return history.get(transaction);
    }

    /** Returns the number of the session that a transaction belongs to. */
    public int sessionOf(int transaction) {
        return history.sessionOf(history.get(transaction).process());
    }

    /** Returns whether the transaction is known to have taken effect. */
    public boolean isCommitted(int transaction) {
        return outcomes[transaction] == Outcome.OK;
    }

    /** Returns whether the transaction is known to have had no effect. */
    public boolean hasFailed(int transaction) {
        return outcomes[transaction] == Outcome.FAIL;
    }

    /** Returns the number of micro-operations. */
    public int micros() {
        return count;
    }

    /** Returns the first micro-operation of a transaction; its last one is before {@code firstMicro(transaction + 1)}. */
    public int firstMicro(int transaction) {
        return firstMicro[transaction];
    }

    /** Returns the kind of a micro-operation. */
    public Kind kind(int micro) {
        return kinds[micro];
    }

    /** Returns the number of a micro-operation's key; keys are numbered from 0 in the order of their first use. */
    public int keyOf(int micro) {
        return keyOf[micro];
    }

    /** Returns the transaction that a micro-operation is part of. */
    public int transactionOf(int micro) {
        return transactionOf[micro];
    }

    /** Returns the value that a micro-operation appended, wrote or read; integers of any width are {@code Long}s. */
    public @Nullable Object value(int micro) {
        return values[micro];
    }

    /** Returns whether single values were written, and a read returned a list of them, as a multi-value register does. */
    public boolean hasSiblings() {
        boolean writes = false;
        boolean readsList = false;
        for (int micro = 0; micro < count; micro++) {
            if (kinds[micro] == Kind.APPEND || (kinds[micro] == Kind.WRITE && values[micro] instanceof List)) {
                return false;
            }
            writes |= kinds[micro] == Kind.WRITE;
            readsList |= values[micro] instanceof List;
        }
        return writes && readsList;
    }

    /** Returns the number of keys. */
    public int keys() {
        return keys.size();
    }

    /** Returns the text of the key with this number; null if the history has only one object. */
    public @Nullable String key(int number) {
        Object key = keys.get(number);
        return key == null ? null : ValueText.of(key);
    }

    /** Creates an empty map for each key, from values to micro-operations. */
    public List<Map<@Nullable Object, Integer>> mapsOfValues() {
        List<Map<@Nullable Object, Integer>> maps = new ArrayList<>();
        for (int key = 0; key < keys(); key++) {
            maps.add(new LinkedHashMap<>());
        }
        return maps;
    }

    /** Returns the beginning of a message about a key: {@code key x: }, or nothing if the history has only one object. */
    public String keyPrefix(int number) {
        return key(number) == null ? "" : "key " + key(number) + ": ";
    }

    /** Returns the name of a transaction in messages: {@code operation 7 of c1}. */
    public String name(int transaction) {
        return shortName(transaction) + " of " + operation(transaction).client();
    }

    /** Returns the name of a transaction without its client: {@code operation 7}. */
    public String shortName(int transaction) {
        return "operation " + history.numberOf(transaction);
    }

    /** Describes who read which value of which key. */
    public String describeRead(int micro) {
        return name(transactionOf(micro)) + " read " + key(keyOf(micro)) + " as " + ValueText.of(value(micro));
    }

    /** Returns the text of a micro-operation: {@code r y [1 2]}. */
    public String describeMicro(int micro) {
        return new MicroOperation(kinds[micro], keys.get(keyOf[micro]), values[micro]).toString();
    }

    /** Creates the exception for a micro-operation that does not fit the model of the history. */
    public MalformedTransaction malformed(int micro, String expected) {
        return new MalformedTransaction(
                transactionOf[micro], "has " + describeMicro(micro) + " where " + expected + " is expected");
    }

    /** Returns the text of a transaction: {@code append x 5, r y [1 2]}. */
    public String describe(int transaction) {
        List<String> words = new ArrayList<>();
        for (int micro = firstMicro[transaction]; micro < firstMicro[transaction + 1]; micro++) {
            words.add(describeMicro(micro));
        }
        return String.join(", ", words);
    }

    /** Converts integers of any width to {@code Long}, so that equal numbers are equal objects. */
    public static @Nullable Object normalize(@Nullable Object value) {
        return value instanceof Integer || value instanceof Short || value instanceof Byte
                ? (Object) ((Number) value).longValue()
                : value;
    }

    private void append(int transaction, Kind kind, @Nullable Object key, @Nullable Object value) {
        if (count == kinds.length) {
            resize(2 * count);
        }
        kinds[count] = kind;
        keyOf[count] = number(normalize(key));
        transactionOf[count] = transaction;
        values[count++] = normalize(value);
    }

    private void resize(int size) {
        kinds = Arrays.copyOf(kinds, size);
        keyOf = Arrays.copyOf(keyOf, size);
        transactionOf = Arrays.copyOf(transactionOf, size);
        values = Arrays.copyOf(values, size);
    }

    private int number(@Nullable Object key) {
        Integer known = numberOfKey.get(key);
        if (known == null) {
            known = keys.size();
            numberOfKey.put(key, known);
            keys.add(key);
        }
        return known;
    }
}
